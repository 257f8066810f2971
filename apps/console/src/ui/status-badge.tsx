import type { ReactNode } from 'react';
import type { ChangeRequest } from '../api/change-requests';
import type { RolloutSummary } from '../api/rollouts';
import './status-badge.css';

export type Tone = 'blue' | 'teal' | 'violet' | 'indigo' | 'orange' | 'green' | 'red' | 'gray';
type Status = readonly [label: string, tone: Tone];

export const StatusBadge = ({ tone, children }: { readonly tone: Tone; readonly children: ReactNode }) => (
  <span className="status-badge" data-tone={tone}>
    {children}
  </span>
);

/** Published is not green, because no app may have tried the values. */
const requestStatuses: Readonly<Record<ChangeRequest['state'], Status>> = {
  open: ['Open', 'blue'],
  approved: ['Approved', 'teal'],
  rejected: ['Rejected', 'red'],
  failed: ['Failed', 'red'],
  published: ['Published', 'indigo'],
  ended: ['Expired', 'gray'],
  withdrawn: ['Withdrawn', 'gray'],
};

const rolloutStatuses: Readonly<Record<RolloutSummary['state'], Status>> = {
  running: ['Rolling out', 'blue'],
  paused: ['Paused', 'orange'],
  halted: ['Halted', 'red'],
  finished: ['Published', 'green'],
};

export function statusOfRequest({
  state,
  emergency,
  publishAt,
  isLive,
  isBehind,
  isInvalid,
  needsAuthor,
  rollout,
  replacedBy,
  approvals,
  isPastExpiry,
}: ChangeRequest): Status {
  if (emergency !== null) return ['Emergency', 'red'];
  if (replacedBy) return ['Replaced', 'gray'];
  if (isLive) return state === 'failed' ? ['Failed to expire', 'red'] : ['Live, temporary', 'violet'];
  if (isPastExpiry && state !== 'rejected') return ['Expired unpublished', 'orange'];
  if (state !== 'open' && state !== 'approved') return requestStatuses[state];
  if (rollout) return rolloutStatuses[rollout.state];
  if (isBehind) return [publishAt === null ? 'Outdated' : 'Schedule stopped', 'orange'];
  if (isInvalid) return ['Invalid', 'red'];
  if (needsAuthor) return ['Needs a new author', 'red'];
  if (state === 'approved' && publishAt !== null) return ['Scheduled', 'violet'];
  // The API also calls a change request approved if it needs no approval.
  return state === 'approved' && approvals.length === 0 ? ['Ready', 'teal'] : requestStatuses[state];
}

export function RequestStatus({ request }: { readonly request: ChangeRequest }) {
  const [label, tone] = statusOfRequest(request);
  return <StatusBadge tone={tone}>{label}</StatusBadge>;
}

export function RolloutStatus({ rollout }: { readonly rollout: Pick<RolloutSummary, 'state'> }) {
  const [label, tone] = rolloutStatuses[rollout.state];
  return <StatusBadge tone={tone}>{label}</StatusBadge>;
}
