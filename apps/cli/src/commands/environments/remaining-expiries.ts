import { isAtOrBelow } from '@config-guardian/values';
import type { Project } from '../../api/find-project';
import { formatTime } from '../../terminal/time-arguments';
import type { ChangeRequest } from '../change-requests/change-request';
import { reviewFailedCheck } from '../change-requests/failed-checks';
import { findRequest } from '../change-requests/find-request';
import type { Context } from '../shared/command';
import { type Finding, createRisk } from '../shared/risky-changes';

interface Selection {
  readonly key: string;
  /** The JSON Pointers that the user asked to promote. */
  readonly named: readonly string[];
  /** The fields at or below them that differ from the source. */
  readonly differing: readonly { readonly pointer: string }[];
}

interface TemporaryValue {
  readonly pointer: string;
  readonly until: string;
}

const wholeConfig = '';

/** Whether two JSON Pointers are equal, or one lies inside the other. */
export const overlap = (one: string, other: string): boolean => isAtOrBelow(one, other) || isAtOrBelow(other, one);

/**
 * Finds values that the user promotes, but that will still expire. For example, staging has a limit of 50, and
 * production has 50 through a temporary change. The promotion skips the equal value, so its expiry stays in place.
 */
export async function findRemainingExpiries(
  context: Context,
  target: Project,
  { key, named, differing }: Selection,
): Promise<readonly Finding[]> {
  const values = await listTemporaryValues(context, target.id, key).catch(
    reviewFailedCheck(context, 'temporary values'),
  );
  const isRequested = (pointer: string): boolean => named.some((path) => overlap(path, pointer));
  const isWritten = (pointer: string): boolean => differing.some((field) => overlap(field.pointer, pointer));
  return (values ?? [])
    .filter(({ pointer }) => isRequested(pointer) && !isWritten(pointer))
    .map(({ pointer, until }) =>
      createRisk(
        'expiry-kept',
        `${key}#${pointer} is temporary in ${target.name}, and still expires on ${formatTime(until)}.`,
        'To keep or extend it, use cg set there.',
      ),
    );
}

async function listTemporaryValues(
  { api }: Context,
  projectId: string,
  key: string,
): Promise<readonly TemporaryValue[]> {
  const values: TemporaryValue[] = [];
  const active = await api.list<ChangeRequest>('/v1/requests', { projectId, key, only: 'active' });
  for (const { id, isLive: isInEffect, until } of active) {
    if (!isInEffect || until === null) continue;
    const { items } = await findRequest(api, id);
    const owned = items.find((item) => item.projectId === projectId && item.key === key)?.owned;
    if (!owned) continue;
    // The server returns no paths if there are too many, so the whole config counts.
    const pointers = owned.paths ?? [wholeConfig];
    values.push(...pointers.map((pointer) => ({ pointer, until })));
  }
  return values;
}
