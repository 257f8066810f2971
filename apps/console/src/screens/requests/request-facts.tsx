import { Alert } from '@mantine/core';
import type { WholeRequest } from '../../api/requests';
import { Icon } from '../../ui/icons';
import { Moment, withOwnTimes } from '../../ui/moment';
import { Person } from '../../ui/people';
import { When } from '../../ui/when';
import { Written } from '../../ui/written-text';
import { problemOf } from './request-problem';

const happened: Readonly<Record<WholeRequest['events'][number]['type'], string>> = {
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
export function Problem({ request }: { request: WholeRequest }) {
  const { state, isBehind } = request;
  const problem = problemOf(request);
  if (problem === null) return null;
  const isStuck = isBehind || state === 'rejected' || state === 'failed';
  return (
    <Alert color={isStuck ? 'orange' : 'indigo'} icon={<Icon name={isStuck ? 'alert' : 'clock'} />} role="status">
      <Written>{problem}</Written>
    </Alert>
  );
}

/** The authors, reason, approvals and schedule of a change request. */
export function RequestFacts({ request }: { request: WholeRequest }) {
  const { note, emergency, authors, approvals, approvalsNeeded, publishAt, until, timeZone } = request;
  return (
    <dl className="facts">
      {emergency !== null && (
        <>
          <dt>Emergency reason</dt>
          <dd>
            <Written>{emergency}</Written>
          </dd>
        </>
      )}
      {note !== null && note !== emergency && (
        <>
          <dt>Reason</dt>
          <dd>
            <Written>{note}</Written>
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
      {publishAt !== null && (
        <>
          <dt>Publish at</dt>
          <dd>
            <Moment time={publishAt} timeZone={timeZone} />
          </dd>
        </>
      )}
      {until !== null && (
        <>
          <dt>Expires at</dt>
          <dd>
            <Moment time={until} timeZone={timeZone} />
          </dd>
        </>
      )}
    </dl>
  );
}

const People = ({ people }: { people: WholeRequest['authors'] }) =>
  people.map(({ id, name }, place) => (
    <span key={id}>
      {place > 0 && ', '}
      <Person id={id} name={name} />
    </span>
  ));

/** The change request's timeline, oldest first. */
export const RequestEvents = ({ request }: { request: WholeRequest }) => (
  <ul className="changes">
    {request.events.map(({ index, type, at, actorId, actorName, note }) => (
      <li key={index}>
        {happened[type]}
        {actorId !== null && (
          <>
            {' by '}
            <Person id={actorId} name={actorName} />
          </>
        )}
        , <When time={at} />
        {note !== null && note !== request.note && note !== request.emergency && (
          <div className="aside">
            <Written>{type === 'failed' ? withOwnTimes(note) : note}</Written>
          </div>
        )}
      </li>
    ))}
  </ul>
);
