import { useQuery } from '@tanstack/react-query';
import { activeChangeRequestsQuery, changeRequestQuery } from '../../api/change-requests';
import type { ApiSchemas } from '../../api/client';
import { describeApp } from '../../ui/app-names';
import { pendingRestartsQuery } from '../../api/pending-restarts';
import { isActive } from '../../api/rollouts';
import { RestartLabel } from '../../editing/publishing/pending-restarts';
import { RolloutLink } from '../../editing/publishing/stages/rollout-link';
import { Icon } from '../../ui/icons';
import { InlineLink, RequestLink } from '../../ui/links';
import { ScheduledTime } from '../../ui/scheduled-time';
import { RequestStatus } from '../../ui/status-badge';
import { UserText } from '../../ui/user-text';
import { blockingReasonOf } from '../change-requests/request-problem';
import { UndoStoppedRestarts } from '../change-health/undo-stopped-restarts';
import { TemporaryChangeActions } from '../change-requests/temporary-change-actions';
import { SharingNotice } from '../sharing/sharing-notice';

const maxPending = 5;

/** A config's owner or consumers, its pending restarts, its running temporary changes, and the open change requests that would change it. */
export function ConfigRequests({ current }: { current: ApiSchemas['ConfigDto'] }) {
  const { projectId, key, until, untilBy, updatedAt } = current;
  const { data: restarts = [] } = useQuery(pendingRestartsQuery({ projectId, key, changedAt: updatedAt }));
  const manualRestarts = restarts.filter(({ turns }) => !turns);
  const { data: requests = [] } = useQuery(activeChangeRequestsQuery(projectId, key));
  const runningIds = requests.filter(({ isLive }) => isLive).map(({ id }) => id);
  const rollingOut = requests.find(({ rollout }) => rollout && isActive(rollout));
  const pending = requests.filter(
    ({ id, isLive, isSuperseded, state }) => !isLive && !isSuperseded && state !== 'published' && id !== rollingOut?.id,
  );
  return (
    <div className="config-requests" role="status">
      <SharingNotice current={current} />
      {restarts.length > 0 && (
        <div>
          <RestartLabel restarts={restarts}>
            {' '}
            of <UserText>{manualRestarts.map(describeApp).join(', ')}</UserText>.
          </RestartLabel>
          <span className="grow">
            {manualRestarts.length > 0 && 'This config was read only at startup, so an older value is still in use. '}
            <InlineLink to="/projects/$projectId/configs/$key" params={{ projectId, key }} search={{ tab: 'used-by' }}>
              View instances
            </InlineLink>
          </span>
          <UndoStoppedRestarts projectId={projectId} restarts={restarts} />
        </div>
      )}
      {rollingOut && (
        <div>
          <Icon name="rollouts" size={15} color="var(--mantine-color-orange-7)" />
          <span className="grow">
            <b>This config is in a rollout</b>. Some instances use the values of{' '}
            <RolloutLink rollout={{ projectId, requestId: rollingOut.id }} label={rollingOut.title} /> instead of those
            below. Other changes have to wait until it finishes or is halted.
          </span>
        </div>
      )}
      {until !== undefined &&
        untilBy !== undefined &&
        [...new Set([untilBy, ...runningIds])].map((id) => (
          <TemporaryChangeNotice key={id} projectId={projectId} requestId={id} nextExpiry={until} />
        ))}
      {pending.slice(0, maxPending).map((request) => (
        <div key={request.id}>
          <Icon name="requests" size={15} color="var(--mantine-color-blue-6)" />
          <span className="grow">
            Change request <RequestLink projectId={projectId} requestId={request.id} label={request.title} />
          </span>
          {request.publishAt !== null && !request.isBehind && (
            <ScheduledTime time={request.publishAt} timeZone={request.timeZone} />
          )}
          <RequestStatus request={request} />
        </div>
      ))}
      {pending.length > maxPending && (
        <div>
          <InlineLink to="/projects/$projectId/requests" params={{ projectId }}>
            and {pending.length - maxPending} more
          </InlineLink>
        </div>
      )}
    </div>
  );
}

interface TemporaryChangeProps {
  readonly projectId: string;
  readonly requestId: string;
  readonly nextExpiry: string;
}

function TemporaryChangeNotice({ nextExpiry, ...params }: TemporaryChangeProps) {
  const { data: request } = useQuery(changeRequestQuery(params.requestId));
  const hasFailed = request?.state === 'failed';
  return (
    <div>
      <Icon
        name={hasFailed ? 'alert' : 'clock'}
        size={15}
        color={`var(--mantine-color-${hasFailed ? 'error' : 'violet-5'})`}
      />
      <span className="grow">
        A temporary change from <RequestLink {...params} label={request?.title ?? 'a change request'} />{' '}
        {hasFailed ? 'failed to expire' : 'expires'} at{' '}
        <ScheduledTime time={request?.until ?? nextExpiry} timeZone={request?.timeZone ?? null} />.{' '}
        {hasFailed && <UserText>{blockingReasonOf(request) ?? ''}</UserText>}
      </span>
      {request && <TemporaryChangeActions request={request} size="compact-sm" />}
    </div>
  );
}
