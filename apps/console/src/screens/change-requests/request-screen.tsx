import { Skeleton } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useParams, useSearch } from '@tanstack/react-router';
import { useState } from 'react';
import { hasCode } from '../../api/problem';
import type { ChangeRequestDetail } from '../../api/change-requests';
import { changeRequestQuery as requestQuery, closedStates } from '../../api/change-requests';
import { WriteWarnings } from '../../editing/publishing/write-warnings';
import { Empty } from '../../ui/empty';
import { TextLink } from '../../ui/links';
import { Screen } from '../../ui/screen';
import { ErrorAlert } from '../../ui/error-alert';
import { RequestStatus } from '../../ui/status-badge';
import { UserText } from '../../ui/user-text';
import '../config/config.css';
import { EditRequest } from './edit-request';
import { ReopenRequest } from './reopen-request';
import { RequestActions } from './request-actions';
import { RequestByline } from './request-byline';
import { RequestProblem, RequestDetails } from './request-details';
import { RequestDiscussion } from './request-discussion';
import { RequestRollout } from './request-rollout';
import { RequestedChanges } from './requested-changes';
import { RequestedRotation } from './requested-rotation';
import './requests.css';
import type { RequestSearch } from './requests-search';

export function RequestScreen() {
  const { requestId = '' } = useParams({ strict: false });
  const { edit }: RequestSearch = useSearch({ strict: false });
  const { data, error, refetch } = useQuery(requestQuery(requestId));
  if (!data && hasCode(error, 'request-not-found'))
    return (
      <Empty isPage icon="requests" title="Change request not found">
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

function RequestView({ request }: { request: ChangeRequestDetail }) {
  const { title, items, state, isLive, note, emergency } = request;
  const isPending = !isLive && !closedStates.includes(state);
  /** Hash of the content that the user has reviewed. The server rejects a decision if the content has changed since. */
  const [reviewedHash, setReviewedHash] = useState(request.hash);
  return (
    <Screen
      title={title}
      isUserText
      back={<BackLink />}
      subtitle={
        <div className="request-byline">
          <RequestStatus request={request} />
          <RequestByline request={request} />
        </div>
      }
    >
      <RequestRollout request={request} />
      <RequestProblem request={request} />
      {isPending && <WriteWarnings warnings={request.warnings} projectIds={request.projectIds} />}
      {request.actions.includes('reopen') && <ReopenRequest request={request} />}
      <div className="request-page">
        <RequestDetails request={request} />
        <div className="request-main">
          {emergency !== null && (
            <p>
              <b>Emergency reason:</b> <UserText>{emergency}</UserText>
            </p>
          )}
          {note !== null && note !== emergency && (
            <p>
              <UserText>{note}</UserText>
            </p>
          )}
          {request.rotation ? (
            <RequestedRotation projectId={request.projectIds[0] ?? ''} rotation={request.rotation} />
          ) : (
            <RequestedChanges items={items} isPending={isPending} />
          )}
          <RequestDiscussion request={request} />
        </div>
      </div>
      <RequestActions request={request} hash={reviewedHash} onReviewed={setReviewedHash} />
    </Screen>
  );
}
