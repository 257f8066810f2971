import { Fragment } from 'react';
import type { ChangeRequest } from '../../api/change-requests';
import { Person } from '../../ui/people';
import { RelativeTime } from '../../ui/relative-time';

export const People = ({ people }: { readonly people: ChangeRequest['authors'] }) =>
  people.map(({ id, name }, index) => (
    <Fragment key={id}>
      {index > 0 && (index === people.length - 1 ? ' and ' : ', ')}
      <Person id={id} name={name} />
    </Fragment>
  ));

function decisionOf({ state, rejectedBy, withdrawnBy, approvals }: ChangeRequest) {
  if (state === 'rejected') return { verb: 'rejected', people: rejectedBy ? [rejectedBy] : [] };
  if (state === 'withdrawn') return { verb: 'withdrawn', people: withdrawnBy ? [withdrawnBy] : [] };
  return { verb: 'approved', people: approvals };
}

/** For example, “Requested by Ada, rejected by Bob · opened 2 hours ago”. */
export function RequestByline({ request }: { readonly request: ChangeRequest }) {
  const { emergency, createdBy, createdByName, createdAt } = request;
  const { verb, people } = decisionOf(request);
  return (
    <span>
      {emergency === null ? 'Requested' : 'Published'} by <Person id={createdBy} name={createdByName} />
      {request.isOpenedWithToken && ' with an API token'}
      {people.length > 0 && (
        <>
          , {verb} by <People people={people} />
        </>
      )}
      {emergency === null ? ' · opened ' : ' · '}
      <RelativeTime time={createdAt} />
    </span>
  );
}
