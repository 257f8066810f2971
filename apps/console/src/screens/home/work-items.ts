import type { ChangeRequest } from '../../api/change-requests';
import type { RolloutSummary } from '../../api/rollouts';

const recentHaltMs = 7 * 86_400_000;

/** Returns the rollouts that were halted in the last week, followed by those in progress. */
export const currentRollouts = (rollouts: readonly RolloutSummary[], nowMs: number): readonly RolloutSummary[] => [
  ...rollouts.filter(({ endedAt }) => endedAt !== null && nowMs - Date.parse(endedAt) < recentHaltMs),
  ...rollouts.filter(({ endedAt }) => endedAt === null),
];

/** Returns the next scheduled event of each change request, soonest first. Failed ones stay, because they are overdue. */
export const upcomingEvents = (requests: readonly ChangeRequest[]) =>
  requests
    .flatMap((request) => {
      const { isLive, until, publishAt, state, rollout } = request;
      const isPending = ['open', 'approved', 'failed'].includes(state) && !rollout;
      const time = isLive ? until : isPending ? publishAt : null;
      return time === null ? [] : [{ request, time, label: labelOf(request) }];
    })
    .sort((a, b) => Date.parse(a.time) - Date.parse(b.time));

function labelOf({ isLive, state, isBehind, isInvalid, needsAuthor }: ChangeRequest): string {
  if (isLive) return state === 'failed' ? 'Was due to expire' : 'Expires';
  if (state === 'failed') return 'Was due';
  if (isBehind || isInvalid || needsAuthor) return 'Blocked, but due';
  return state === 'open' ? 'If approved, starts' : 'Starts';
}
