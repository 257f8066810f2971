import { withParamFallback } from './older-nodes';
import { Problem } from './problem';

const nodeRejectingWith = (code: string) => {
  const queries: object[] = [];
  const send = async (query: object): Promise<string> => {
    queries.push(query);
    if (Object.keys(query).length > 0) throw new Problem(code, 'No.', 400);
    return 'response';
  };
  return { queries, send };
};

it('retries without a parameter that the node does not support', async () => {
  const { queries, send } = nodeRejectingWith('validation-failed');
  expect(await withParamFallback({ changes: 'true' }, send)).toBe('response');
  expect(queries).toEqual([{ changes: 'true' }, {}]);
});

it('rethrows any other error', async () => {
  const { queries, send } = nodeRejectingWith('forbidden');
  await expect(withParamFallback({ changes: 'true' }, send)).rejects.toThrow('No.');
  expect(queries).toHaveLength(1);
});
