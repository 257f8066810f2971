import type { ChangeRequest } from '../../api/change-requests';
import { localizeTimestamps } from '../../ui/scheduled-time';

/**
 * Returns the reason why a change request cannot be published, if any. The server writes this text, and its timestamps
 * are converted to local time. For a rejected or withdrawn change request, a user wrote the text, so it is left
 * unchanged.
 */
export function blockingReasonOf(request: Pick<ChangeRequest, 'state' | 'problem' | 'failure'>): string | null {
  const reason = request.problem ?? request.failure ?? null;
  return reason === null || request.state === 'rejected' || request.state === 'withdrawn'
    ? reason
    : localizeTimestamps(reason);
}

/** Whether the change request has its approvals, but is not published, scheduled or rolled out. */
export const isAwaitingPublication = ({ state, publishAt, rollout }: ChangeRequest): boolean =>
  state === 'approved' && publishAt === null && !rollout;

/** Whether nothing is wrong: the change request waits for approvals, for its scheduled time or for its rollout. */
export const isOnlyWaiting = ({
  state,
  publishAt,
  rollout,
  isBehind,
  isInvalid,
  needsAuthor,
  isPastExpiry,
}: ChangeRequest): boolean =>
  !isBehind &&
  !isInvalid &&
  !needsAuthor &&
  !isPastExpiry &&
  (state === 'open' || (state === 'approved' && (publishAt !== null || rollout !== undefined)));
