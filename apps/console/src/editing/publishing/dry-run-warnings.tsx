import { Alert, Button } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import type { ChangeItem } from '../../api/change-requests';
import { api, dataOf } from '../../api/client';
import type { ApiSchemas } from '../../api/client';
import { messageOf } from '../../api/problem';
import { formatPointer } from '../../json/pointer-labels';
import { Icon } from '../../ui/icons';
import { ScheduledTime } from '../../ui/scheduled-time';
import { UserText } from '../../ui/user-text';
import { ExpiryWarnings } from './expiry-warnings';

type Preview = Pick<ApiSchemas['DryRunItemDto'], 'projectId' | 'key' | 'affectedRequests'>;

const maxListed = 10;

/** Warns that a change touches values which open or scheduled change requests also change. */
export function AffectedRequestsWarning({ previews }: { previews: readonly Preview[] }) {
  const affected = previews.flatMap(({ projectId, key, affectedRequests = [] }) =>
    affectedRequests.map((request) => ({ ...request, projectId, key })),
  );
  if (affected.length === 0) return null;
  return (
    <Alert color="orange" icon={<Icon name="alert" />} role="status" title="This affects pending change requests">
      <ul className="changes">
        {affected
          .slice(0, maxListed)
          .map(({ id, title, publishAt, pointer, projectId, key, isRollingOut, haltReason }) => (
            <li key={`${id} ${projectId} ${key}`}>
              “<UserText>{title}</UserText>” also changes{' '}
              <UserText isCode>{pointer === '' ? key : `${key} › ${formatPointer(pointer)}`}</UserText>
              {isRollingOut &&
                '. It is being rolled out, and an emergency change, an undo or a scheduled change halts it.'}
              {haltReason && (
                <div>
                  <strong>Its rollout was halted, and you are setting one of the same values:</strong>{' '}
                  <UserText>{haltReason}</UserText>
                </div>
              )}
              {publishAt !== null && !isRollingOut && !haltReason && (
                <>
                  , at <ScheduledTime time={publishAt} timeZone={null} />
                </>
              )}
            </li>
          ))}
        {affected.length > maxListed && <li>and {affected.length - maxListed} more</li>}
      </ul>
      They may replace your values when they are published, or need an update and a new approval.
      {affected.some(({ publishAt, isRollingOut }) => publishAt !== null && !isRollingOut) &&
        ' An emergency change stops the scheduled ones.'}
    </Alert>
  );
}

/** Warns if the items undo only part of an approved change, unless they cannot be published anyway. */
export function PartialUndoWarning({ previews }: { previews: readonly ApiSchemas['DryRunItemDto'][] }) {
  if (previews.some(({ errors }) => errors.length > 0)) return null;
  return [...new Set(previews.flatMap(({ partlyUndoes }) => partlyUndoes?.message ?? []))].map((warning) => (
    <Alert key={warning} color="orange" icon={<Icon name="alert" />} role="status">
      <UserText>{warning}</UserText>
    </Alert>
  ));
}

interface DryRun {
  readonly previews: readonly ApiSchemas['DryRunItemDto'][];
  /** Also set between automatic retries, because the user can publish in the meantime. */
  readonly error: Error | null;
  /** Undefined while an attempt is in progress. */
  readonly retry: (() => void) | undefined;
}

/** Previews the items. Its warnings are advisory, so a failure does not block publishing. */
export function useDryRun(items: readonly ChangeItem[]): DryRun {
  const { data, failureReason, isFetching, refetch } = useQuery({
    queryKey: ['dry run', items],
    enabled: items.length > 0,
    gcTime: 0,
    queryFn: async ({ signal }) => {
      const body = { title: 'Preview', items: [...items], dryRun: true };
      return (await dataOf(api.POST('/v1/changesets', { body, signal }))) as ApiSchemas['ChangesetDryRunDto'];
    },
  });
  return { previews: data?.items ?? [], error: failureReason, retry: isFetching ? undefined : () => void refetch() };
}

export function DryRunFailure({ dryRun: { error, retry } }: { dryRun: DryRun }) {
  if (!error) return null;
  return (
    <Alert color="orange" icon={<Icon name="alert" />} role="status" title="Could not check this change for warnings">
      <div>
        <UserText>{messageOf(error)}</UserText>
      </div>
      <div>It may affect temporary values or pending change requests, or undo part of an approved change.</div>
      <Button mt="xs" size="xs" variant="default" loading={!retry} onClick={retry}>
        Check again
      </Button>
    </Alert>
  );
}

/** Shows all warnings of one dry run. */
export function DryRunWarnings({ items }: { items: readonly ChangeItem[] }) {
  const dryRun = useDryRun(items);
  const { previews } = dryRun;
  return (
    <>
      <DryRunFailure dryRun={dryRun} />
      <PartialUndoWarning previews={previews} />
      <AffectedRequestsWarning previews={previews} />
      <ExpiryWarnings previews={previews} />
    </>
  );
}
