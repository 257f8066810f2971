import { hasFailedRestart } from '@config-guardian/values';
import { useQuery } from '@tanstack/react-query';
import type { Activity } from '../../api/activity';
import { suspectsQuery } from '../../api/change-health';
import type { ApiSchemas } from '../../api/client';
import { fullNameOf } from '../../ui/environment';
import { worseAppsOf } from './incidents';

export interface FailingApp {
  readonly app: string;
  readonly place: Activity['places'][number];
}

/** Returns the apps that are failing after a change, in all projects. */
export function useSuspectedApps(): readonly FailingApp[] {
  const { data: suspects = [] } = useQuery(suspectsQuery());
  return suspects.flatMap(worseAppsOf).filter(({ isRecovering }) => !isRecovering);
}

type Environment = { readonly id: string; readonly environment: string | null } | undefined;

/**
 * Returns the apps that are failing in other projects, in environments with this one's name. An app may read several
 * projects, but is judged only in the one that changed.
 */
export function failuresElsewhere(project: Environment, all: readonly FailingApp[]): readonly FailingApp[] {
  const failures = all.filter(
    ({ place }) => place.projectId !== project?.id && place.environment === project?.environment,
  );
  return [...new Map(failures.map((failure) => [failure.app, failure])).values()];
}

export const useFailuresElsewhere = (project: Environment): readonly FailingApp[] =>
  failuresElsewhere(project, useSuspectedApps());

/** Names the failing apps of a project, such as `web` or `web (in shop/production)`. */
export function listFailingApps(
  { apps, failingApps = [] }: ApiSchemas['ConnectionsDto'],
  elsewhere: readonly FailingApp[],
): readonly string[] {
  const others = elsewhere.filter(({ app }) => apps.includes(app) && !failingApps.includes(app));
  return [...failingApps, ...others.map(({ app, place }) => `${app} (in ${fullNameOf(place)})`)];
}

/** Whether the failed requests of a connected app would go unnoticed, which is why it is not shown in green. */
export const hasUncountedApps = ({ apps, uncountedApps = [] }: ApiSchemas['ConnectionsDto']): boolean =>
  uncountedApps.some((app) => apps.includes(app));

/** Whether good work is being measured for every connected app, and no restart has failed. Only then are they green. */
export function areAllWorking(connections: ApiSchemas['ConnectionsDto']): boolean {
  const { apps, appCount, workingApps = [], restarts = [] } = connections;
  if (appCount === 0 || restarts.some(hasFailedRestart)) return false;
  return workingApps.length >= appCount && apps.every((app) => workingApps.includes(app));
}
