import { compareEnvironments, isProductionName } from './environment-stage';

it('orders environments by stage, and by name within a stage', () => {
  const sorted = [null, 'wiki', 'development', 'test', 'preprod', 'staging', 'prod-2', 'prod-10'];
  expect(sorted.toReversed().toSorted(compareEnvironments)).toEqual(sorted);
});

describe('isProductionName', () => {
  it.each(['production', 'Prod', 'eu-prd-2', 'usprod', 'live', 'delivery-prod'])('accepts %s', (name) => {
    expect(isProductionName(name)).toBe(true);
  });

  it.each([null, 'staging', 'preprod', 'non-production', 'product-demo', 'delivery-test'])('rejects %s', (name) => {
    expect(isProductionName(name)).toBe(false);
  });
});
