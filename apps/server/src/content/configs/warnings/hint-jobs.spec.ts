import { stopJobThreads } from '../../../common/threads/jobs';
import { WorkerPool } from '../../../common/threads/worker-pool';
import { hintJobs, mayHaveDuplicateProperties } from './hint-jobs';
import { riskJobs } from './risk-jobs';

afterAll(stopJobThreads);

it('queues hints apart from the checks for risks', async () => {
  const run = jest.spyOn(WorkerPool.prototype, 'run').mockResolvedValue([]);
  const write = { projectId: 'shop', key: 'app', before: '1', after: JSON.stringify('x'.repeat(20_000)) };
  await hintJobs.findHints(write);
  await riskJobs.findSecretRisks({ ...write, usedSecrets: [] });
  const pools = new Set(run.mock.contexts);
  run.mockRestore();
  expect(pools.size).toBe(2);
});

describe('mayHaveDuplicateProperties', () => {
  it.each(['pool.size', 'pool[0]', 'pool-size', 'pool_size', 'poolSize'])('is true only if %s is a name', (text) => {
    expect(mayHaveDuplicateProperties(JSON.stringify({ [text]: 1 }))).toBe(true);
    expect(mayHaveDuplicateProperties(JSON.stringify({ name: text, size: 1 }))).toBe(false);
  });
});
