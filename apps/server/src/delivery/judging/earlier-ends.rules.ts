// Describes how often the processes of an app ended before a trial.
import { youthMs } from './process.rules';
import type { Process } from './process.rules';
import type { AppFacts } from './trial.rules';

export function summarizeEarlierEnds(
  ended: readonly Process[],
  running: readonly Process[],
  now: number,
): Pick<AppFacts, 'earlierLossRate' | 'isShortLived'> {
  if (ended.length === 0) return {};
  const lifeOf = ({ startedAt, lastSeenAt }: Process): number => lastSeenAt - Math.max(startedAt, now - youthMs);
  const totalMs = [...ended, ...running].reduce((sum, process) => sum + lifeOf(process), 1);
  const maxLifeMs = ended.reduce((max, process) => Math.max(max, lifeOf(process)), 0);
  return {
    earlierLossRate: (ended.filter(({ hasLeft }) => !hasLeft).length * 3_600_000) / totalMs,
    // One redeployment ends as many processes as there are, and those that it starts keep running.
    isShortLived: ended.length > running.length && running.every(({ startedAt }) => now - startedAt < 2 * maxLifeMs),
  };
}
