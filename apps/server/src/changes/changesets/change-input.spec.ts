import { parseChangeInputs } from './change-input';

describe('the `patch` field of an item', () => {
  const config = { projectId: 'shop', key: 'app' };
  const update = { ...config, operation: 'update', content: [], expectedVersion: 1 };

  it('is ignored if it is empty and the operation does not use it', async () => {
    expect(await parseChangeInputs([{ ...update, patch: [] }])).toStrictEqual([update]);
  });

  it('is rejected if it has operations that would be lost', async () => {
    await expect(parseChangeInputs([{ ...update, patch: [{ op: 'remove', path: '/a' }] }])).rejects.toMatchObject({
      detail: { errors: [{ pointer: '/items/0/patch', keyword: 'unknown' }] },
    });
  });

  it('is kept for the patch operation, which validates it later', async () => {
    const item = { ...config, operation: 'patch', patch: [] };
    expect(await parseChangeInputs([item])).toStrictEqual([item]);
  });
});
