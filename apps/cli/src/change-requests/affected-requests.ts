import { ApiError } from '../api/api-error';
import type { ApiSchemas } from '../api/api-schemas';
import type { Context } from '../command-line/command';
import type { ChangeOptions } from './change-options';
import { shortId } from './change-request';
import { confirmRevival, warnAboutExpiries } from './expiry-warnings';
import { formatTime } from './time-arguments';

type ChangesetItem = ApiSchemas['ChangesetItemRequestDto'];
type Scope = { readonly projectId: string; readonly key?: string };
type WarningContext = Pick<Context, 'api' | 'out' | 'targetFlags'>;
type PreviewedItem = Pick<ApiSchemas['DryRunItemDto'], 'key' | 'affectedRequests'>;

export interface PendingWrite {
  readonly config: Required<Scope>;
  readonly item: () => ChangesetItem | Promise<ChangesetItem>;
  /** Set for a rollback or restore, which may bring back a value that was temporary. */
  readonly isRollback?: true;
}

/** Prints a warning for each pending change request that a dry run or preview reports. */
export function warnAboutAffectedRequests(
  { out }: Pick<Context, 'out'>,
  items: readonly PreviewedItem[],
  ignoredIds: readonly string[] = [],
): void {
  for (const { key, affectedRequests = [] } of items)
    for (const { id, title, publishAt, pointer, isRollingOut } of affectedRequests) {
      if (ignoredIds.includes(id)) continue;
      const status = publishAt === null ? 'is pending' : `is scheduled for ${formatTime(publishAt)}`;
      out.message(
        isRollingOut
          ? `Warning: ${key} is in the rollout ${shortId({ id })} (${title}). An emergency change, an undo or a scheduled change halts it.`
          : `Warning: change request ${shortId({ id })} (${title}) ${status} and also changes ${key}${pointer && `#${pointer}`}.`,
      );
    }
}

/** Returns the server's preview of the items, or nothing if it rejects the dry run. */
export async function previewItems(
  { api }: Pick<Context, 'api'>,
  items: readonly ChangesetItem[],
): Promise<readonly ApiSchemas['DryRunItemDto'][]> {
  const body = { title: 'Preview', dryRun: true, items };
  const result = await api.check<ApiSchemas['ChangesetDryRunDto']>('/v1/changesets', body).catch(ignoreRejection);
  return result?.items ?? [];
}

/**
 * Warns about the pending change requests and temporary values that a write would touch. The dry run validates
 * everything a second time, so it only runs if the config has an active change request, or returns to earlier content.
 */
export async function checkPendingRequests(
  context: WarningContext,
  options: ChangeOptions,
  { config, item, isRollback }: PendingWrite,
): Promise<void> {
  if (!isRollback && !(await hasActiveRequests(context, config))) return;
  const previews = await previewItems(context, [await item()]);
  warnAboutAffectedRequests(context, previews);
  warnAboutExpiries(context, previews, options);
  if (isRollback) await confirmRevival(previews, options);
}

export async function hasActiveRequests({ api }: Pick<Context, 'api'>, scope: Scope): Promise<boolean> {
  const active = await api
    .get<ApiSchemas['PageOfRequestDto']>('/v1/requests', { ...scope, only: 'active', limit: 1 })
    .catch(ignoreRejection);
  return Boolean(active?.items.length);
}

/** Older servers reject these queries. Any other rejection is reported by the write that follows. */
function ignoreRejection(error: unknown): undefined {
  if (error instanceof ApiError && !error.isTemporary) return undefined;
  throw error;
}
