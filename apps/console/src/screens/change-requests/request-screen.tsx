import { Title } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useParams, useSearch, useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { formatCount } from '@config-guardian/values';
import { hasCode } from '../../api/problem';
import {
  type ChangeRequest,
  type ChangeRequestDetail,
  changeRequestQuery as requestQuery,
  closedStates,
} from '../../api/change-requests';
import { LinkedConsumers } from '../../editing/publishing/linked-consumers';
import { WriteWarnings } from '../../editing/publishing/write-warnings';
import { Empty } from '../../ui/empty';
import { TextLink, BackLink } from '../../ui/links';
import { Screen } from '../../ui/screen';
import { RequestStatus } from '../../ui/status-badge';
import { UserText } from '../../ui/user-text';
import '../config/config.css';
import { EditRequest } from './edit-request';
import { RequestActions } from './request-actions';
import { RequestByline } from './request-byline';
import { RequestProblem, RequestDetails } from './request-details';
import { RequestDiscussion } from './request-discussion';
import { RequestRollout } from './request-rollout';
import { RequestedChanges } from './requested-changes';
import './requests.css';
import type { RequestSearch } from './requests-search';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { useChange } from '../../ui/use-change';
import { ChangeButton } from '../../ui/change-button';
import { InstanceCount } from '../../editing/publishing/connected-instances';
import { SecretUsages } from '../secrets/secret-usages';
import { usePinned } from '../../ui/use-pinned';
import { QueryView } from '../../ui/query-view';

export function RequestScreen() {
  const { requestId = '' } = useParams({ strict: false });
  const { edit }: RequestSearch = useSearch({ strict: false });
  const query = useQuery(requestQuery(requestId));
  // A form that is open stays open when the change request can no longer be edited, so that its input is not lost.
  const [editedId, setEditedId] = useState<string>();
  const isEditing = edit === true && (editedId === requestId || query.data?.actions.includes('edit') === true);
  if (isEditing !== (editedId === requestId)) setEditedId(isEditing ? requestId : undefined);
  if (!query.data && hasCode(query.error, 'request-not-found'))
    return (
      <Empty isPage icon="requests" title="Change request not found">
        It may not exist, or you may not have access to its projects.
      </Empty>
    );
  const View = isEditing ? EditRequest : RequestView;
  return (
    <QueryView query={query} height={320}>
      {(request) => <View key={requestId} request={request} />}
    </QueryView>
  );
}

function BackToList() {
  const { projectId } = useParams({ strict: false });
  if (projectId === undefined) return <BackLink to="/requests" label="All change requests" />;
  return <BackLink to="/projects/$projectId/requests" params={{ projectId }} label="Change requests" />;
}

const changedConfigsOf = ({ rotation, items, projectIds: [projectId = ''] }: ChangeRequestDetail) =>
  rotation?.usedBy.map((key) => ({ projectId, key })) ?? items;

function RequestView({ request }: { request: ChangeRequestDetail }) {
  const { title, items, state, isLive, note, emergency } = request;
  const isPending = !isLive && !closedStates.includes(state);
  const reviewed = usePinned(request);
  return (
    <Screen
      title={title}
      isUserText
      back={<BackToList />}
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
      {isPending && <LinkedConsumers configs={changedConfigsOf(request)} />}
      {request.actions.includes('reopen') && !reviewed.isOutdated && <ReopenRequest request={reviewed.record} />}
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
      <RequestActions request={request} reviewed={reviewed} />
    </Screen>
  );
}

/** Lets an editor take over a change request that its author can no longer publish. */
function ReopenRequest({ request: { id: requestId, hash } }: { request: ChangeRequest }) {
  const navigate = useNavigate();
  const reopen = useChange(
    (_input: undefined, header) =>
      dataOf(api.POST('/v1/requests/{requestId}/reopen', { params: { path: { requestId }, header }, body: { hash } })),
    {
      successMessage: () => 'Reopened as your change request.',
      onDone: ({ id }) => void navigate({ to: '/requests/$requestId', params: { requestId: id } }),
    },
  );
  return (
    <p>
      <ChangeButton variant="default" loading={reopen.isPending} onClick={() => reopen.mutate(undefined)}>
        Reopen as mine
      </ChangeButton>{' '}
      <span className="hint">This withdraws it and opens a copy in your name, without its approvals.</span>
    </p>
  );
}

interface RequestedRotationProps {
  readonly projectId: string;
  readonly rotation: ApiSchemas['RotationDto'];
}

/** Takes the place of the diff in a change request that rotates a secret. */
function RequestedRotation({ projectId, rotation: { name, usedBy, keepPrevious } }: RequestedRotationProps) {
  return (
    <>
      <Title order={2}>Rotation</Title>
      <dl className="facts">
        <dt>Secret</dt>
        <dd>
          <TextLink to="/projects/$projectId/secrets" params={{ projectId }} underline="always">
            <UserText isCode>{name}</UserText>
          </TextLink>
        </dd>
        <dt>New value</dt>
        <dd>Never shown</dd>
        <dt>Previous value</dt>
        <dd>{keepPrevious ? 'Kept for seven days, for an undo' : 'Not kept, so the rotation cannot be undone'}</dd>
        <dt>Used by</dt>
        <dd>
          <SecretUsages projectId={projectId} keys={usedBy} />
          {usedBy.length > 0 && (
            <div>
              <InstanceCount projectId={projectId} configKey={usedBy.length === 1 ? usedBy[0] : undefined}>
                {(count) => `${formatCount(count, 'connected instance')} may read it.`}
              </InstanceCount>
            </div>
          )}
        </dd>
      </dl>
    </>
  );
}
