import { formatApprovals } from '@config-guardian/values';
import { Alert } from '@mantine/core';
import type { ChangeRequestDetail } from '../../api/change-requests';
import { isActive } from '../../api/rollouts';
import { targetIdsOf } from '../../editing/publishing/effective-changes';
import { Icon } from '../../ui/icons';
import { TextLink } from '../../ui/links';
import { ScheduledTime } from '../../ui/scheduled-time';
import { UserText } from '../../ui/user-text';
import { RequestApprovers } from '../../editing/publishing/approvers';
import { People } from './request-byline';
import { blockingReasonOf, isAwaitingPublication } from './request-problem';
import { RequestProjects } from '../../editing/publishing/request-project';
import { RolloutFacts } from './request-rollout';

/** Explains why the change request cannot be published right now, if there is a reason. */
export function RequestProblem({ request }: { request: ChangeRequestDetail }) {
  const { state, isBehind, replacedBy } = request;
  if (replacedBy) return <ReplacedNotice change={replacedBy} />;
  const problem = blockingReasonOf(request);
  if (request.rollout && (problem === null || isActive(request.rollout))) return null;
  if (problem === null && isAwaitingPublication(request))
    return (
      <Alert
        color="orange"
        icon={<Icon name="alert" />}
        role="status"
        title={request.approvals.length > 0 ? 'Approved, not live yet' : 'Needs no approval, not live yet'}
      >
        Services get this change only when {request.stages ? 'its rollout is started' : 'it is published'}.
      </Alert>
    );
  if (problem === null) return null;
  const isRejectedOrFailed = state === 'rejected' || state === 'failed';
  const needsAction = isBehind || request.isPastExpiry || isRejectedOrFailed;
  const noticeColor = needsAction ? 'orange' : 'gray';
  return (
    <Alert
      py="xs"
      color={isRejectedOrFailed ? 'red' : noticeColor}
      variant={needsAction ? 'light' : 'default'}
      icon={<Icon name={needsAction ? 'alert' : 'clock'} />}
      role="status"
    >
      <UserText>{problem}</UserText>
    </Alert>
  );
}

function ReplacedNotice({ change: { title, requestId } }: { change: NonNullable<ChangeRequestDetail['replacedBy']> }) {
  const name =
    title === null ? (
      'a later change'
    ) : (
      <>
        “<UserText>{title}</UserText>”
      </>
    );
  return (
    <Alert py="xs" icon={<Icon name="clock" />} role="status">
      Replaced by{' '}
      {requestId === null ? (
        name
      ) : (
        <TextLink to="/requests/$requestId" params={{ requestId }}>
          {name}
        </TextLink>
      )}{' '}
      before it expired. Its values may still be live.
    </Alert>
  );
}

/** The projects, approvals and schedule of a change request. */
export function RequestDetails({ request }: { request: ChangeRequestDetail }) {
  const { state, emergency, isLive, projectIds, authors, approvals, approvalsNeeded, publishAt, until, timeZone } =
    request;
  const isInReview =
    !isLive && !request.isPastExpiry && approvalsNeeded > 0 && ['open', 'approved', 'failed'].includes(state);
  return (
    <dl className="request-facts">
      <dt>Applies to</dt>
      <dd>
        <RequestProjects projectIds={request.items.length > 0 ? targetIdsOf(request.items) : projectIds} />
      </dd>
      {authors.length > 1 && (
        <>
          <dt>Authors</dt>
          <dd>
            <People people={authors} />
          </dd>
        </>
      )}
      {emergency === null && (isInReview || approvals.length > 0) && (
        <>
          <dt>Approvals</dt>
          <dd>
            {isInReview && `${formatApprovals(request)}${approvals.length > 0 ? ': ' : ''}`}
            <People people={approvals} />
            {isInReview && approvals.length < approvalsNeeded && <RequestApprovers request={request} />}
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
      {publishAt === null && state === 'open' && isInReview && (
        <>
          <dt>{request.stages ? 'Start' : 'Publish'}</dt>
          <dd>{request.publishOnApproval ? 'As soon as it is approved' : 'Manually, after approval'}</dd>
        </>
      )}
      {until !== null && (
        <>
          <dt>{state === 'ended' ? 'Planned expiry' : 'Expires at'}</dt>
          <dd>
            <ScheduledTime time={until} timeZone={timeZone} />
          </dd>
        </>
      )}
    </dl>
  );
}
