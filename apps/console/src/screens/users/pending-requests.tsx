import { useQuery } from '@tanstack/react-query';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { isActive } from '../../api/rollouts';
import { ErrorAlert } from '../../ui/error-alert';
import { ScheduledTime } from '../../ui/scheduled-time';
import { UserText } from '../../ui/user-text';

/** Lists the user's unpublished change requests, and what happens to them once the user is deleted. */
export function PendingRequests({ userId }: { userId: string }) {
  const { data, error } = useQuery({
    queryKey: ['requests', 'created by', userId],
    queryFn: ({ signal }) =>
      dataOf(api.GET('/v1/requests', { params: { query: { createdBy: userId, limit: 200 } }, signal })),
  });
  if (error) return <ErrorAlert error={error} />;
  const pending =
    data?.items.filter(({ state, isLive }) => !isLive && state !== 'published' && state !== 'ended') ?? [];
  const rollingOut = pending.filter(({ rollout }) => rollout && isActive(rollout));
  return (
    <>
      <RequestList requests={pending.filter((request) => !rollingOut.includes(request))}>
        These change requests will not be published, unless another editor reopens them for new approval:
      </RequestList>
      <RequestList requests={rollingOut}>These rollouts continue, unless you halt them:</RequestList>
      {pending.length > 0 && data?.nextCursor && <p>More change requests are not listed here.</p>}
    </>
  );
}

function RequestList({ requests, children }: { requests: readonly ApiSchemas['RequestDto'][]; children: string }) {
  if (requests.length === 0) return null;
  return (
    <>
      <p>{children}</p>
      <ul className="changes">
        {requests.map(({ id, title, publishAt, timeZone }) => (
          <li key={id}>
            <UserText>{title}</UserText>
            {publishAt !== null && (
              <>
                , scheduled for <ScheduledTime time={publishAt} timeZone={timeZone} />
              </>
            )}
          </li>
        ))}
      </ul>
    </>
  );
}
