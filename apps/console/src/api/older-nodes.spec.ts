import { withParamFallback } from './older-nodes';
import { Problem } from './problem';

const nodeRejectingWith = (code: string) => {
  const queries: object[] = [];
  const send = async (query: object): Promise<string> => {
    queries.push(query);
    if (Object.keys(query).length > 0) throw new Problem(code, 'No.', 400);
    return 'the rest';
  };
  return { asked: queries, ask: send };
};

it('retries without a parameter that the node does not support', async () => {
  const { asked: queries, ask: send } = nodeRejectingWith('validation-failed');
  expect(await withParamFallback({ changes: 'true' }, send)).toBe('the rest');
  expect(queries).toEqual([{ changes: 'true' }, {}]);
});

it('rethrows any other error', async () => {
  const { asked: queries, ask: send } = nodeRejectingWith('forbidden');
  await expect(withParamFallback({ changes: 'true' }, send)).rejects.toThrow('No.');
  expect(queries).toHaveLength(1);
});
