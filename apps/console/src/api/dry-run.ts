import type { Warning } from '@config-guardian/values';
import { useQuery } from '@tanstack/react-query';
import type { ChangeItem } from './change-requests';
import { snapshot } from './freshness';
import { api, type ApiSchemas, dataOf } from './client';
import { sendRollback } from './send-rollback';

type Changeset = Pick<ApiSchemas['CreateChangesetDto'], 'items' | 'reverts' | 'isRollback'>;

export interface DryRun {
  readonly previews: readonly ApiSchemas['DryRunItemDto'][];
  readonly warnings: readonly Warning[];
  /** True during the first attempt. Warnings are advisory, so publishing does not wait for retries. */
  readonly isPending?: boolean;
  /** Also set between automatic retries, because the user can publish in the meantime. */
  readonly error?: Error | null;
  /** Undefined while an attempt is in progress. */
  readonly retry?: (() => void) | undefined;
}

export const isRisk = ({ level }: Warning): boolean => level === 'risk';

export async function fetchDryRun(changesets: readonly Changeset[], signal?: AbortSignal): Promise<DryRun> {
  const results: ApiSchemas['ChangesetDryRunDto'][] = [];
  for (const changeset of changesets) {
    const body = { title: 'Preview', ...changeset, dryRun: true };
    const result = await sendRollback(body, (sent) => dataOf(api.POST('/v1/changesets', { body: sent, signal })));
    results.push(result as ApiSchemas['ChangesetDryRunDto']);
  }
  return {
    previews: results.flatMap(({ items }) => items),
    warnings: results.flatMap(({ warnings = [] }) => warnings),
  };
}

export function useChangesetsDryRun(changesets: readonly Changeset[]): DryRun {
  const { data, failureReason, isLoading, isFetching, refetch } = useQuery({
    queryKey: ['dry run', changesets],
    enabled: changesets.some(({ items }) => items.length > 0),
    ...snapshot,
    queryFn: ({ signal }) => fetchDryRun(changesets, signal),
  });
  return {
    ...(data ?? { previews: [], warnings: [] }),
    isPending: isLoading && !failureReason,
    error: failureReason,
    retry: isFetching ? undefined : () => void refetch(),
  };
}

export const useDryRun = (items: readonly ChangeItem[] = []): DryRun => useChangesetsDryRun([{ items: [...items] }]);

export const useRollbackDryRun = (items: readonly ChangeItem[] = []): DryRun =>
  useChangesetsDryRun([{ items: [...items], isRollback: true }]);
