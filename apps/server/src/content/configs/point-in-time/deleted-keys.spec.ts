import { DeletedKeys } from './deleted-keys';

describe('DeletedKeys', () => {
  const includedKeys = (keys: DeletedKeys, modIndex = 5): readonly string[] =>
    ['a', 'b', 'c', 'd', 'e'].filter((key) => keys.mayInclude({ key, modIndex }));

  it('includes only the listed keys if the list is complete', () => {
    expect(includedKeys(new DeletedKeys(['b', 'd'], { index: 5, isComplete: true }))).toEqual(['b', 'd']);
  });

  it('may include any key after the last one if the list is truncated', () => {
    expect(includedKeys(new DeletedKeys(['b', 'd'], { index: 5, isComplete: false }))).toEqual(['b', 'd', 'e']);
  });

  it('may include any config that changed after the list was read', () => {
    expect(includedKeys(new DeletedKeys(['b'], { index: 5, isComplete: true }), 6)).toEqual(['a', 'b', 'c', 'd', 'e']);
  });
});
