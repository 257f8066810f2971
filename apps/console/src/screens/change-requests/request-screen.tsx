import { Skeleton, Title } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useParams, useSearch } from '@tanstack/react-router';
import { useState } from 'react';
import { hasCode } from '../../api/problem';
import type { ChangeRequestDetail } from '../../api/change-requests';
import { changeRequestQuery as requestQuery } from '../../api/change-requests';
import { Empty } from '../../ui/empty';
import { TextLink } from '../../ui/links';
import { Person } from '../../ui/people';
import { Screen } from '../../ui/screen';
import { ErrorAlert } from '../../ui/error-alert';
import { RelativeTime } from '../../ui/relative-time';
import '../config/config.css';
import { EditRequest } from './edit-request';
import { ProjectApprovals } from './project-approvals';
import { ReopenRequest } from './reopen-request';
import { RequestActions } from './request-actions';
import { RequestProblem, RequestEvents, RequestDetails } from './request-details';
import { RequestRollout } from './request-rollout';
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
  if (!data) return error ? <ErrorAlert error={error} onRetry={() => void refetch()} /> : <Skeleton h={320} />;
  const isEditing = edit === true && data.actions.includes('edit');
  return isEditing ? <EditRequest key={requestId} request={data} /> : <RequestView key={requestId} request={data} />;
}

function BackLink() {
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
const maxOpenDiffs = 3;

function RequestView({ request }: { request: ChangeRequestDetail }) {
  const { title, items, createdBy, createdByName, createdAt } = request;
  /** Hash of the content that the user has reviewed. The server rejects a decision if the content has changed since. */
  const [reviewedHash, setReviewedHash] = useState(request.hash);
  return (
    <Screen
      title={title}
      isUserText
      back={<BackLink />}
      subtitle={
        <>
          <RequestState request={request} /> By <Person id={createdBy} name={createdByName} />,{' '}
          <RelativeTime time={createdAt} />
        </>
      }
    >
      <RequestRollout request={request} />
      <RequestProblem request={request} />
      {request.actions.includes('reopen') && <ReopenRequest request={request} />}
      <RequestDetails request={request} />
      <ProjectApprovals request={request} />
      {items.map((item) => (
        <RequestedItem
          key={`${item.projectId} ${item.key}`}
          item={item}
          isDiffInitiallyOpen={items.length <= maxOpenDiffs}
        />
      ))}
      <Title order={2}>Timeline</Title>
      <RequestEvents request={request} />
      <RequestActions request={request} hash={reviewedHash} onReviewed={setReviewedHash} />
    </Screen>
  );
}
