import { ApiError } from '../../../api/api-error';
import type { ApiSchemas } from '../../../api/api-schemas';
import { warnAboutFailedCheck } from '../../change-requests/failed-checks';
import type { Context } from '../../shared/command';
import { listAllEnvironments } from '../../shared/sibling-environments';
import { configUrlPath } from '../../shared/stored-config';
import type { Comparison } from '../comparison/compare-directory';
import { deletedKeys } from '../plan/plan';

/** Asking for a few configs is faster than comparing two projects. */
const maxSingleLookups = 5;

/** A config that equals its base loses nothing in a promotion. If the comparison fails, all keys are checked. */
async function selectDiffering(
  { api }: Context,
  sides: Readonly<Record<'left' | 'right', string>>,
  keys: readonly string[],
): Promise<readonly string[]> {
  if (keys.length <= maxSingleLookups) return keys;
  try {
    const differing = await api.list<ApiSchemas['ComparedConfigDto']>('/v1/compare', { ...sides, differing: true });
    const changedKeys = new Set(differing.filter(({ right }) => right !== null).map(({ key }) => key));
    return keys.filter((key) => changedKeys.has(key));
  } catch (error) {
    if (error instanceof ApiError) return keys;
    throw error;
  }
}

/** Any removed file may have been renamed, also with edits or over two commits. Overrides do not follow it. */
export async function warnAboutOverrides(context: Context, { project, plan }: Comparison): Promise<void> {
  const keys = deletedKeys(plan.steps);
  if (keys.length === 0 || project.parentId !== null) return;
  for (const environment of await listAllEnvironments(context, project))
    for (const key of await selectDiffering(context, { left: project.id, right: environment.id }, keys)) {
      const overrides = await context.api
        .get<readonly ApiSchemas['OverrideDto'][]>(`${configUrlPath(environment, key)}/overrides`)
        .catch((error: unknown) => {
          if (error instanceof ApiError && error.code === 'config-not-found') return undefined;
          return warnAboutFailedCheck(context, `overrides of ${key} in ${environment.name}`)(error);
        });
      const paths = overrides?.map(({ pointer }) => (pointer === '' ? key : `${key}#${pointer}`)) ?? [];
      if (paths.length > 0)
        context.out.message(
          `Warning: ${environment.name} overrides ${paths.join(', ')}. If you renamed ${key}, a promotion gives the ` +
            'new key the base values. Set the overrides on it before services read it.',
        );
    }
}
