import { withNewer } from './older-nodes';
import { Problem } from './problem';

const refusing = (code: string) => {
  const asked: object[] = [];
  const ask = async (query: object): Promise<string> => {
    asked.push(query);
    if (Object.keys(query).length > 0) throw new Problem(code, 'No.', 400);
    return 'the rest';
  };
  return { asked, ask };
};

it('retries without a parameter that the node does not support', async () => {
  const { asked, ask } = refusing('validation-failed');
  expect(await withNewer({ changes: 'true' }, ask)).toBe('the rest');
  expect(asked).toEqual([{ changes: 'true' }, {}]);
});

it('rethrows any other error', async () => {
  const { asked, ask } = refusing('forbidden');
  await expect(withNewer({ changes: 'true' }, ask)).rejects.toThrow('No.');
  expect(asked).toHaveLength(1);
});
