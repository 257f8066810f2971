import { useQuery } from '@tanstack/react-query';
import { api, dataOf } from '../../api/client';
import { ErrorAlert } from '../../ui/error-alert';
import { ScheduledTime } from '../../ui/scheduled-time';
import { UserText } from '../../ui/user-text';

/** Lists the change requests that cannot be published once their author is deleted. */
export function PendingRequests({ userId }: { userId: string }) {
  const { data, error } = useQuery({
    queryKey: ['requests', 'created by', userId],
    staleTime: 0,
    queryFn: ({ signal }) =>
      dataOf(api.GET('/v1/requests', { params: { query: { createdBy: userId, limit: 200 } }, signal })),
  });
  if (error) return <ErrorAlert error={error} />;
  const pending =
    data?.items.filter(({ state, isLive }) => !isLive && state !== 'published' && state !== 'ended') ?? [];
  if (pending.length === 0) return null;
  return (
    <>
      <p>These change requests will not be published, unless another editor reopens them for new approval:</p>
      <ul className="changes">
        {pending.map(({ id, title, publishAt, timeZone }) => (
          <li key={id}>
            <UserText>{title}</UserText>
            {publishAt !== null && (
              <>
                , scheduled for <ScheduledTime time={publishAt} timeZone={timeZone} />
              </>
            )}
          </li>
        ))}
        {data?.nextCursor && <li>and more</li>}
      </ul>
    </>
  );
}
