import { byStage } from './environment';

describe('byStage', () => {
  it('orders the environments of one stage by name, whatever order the server lists them in', () => {
    const sorted = [null, 'development', 'test', 'staging', 'production'].map((environment) => ({ environment }));
    expect(sorted.toReversed().toSorted(byStage)).toEqual(sorted);
  });
});
