import type { ApiSchemas } from '../../api/api-schemas';
import type { Context } from '../shared/command';
import { shortId } from './change-request';
import { formatTime } from '../../terminal/time-arguments';

type Scope = { readonly projectId: string; readonly key?: string };
type WarningContext = Pick<Context, 'api' | 'out' | 'targetFlags'>;
type PreviewedItem = Pick<ApiSchemas['DryRunItemDto'], 'key' | 'affectedRequests'>;

const maxNamedTargets = 3;
/** A lookup that timed out on the server is not repeated, because a write is waiting for it. */
const lookupRetryMs = 3_000;

/** Prints one warning for each open change request that a dry run or preview reports. */
export function warnAboutAffectedRequests(
  { out }: Pick<Context, 'out'>,
  items: readonly PreviewedItem[],
  ignoredIds: readonly string[] = [],
): void {
  const all = items.flatMap(({ key, affectedRequests = [] }) =>
    affectedRequests.map((request) => ({ ...request, key })),
  );
  for (const { id, title, key, haltReason } of all)
    if (haltReason)
      out.message(
        `Warning: ${key} gets a value from the rollout ${shortId({ id })} (${title}), which was halted: ${haltReason}`,
      );
  const affected = all.filter(({ id, haltReason }) => !ignoredIds.includes(id) && !haltReason);
  for (const { id, title, publishAt, isRollingOut } of new Map(affected.map((entry) => [entry.id, entry])).values()) {
    const targets = affected.flatMap(({ key, pointer, ...request }) =>
      request.id === id ? `${key}${pointer && `#${pointer}`}` : [],
    );
    const more = targets.length - maxNamedTargets;
    const names = `${targets.slice(0, maxNamedTargets).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
    const status = publishAt === null ? 'is open' : `is scheduled for ${formatTime(publishAt)}`;
    out.message(
      isRollingOut
        ? `Warning: ${names} ${targets.length === 1 ? 'is' : 'are'} in the rollout ${shortId({ id })} (${title}). An emergency change, an undo or a scheduled change halts it.`
        : `Warning: change request ${shortId({ id })} (${title}) ${status} and also changes ${names}.`,
    );
  }
}

/** Returns the change requests that are still due to change a config at their scheduled time. */
export async function findSchedules({ api }: Pick<Context, 'api'>, config: Required<Scope>) {
  const active = await api.get<ApiSchemas['PageOfRequestDto']>(
    '/v1/requests',
    { ...config, only: 'active' },
    lookupRetryMs,
  );
  return active.items.flatMap(({ id, title, state, publishAt, isBehind }) =>
    publishAt !== null && !isBehind && (state === 'open' || state === 'approved') ? { id, title, publishAt } : [],
  );
}

/** Reports for each of the schedules found before an emergency write whether the write has stopped it. */
export async function reportSchedules(
  context: WarningContext,
  config: Required<Scope>,
  earlier: Awaited<ReturnType<typeof findSchedules>>,
): Promise<void> {
  if (earlier.length === 0) return;
  // The write has succeeded, so a failed lookup must not fail the command.
  const remaining = await findSchedules(context, config).catch(() => undefined);
  for (const { id, title, publishAt } of earlier) {
    const name = `Change request ${shortId({ id })} (${title})`;
    context.out.message(
      remaining?.every((schedule) => schedule.id !== id)
        ? `${name} is no longer scheduled.`
        : `${name} ${remaining ? 'is still' : 'may still be'} scheduled for ${formatTime(publishAt)}. To withdraw it, run: cg withdraw ${shortId({ id })}${context.targetFlags}`,
    );
  }
}

/** After a write, names the schedules from its preview that are now outdated and will not be published. */
export async function reportStoppedSchedules(
  { api, out }: Pick<Context, 'api' | 'out'>,
  items: readonly PreviewedItem[],
): Promise<void> {
  const schedules = items.flatMap(({ affectedRequests = [] }) => affectedRequests).filter(({ publishAt }) => publishAt);
  for (const [id, title] of new Map(schedules.map((schedule) => [schedule.id, schedule.title]))) {
    // The write has succeeded, so a failed lookup must not fail the command.
    const request = await api
      .get<ApiSchemas['RequestDto']>(`/v1/requests/${id}`, {}, lookupRetryMs)
      .catch(() => undefined);
    const name = `Change request ${shortId({ id })} (${title})`;
    if (!request) out.message(`${name} may no longer be scheduled.`);
    else if (request.isBehind) out.message(`${name} is no longer scheduled.`);
  }
}

export async function hasActiveRequests({ api }: Pick<Context, 'api'>, scope: Scope): Promise<boolean> {
  const active = await api.get<ApiSchemas['PageOfRequestDto']>(
    '/v1/requests',
    { ...scope, only: 'active', limit: 1 },
    lookupRetryMs,
  );
  return active.items.length > 0;
}
