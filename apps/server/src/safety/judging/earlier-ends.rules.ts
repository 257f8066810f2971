// Measures how often the processes of an app ended before a change, so that the change is not blamed for it.
// Times are epoch milliseconds on the leader's clock (`consensus.now`).
import { groupBy } from '../../common/group-by';
import { type Process, youthMs } from './process.rules';
import type { AppFacts } from './trial.rules';

export const hourMs = 3_600_000;

/**
 * `running` has the processes that run at `now`. `allEnded` has those that ended in the ten minutes before it (`youthMs`),
 * at an age of under ten minutes. The result is empty if none has ended by itself, and otherwise has:
 * - `earlierLossRate`: the crashes per hour of process time. A crash is an end without a clean shutdown (`hasLeft`).
 * - `isShortLived`: whether processes keep ending, as those of a cron job or a crash loop do.
 */
export function summarizeEarlierEnds(
  allEnded: readonly Process[],
  running: readonly Process[],
  now: number,
): Pick<AppFacts, 'earlierLossRate' | 'isShortLived'> {
  const ended = allEnded.filter(({ wasStopped }) => !wasStopped);
  if (ended.length === 0) return {};
  const periodStart = now - youthMs;
  const uptimeOf = ({ startedAt, lastSeenAt }: Process): number => lastSeenAt - Math.max(startedAt, periodStart);

  const crashCount = ended.filter(({ hasLeft }) => !hasLeft).length;
  // The sum starts at 1 ms to avoid a division by zero.
  const totalUptimeMs = [...ended, ...running].reduce((sum, process) => sum + uptimeOf(process), 1);
  const earlierLossRate = (crashCount * hourMs) / totalUptimeMs;

  const serviceEnds = withoutSideJobs(ended, running);
  // One redeployment does not make an app short-lived: it ends only as many processes as it starts.
  const haveMoreEnded = serviceEnds.length > running.length;
  // Nor is an app short-lived if a running process has clearly outlived all that ended, which here means twice as long.
  const longestEndedMs = serviceEnds.reduce((max, process) => Math.max(max, uptimeOf(process)), 0);
  const hasLastingProcess = running.some(({ startedAt }) => now - startedAt >= 2 * longestEndedMs);
  return { earlierLossRate, isShortLived: haveMoreEnded && !hasLastingProcess };
}

/** Leaves out the processes that started and exited cleanly alongside another one of their instance, as cron jobs do. */
function withoutSideJobs(ended: readonly Process[], running: readonly Process[]): readonly Process[] {
  const byInstance = groupBy([...ended, ...running], ({ instance }) => instance);
  const ranAlongside = (job: Process, other: Process): boolean =>
    other.startedAt < job.startedAt && other.lastSeenAt > job.lastSeenAt;
  return ended.filter(
    (process) => !process.hasLeft || !byInstance.get(process.instance)?.some((other) => ranAlongside(process, other)),
  );
}
