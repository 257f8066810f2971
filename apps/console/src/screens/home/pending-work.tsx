import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { type ReactNode, useState } from 'react';
import { type ChangeRequest, waitingChangeRequestsQuery } from '../../api/change-requests';
import { projectsByIdQuery } from '../../api/overview';
import type { RolloutSummary } from '../../api/rollouts';
import { rewordForConsole } from '../../editing/publishing/stages/rollout-text';
import { ClampedText } from '../../ui/clamped-text';
import { Person } from '../../ui/people';
import { RelativeTime } from '../../ui/relative-time';
import { ScheduledTime } from '../../ui/scheduled-time';
import { RequestStatus, RolloutStatus } from '../../ui/status-badge';
import { TargetSummary } from '../../ui/target-summary';
import { UserText } from '../../ui/user-text';
import { maxWorkItems, useCurrentWork } from './current-work';
import { HomeSection } from './home-section';
import { WaitingLinks } from './waiting-links';
import { blockingReasonOf, isOnlyWaiting } from '../change-requests/request-problem';
import { QueryError } from '../../ui/query-view';

/** Returns the next scheduled event of each change request, soonest first. Failed ones stay, because they are overdue. */
const upcomingEvents = (requests: readonly ChangeRequest[]) =>
  requests
    .flatMap((request) => {
      const { isLive, until, publishAt, state, rollout } = request;
      const isPending = ['open', 'approved', 'failed'].includes(state) && !rollout;
      const startTime = isPending ? publishAt : null;
      const time = isLive ? until : startTime;
      return time === null ? [] : [{ request, time, label: labelOf(request) }];
    })
    .sort((a, b) => Date.parse(a.time) - Date.parse(b.time));

function labelOf({ isLive, state, isBehind, isInvalid, needsAuthor, isPastExpiry }: ChangeRequest): string {
  if (isLive) return state === 'failed' ? 'Was due to expire' : 'Expires';
  if (state === 'failed' || isPastExpiry) return 'Was due';
  if (isBehind || isInvalid || needsAuthor) return 'Blocked, but due';
  return state === 'open' ? 'If approved, starts' : 'Starts';
}

const maxCollapsedRows = 3;

interface Row {
  readonly requestId: string;
  readonly projectIds: readonly string[];
  readonly title: string;
  readonly isRollout?: boolean;
  readonly status: ReactNode;
  readonly detail: ReactNode;
  readonly reason: string | null;
}

const toRequestRow = (request: ChangeRequest): Row => ({
  requestId: request.id,
  projectIds: request.projectIds,
  title: request.title,
  status: <RequestStatus request={request} />,
  detail: (
    <>
      <Person id={request.createdBy} name={request.createdByName} />, <RelativeTime time={request.createdAt} />
    </>
  ),
  reason: request.emergency ?? (isOnlyWaiting(request) ? null : blockingReasonOf(request)),
});

const toRolloutRow = (rollout: RolloutSummary): Row => ({
  requestId: rollout.requestId,
  projectIds: [rollout.projectId],
  title: rollout.title,
  isRollout: true,
  status: <RolloutStatus rollout={rollout} />,
  detail:
    rollout.endedAt === null ? (
      `stage ${rollout.stage} of ${rollout.stages.length}`
    ) : (
      <RelativeTime time={rollout.endedAt} />
    ),
  reason: rollout.reason && rewordForConsole(rollout.reason),
});

/** Emergencies, reviews, links, rollouts and schedules across all projects. */
export function PendingWork() {
  const waiting = useQuery(waitingChangeRequestsQuery());
  const { active, unfinished, requests, rollouts } = useCurrentWork();
  const reviews = waiting.data?.filter(({ actions }) => actions.includes('approve')) ?? [];
  // `isSeen` is false only for an unacknowledged emergency. Emergencies, reviews and rollouts have their own lists.
  const ownChanges =
    waiting.data?.filter(
      ({ id, actions, isSeen }) =>
        isSeen && !actions.includes('approve') && !rollouts.some(({ requestId }) => requestId === id),
    ) ?? [];
  const upcoming = upcomingEvents(requests).map(({ request, time, label }) => ({
    ...toRequestRow(request),
    detail: (
      <>
        {label} <ScheduledTime time={time} timeZone={null} />
      </>
    ),
  }));
  const isTruncated = Boolean(active.data?.nextCursor ?? unfinished.data?.nextCursor);
  return (
    <div className="home-work">
      {Object.entries({ 'your reviews': waiting, 'emergencies and schedules': active, rollouts: unfinished }).map(
        ([subject, query]) => (
          <QueryError key={subject} title={`Could not load ${subject}`} query={query} />
        ),
      )}
      {isTruncated && (
        <div role="status">
          These lists cover only the newest items.{' '}
          <Link to="/requests" className="link">
            View all change requests
          </Link>
        </div>
      )}
      <WorkList title="Unacknowledged emergencies" rows={requests.filter(({ isSeen }) => !isSeen).map(toRequestRow)} />
      <WorkList
        title="Waiting for your review"
        rows={reviews.map(toRequestRow)}
        emptyText={waiting.isSuccess && !isTruncated && 'Nothing to review.'}
      />
      <WaitingLinks />
      <WorkList title="Rollouts" rows={rollouts.map(toRolloutRow)} />
      <WorkList title="Your changes that need action" rows={ownChanges.map(toRequestRow)} />
      <WorkList title="Scheduled and expiring" rows={upcoming} />
    </div>
  );
}

interface WorkListProps {
  readonly title: string;
  readonly rows: readonly Row[];
  /** Without it, an empty list is hidden. */
  readonly emptyText?: string | false;
}

function WorkList({ title, rows, emptyText }: WorkListProps) {
  const [isExpanded, setIsExpanded] = useState(false);
  const shown = isExpanded ? rows : rows.slice(0, maxCollapsedRows);
  const ids = [...new Set(shown.flatMap(({ projectIds }) => projectIds))].slice(0, maxWorkItems).sort();
  const { data: projects = [] } = useQuery({ ...projectsByIdQuery(ids), placeholderData: keepPreviousData });
  if (rows.length === 0 && !emptyText) return null;
  const toggle = rows.length > maxCollapsedRows && (
    <button type="button" className="link" aria-expanded={isExpanded} onClick={() => setIsExpanded(!isExpanded)}>
      {isExpanded ? 'Show fewer' : 'Show all'}
    </button>
  );
  return (
    <HomeSection title={title} count={rows.length} link={toggle}>
      <ul className="home-list">
        {rows.length === 0 && <li className="home-meta">{emptyText}</li>}
        {shown.map(({ requestId, projectIds, isRollout, status, detail, reason, ...row }) => {
          const [projectId = ''] = projectIds;
          const targets = projects
            .filter(({ id }) => projectIds.includes(id))
            .map(({ name, parentName, environment }) => ({ projectName: parentName ?? name, environment }));
          return (
            <li key={requestId}>
              <div className="home-line">
                <Link
                  className="home-link"
                  to={
                    isRollout
                      ? '/projects/$projectId/requests/$requestId/rollout'
                      : '/projects/$projectId/requests/$requestId'
                  }
                  params={{ projectId, requestId }}
                >
                  <UserText>{row.title}</UserText>
                </Link>
                {status}
              </div>
              {reason && <ClampedText text={reason} />}
              <div className="home-meta">
                <TargetSummary targets={targets} count={projectIds.length} />
                <span>{detail}</span>
              </div>
            </li>
          );
        })}
      </ul>
    </HomeSection>
  );
}
