import { Alert } from '@mantine/core';
import type { ChangeRequestDetail } from '../../api/change-requests';
import { isActive } from '../../api/rollouts';
import { Icon } from '../../ui/icons';
import { ScheduledTime, localizeTimestamps } from '../../ui/scheduled-time';
import { Person } from '../../ui/people';
import { RelativeTime } from '../../ui/relative-time';
import { UserText } from '../../ui/user-text';
import { blockingReasonOf, isAwaitingPublication } from './request-problem';
import { RolloutFacts } from './request-rollout';

const eventLabels: Readonly<Record<ChangeRequestDetail['events'][number]['type'], string>> = {
  opened: 'Opened',
  edited: 'Edited',
  approved: 'Approved',
  rejected: 'Rejected',
  withdrawn: 'Withdrawn',
  published: 'Published',
  failed: 'Failed to publish',
  ended: 'Expired',
  emergency: 'Published as an emergency change',
  seen: 'Acknowledged',
};

/** Explains why the change request cannot be published right now, if there is a reason. */
export function RequestProblem({ request }: { request: ChangeRequestDetail }) {
  const { state, isBehind } = request;
  const problem = blockingReasonOf(request);
  if (request.rollout && (problem === null || isActive(request.rollout))) return null;
  if (problem === null && isAwaitingPublication(request))
    return (
      <Alert color="orange" icon={<Icon name="alert" />} role="status" title="Approved, not live yet">
        Services get this change only when {request.stages ? 'its rollout is started' : 'it is published'}.
      </Alert>
    );
  if (problem === null) return null;
  const needsAction = isBehind || state === 'rejected' || state === 'failed';
  return (
    <Alert
      color={needsAction ? 'orange' : 'indigo'}
      icon={<Icon name={needsAction ? 'alert' : 'clock'} />}
      role="status"
    >
      <UserText>{problem}</UserText>
    </Alert>
  );
}

/** The authors, reason, approvals and schedule of a change request. */
export function RequestDetails({ request }: { request: ChangeRequestDetail }) {
  const { note, emergency, authors, approvals, approvalsNeeded, publishAt, until, timeZone } = request;
  return (
    <dl className="facts">
      {emergency !== null && (
        <>
          <dt>Emergency reason</dt>
          <dd>
            <UserText>{emergency}</UserText>
          </dd>
        </>
      )}
      {note !== null && note !== emergency && (
        <>
          <dt>Reason</dt>
          <dd>
            <UserText>{note}</UserText>
          </dd>
        </>
      )}
      <dt>Opened by</dt>
      <dd>
        <People people={authors} />
      </dd>
      {(approvalsNeeded > 0 || approvals.length > 0) && (
        <>
          <dt>Approvals</dt>
          <dd>
            {approvalsNeeded > 0 && `${approvals.length} of ${approvalsNeeded}`}
            {approvalsNeeded > 0 && approvals.length > 0 && ': '}
            <People people={approvals} />
          </dd>
        </>
      )}
      <RolloutFacts request={request} />
      {publishAt !== null && (
        <>
          <dt>{request.stages ? 'Start at' : 'Publish at'}</dt>
          <dd>
            <ScheduledTime time={publishAt} timeZone={timeZone} />
          </dd>
        </>
      )}
      {publishAt === null && request.state === 'open' && (
        <>
          <dt>{request.stages ? 'Start' : 'Publish'}</dt>
          <dd>{request.publishOnApproval ? 'As soon as it is approved' : 'Manually, after approval'}</dd>
        </>
      )}
      {until !== null && (
        <>
          <dt>Expires at</dt>
          <dd>
            <ScheduledTime time={until} timeZone={timeZone} />
          </dd>
        </>
      )}
    </dl>
  );
}

const People = ({ people }: { people: ChangeRequestDetail['authors'] }) =>
  people.map(({ id, name }, index) => (
    <span key={id}>
      {index > 0 && ', '}
      <Person id={id} name={name} />
    </span>
  ));

/** The change request's timeline, oldest first. */
export const RequestEvents = ({ request }: { request: ChangeRequestDetail }) => (
  <ul className="changes">
    {request.events.map(({ index, type, at, actorId, actorName, note }) => (
      <li key={index}>
        {type === 'failed' && request.events.some((event) => event.type === 'published' && event.index < index)
          ? 'Failed to expire'
          : eventLabels[type]}
        {actorId !== null && (
          <>
            {' by '}
            <Person id={actorId} name={actorName} />
          </>
        )}
        , <RelativeTime time={at} />
        {note !== null && note !== request.note && note !== request.emergency && (
          <div className="aside">
            <UserText>{type === 'failed' ? localizeTimestamps(note) : note}</UserText>
          </div>
        )}
      </li>
    ))}
  </ul>
);
