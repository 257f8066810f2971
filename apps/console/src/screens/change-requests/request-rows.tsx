import type { ChangeRequest } from '../../api/change-requests';
import { ClampedText } from '../../ui/clamped-text';
import { Icon } from '../../ui/icons';
import { TextLink } from '../../ui/links';
import { ScheduledTime } from '../../ui/scheduled-time';
import { RequestStatus } from '../../ui/status-badge';
import { UserText } from '../../ui/user-text';
import { RequestByline } from './request-byline';
import { blockingReasonOf, isAwaitingPublication, isOnlyWaiting } from './request-problem';
import { RequestProjects } from '../../editing/publishing/request-project';
import './requests.css';

interface RequestRowsProps {
  /** The listed project and its environments. Undefined in the list for all projects. */
  readonly familyIds: readonly string[] | undefined;
  readonly requests: readonly ChangeRequest[];
}

export const RequestRows = ({ familyIds, requests }: RequestRowsProps) => (
  <ul className="request-list">
    {requests.map((request) => (
      <Row key={request.id} request={request} projectId={request.projectIds.find((id) => familyIds?.includes(id))} />
    ))}
  </ul>
);

function Row({ request, projectId }: { readonly request: ChangeRequest; readonly projectId: string | undefined }) {
  const {
    id: requestId,
    title,
    state,
    emergency,
    rollout,
    projectIds,
    approvals,
    approvalsNeeded,
    commentCount,
  } = request;
  const reason = emergency ?? (isOnlyWaiting(request) ? null : blockingReasonOf(request)) ?? rollout?.reason;
  return (
    <li>
      <RequestStatus request={request} />
      <div className="request-summary">
        <TextLink
          to={projectId === undefined ? '/requests/$requestId' : '/projects/$projectId/requests/$requestId'}
          params={{ requestId, projectId: projectId ?? '' }}
        >
          <UserText>{title}</UserText>
        </TextLink>
        <p className="hint">
          <RequestByline request={request} />
          <NextStep request={request} />
        </p>
        {reason && (
          <p className="request-reason">
            <ClampedText text={reason} />
          </p>
        )}
      </div>
      <div className="request-marks">
        {commentCount !== undefined && (
          <span>
            <Icon name="comment" size={14} /> <span className="sr-only">Comments: </span>
            {commentCount}
          </span>
        )}
        {state === 'open' && (
          <span>
            <Icon name="check" size={14} /> <span className="sr-only">Approvals: </span>
            {approvals.length} of {approvalsNeeded}
          </span>
        )}
        <RequestProjects projectIds={projectIds} />
      </div>
    </li>
  );
}

function NextStep({ request }: { readonly request: ChangeRequest }) {
  const { state, isLive, publishAt, until, rollout } = request;
  if (rollout) return null;
  if (isLive && state === 'published' && until !== null)
    return (
      <>
        {' '}
        · expires at <ScheduledTime time={until} timeZone={null} />
      </>
    );
  if ((state === 'open' || state === 'approved') && publishAt !== null)
    return (
      <>
        {' '}
        · scheduled for <ScheduledTime time={publishAt} timeZone={null} />
      </>
    );
  return isAwaitingPublication(request) && ' · not live yet';
}
