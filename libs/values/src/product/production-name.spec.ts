import { isProductionName } from './production-name';

describe('isProductionName', () => {
  it.each(['production', 'Prod', 'eu-prd-2', 'usprod', 'live', 'delivery-prod'])('accepts %s', (name) => {
    expect(isProductionName(name)).toBe(true);
  });

  it.each([null, 'staging', 'preprod', 'non-production', 'product-demo', 'delivery-test'])('rejects %s', (name) => {
    expect(isProductionName(name)).toBe(false);
  });
});
