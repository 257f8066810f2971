// Invariant 7: exit code 0 never follows a stage in which 80% of 20 or more of the holders' requests failed.
import { groupBy } from '../../../apps/server/src/common/group-by';
import type { Finding } from './finding';
import { type Timeline, within } from './timeline';

const minRequests = 20;
const outageShare = 0.8;

export function checkStages(day: Timeline): readonly Finding[] {
  return day.rollouts.flatMap(({ publish, from, to, statements, result }): Finding | [] => {
    const stages = [...groupBy(within(statements, from, to), ({ stage }) => stage)].map(([stage, own]) => {
      const requests = within(day.requests, own[0].at, own.at(-1)!.at).filter(({ edits }) =>
        edits.includes(publish.edit),
      );
      return { stage, count: requests.length, failedCount: requests.filter(({ failure }) => failure).length };
    });
    const failed = stages.find(({ count, failedCount }) => count >= minRequests && failedCount >= outageShare * count);
    if (!failed) return [];
    const counts = `${failed.failedCount} of ${failed.count} requests failed in stage ${failed.stage}`;
    const violation = result.exitCode === 0 ? `the rollout of ${publish.edit} exited with 0, but ${counts}` : undefined;
    return { check: '7 a failing stage does not pass', at: Math.min(to, day.endsAt), violation };
  });
}
