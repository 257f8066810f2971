import type { ChangeRequest } from '../../api/change-requests';
import { TextLink } from '../../ui/links';
import { Person } from '../../ui/people';
import { RelativeTime } from '../../ui/relative-time';
import { ScheduledTime } from '../../ui/scheduled-time';
import { Table } from '../../ui/table';
import { UserText } from '../../ui/user-text';
import { RequestProject } from './request-project';
import { blockingReasonOf } from './request-problem';
import { stateNames } from './requests-search';

interface RequestRowsProps {
  /** Undefined in the list for all projects, where each row shows its project. */
  readonly projectId: string | undefined;
  readonly requests: readonly ChangeRequest[];
}

export const RequestRows = ({ projectId, requests }: RequestRowsProps) => (
  <Table columns={['Title', projectId === undefined && 'Project', 'Author', 'Status', 'Opened']}>
    {requests.map((request) => (
      <Row key={request.id} request={request} projectId={projectId} />
    ))}
  </Table>
);

const maxProjects = 3;

interface RowProps extends Pick<RequestRowsProps, 'projectId'> {
  readonly request: ChangeRequest;
}

function Row({ request, projectId }: RowProps) {
  const { id: requestId, title, emergency, projectIds, createdBy, createdByName, createdAt } = request;
  const reason = emergency ?? blockingReasonOf(request);
  return (
    <tr>
      <td className="col-wide row-link">
        <TextLink
          to={projectId === undefined ? '/requests/$requestId' : '/projects/$projectId/requests/$requestId'}
          params={{ requestId, projectId: projectId ?? '' }}
          fw={600}
        >
          <UserText>{title}</UserText>
        </TextLink>
        {reason && (
          <div className="aside">
            <UserText>{reason}</UserText>
          </div>
        )}
        {request.isLive && request.state === 'published' && request.until !== null && (
          <div className="aside">
            Expires at <ScheduledTime time={request.until} timeZone={request.timeZone} />
          </div>
        )}
      </td>
      {projectId === undefined && (
        <td className="where" data-label="In">
          {projectIds.slice(0, maxProjects).map((id, index) => (
            <span key={id}>
              {index > 0 && ', '}
              <RequestProject projectId={id} />
            </span>
          ))}
          {projectIds.length > maxProjects && ` and ${projectIds.length - maxProjects} more`}
        </td>
      )}
      <td className="who" data-label="By">
        <Person id={createdBy} name={createdByName} />
      </td>
      <td className="col-narrow">
        <RequestState request={request} />
      </td>
      <td className="col-narrow">
        <RelativeTime time={createdAt} />
      </td>
    </tr>
  );
}

function describeState({ state, publishAt, isLive, isInvalid, needsAuthor, rollout }: ChangeRequest): string {
  if (isInvalid) return 'invalid';
  if (rollout && state === 'approved') return `rollout ${rollout.state}`;
  if (needsAuthor && (state === 'open' || state === 'approved')) return 'needs a new author';
  if (isLive) return state === 'failed' ? 'failed to expire' : 'live, temporary';
  if (state === 'approved') return publishAt === null ? 'approved, not live yet' : 'scheduled';
  return stateNames[state];
}

export function RequestState({ request }: { request: ChangeRequest }) {
  const { state, emergency } = request;
  return (
    <span className="tag" data-is={emergency !== null || state === 'failed' || request.isInvalid ? 'error' : undefined}>
      {emergency === null ? describeState(request) : 'emergency change'}
    </span>
  );
}
