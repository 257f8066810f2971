import { stopJobThreads } from '../../common/threads/jobs';
import { diffContents } from '../../content/configs/diff/text-diff';
import { contentJobs } from './content-jobs';

afterAll(stopJobThreads);

it('runs the job of a large write while the queue of diffs is full', async () => {
  const content = JSON.stringify({ text: 'x'.repeat(20_000) });
  const diffs = Promise.allSettled(Array.from({ length: 100 }, () => diffContents('{}', content, 1_000)));
  expect(await contentJobs.findOverlaps({ before: '{}', after: content, patches: [] })).toEqual([]);
  expect((await diffs).at(-1)).toMatchObject({ reason: { code: 'overloaded', detail: { retryAfterSeconds: 1 } } });
});
