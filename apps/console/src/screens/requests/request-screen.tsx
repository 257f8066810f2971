import { Skeleton, Title } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useParams, useSearch } from '@tanstack/react-router';
import { useState } from 'react';
import { hasCode } from '../../api/problem';
import type { WholeRequest } from '../../api/requests';
import { request as requestQuery } from '../../api/requests';
import { Empty } from '../../ui/empty';
import { TextLink } from '../../ui/links';
import { Person } from '../../ui/people';
import { Screen } from '../../ui/screen';
import { Trouble } from '../../ui/trouble';
import { When } from '../../ui/when';
import '../config/config.css';
import { EditRequest } from './edit-request';
import { RequestActions } from './request-actions';
import { Problem, RequestEvents, RequestFacts } from './request-facts';
import { RequestState } from './request-rows';
import { RequestedItem } from './requested-item';
import type { RequestSearch } from './requests-search';

export function RequestScreen() {
  const { requestId = '' } = useParams({ strict: false });
  const { edit }: RequestSearch = useSearch({ strict: false });
  const { data, error, refetch } = useQuery(requestQuery(requestId));
  if (!data && hasCode(error, 'request-not-found'))
    return (
      <Empty icon="requests" title="Change request not found">
        It may not exist, or you may not have access to its projects.
      </Empty>
    );
  if (!data) return error ? <Trouble error={error} onRetry={() => void refetch()} /> : <Skeleton h={320} />;
  const isEdited = edit === true && data.actions.includes('edit');
  return isEdited ? <EditRequest key={requestId} request={data} /> : <OneRequest key={requestId} request={data} />;
}

function ToRequests() {
  const { projectId } = useParams({ strict: false });
  if (projectId === undefined)
    return (
      <TextLink to="/requests" inherit>
        All change requests
      </TextLink>
    );
  return (
    <TextLink to="/projects/$projectId/requests" params={{ projectId }} inherit>
      Change requests
    </TextLink>
  );
}

/** With more configs than this, full diffs are shown on demand. */
const mostTexts = 3;

function OneRequest({ request }: { request: WholeRequest }) {
  const { title, items, createdBy, createdByName, createdAt } = request;
  /** Hash of the content that the user has reviewed, which their decisions apply to. */
  const [readHash, setReadHash] = useState(request.hash);
  return (
    <Screen
      title={title}
      isWritten
      back={<ToRequests />}
      about={
        <>
          <RequestState request={request} /> By <Person id={createdBy} name={createdByName} />,{' '}
          <When time={createdAt} />
        </>
      }
    >
      <Problem request={request} />
      <RequestFacts request={request} />
      {items.map((item) => (
        <RequestedItem key={`${item.projectId} ${item.key}`} item={item} isOpen={items.length <= mostTexts} />
      ))}
      <Title order={2}>Timeline</Title>
      <RequestEvents request={request} />
      <RequestActions request={request} hash={readHash} onRead={setReadHash} />
    </Screen>
  );
}
