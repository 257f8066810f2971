import { stopJobThreads } from '../../../common/threads/jobs';
import { WorkerPool } from '../../../common/threads/worker-pool';
import { diffContents, serializeDiff } from './text-diff';
import type { JsonDiff } from '@config-guardian/values';

const maxBytes = 8 * 1024 ** 2;

describe('serializeDiff', () => {
  afterAll(stopJobThreads);

  const between = async (from: unknown, to: unknown) => {
    const [before, after] = [JSON.stringify(from), JSON.stringify(to)];
    const text = Buffer.from(await serializeDiff({ before, after, maxBytes })).toString('utf8');
    return { text, ...(JSON.parse(`{${text}}`) as JsonDiff) };
  };

  it('returns an empty diff for equal contents', async () => {
    const { patch, changes } = await between({ a: 1 }, { a: 1 });
    expect({ patch, changes }).toEqual({ patch: [], changes: [] });
  });

  it.each([
    ['short', 10],
    ['long', 20_000],
  ])('reports a single change in %s contents', async (_length, items) => {
    const rows = Array.from({ length: items }, (_, index) => `é${index}`);
    const { patch, changes } = await between({ port: 1, rows }, { port: 2, rows });
    expect(patch).toEqual([{ op: 'replace', path: '/port', value: 2 }]);
    expect(changes).toEqual([{ pointer: '/port', kind: 'changed', before: 1, after: 2 }]);
  });

  it.each<[string, unknown, unknown]>([
    [
      'many changes under a long field name',
      { ['k'.repeat(400_000)]: new Array(50_000).fill(0) },
      { ['k'.repeat(400_000)]: new Array(50_000).fill(1) },
    ],
    [
      'many renamed fields',
      Object.fromEntries(Array.from({ length: 12_000 }, (_, n) => [`k${n}`, n])),
      Object.fromEntries(Array.from({ length: 12_000 }, (_, n) => [`j${n}`, n])),
    ],
    [
      'a reordered array',
      Array.from({ length: 12_000 }, (_, n) => n),
      Array.from({ length: 12_000 }, (_, n) => (n * 7919) % 12_000),
    ],
  ])('limits the diff size and uses a worker thread for %s', async (_name, from, to) => {
    const run = jest.spyOn(WorkerPool.prototype, 'run');
    const { text, patch } = await between(from, to);
    expect(run).toHaveBeenCalled();
    run.mockRestore();
    expect(text.length).toBeLessThan(maxBytes);
    expect(patch.length).toBeLessThanOrEqual(10_000);
  });

  it.each([
    [10, 0],
    [2_000, 1],
  ])('with a name of %i characters above 1,000 values, sends %i jobs to the thread', async (nameLength, jobCount) => {
    const contentOf = (value: number) =>
      JSON.stringify({ ['n'.repeat(nameLength)]: new Array<number>(1_000).fill(value) });
    const run = jest.spyOn(WorkerPool.prototype, 'run').mockClear();
    await diffContents(contentOf(0), contentOf(1), Infinity);
    expect(run).toHaveBeenCalledTimes(jobCount);
    run.mockRestore();
  });
});
