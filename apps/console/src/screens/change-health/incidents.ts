import type { Activity } from '../../api/activity';
import { raisesAlarms } from '../../api/change-health';
import type { ApiSchemas } from '../../api/client';

export interface WorseApp extends Pick<ApiSchemas['AppHealthDto'], 'app' | 'message' | 'failedAt'> {
  /** Identifies the app within all projects. */
  readonly id: string;
  readonly place: Activity['places'][number];
}

/** A change, and the worse apps for which it is the most likely suspect. */
export interface Incident {
  /** Changes when another app gets worse or one fails again, so that a dismissed banner returns. */
  readonly id: string;
  readonly change: Activity;
  readonly apps: readonly WorseApp[];
  readonly otherSuspects: readonly Activity[];
}

const worseAppsOf = ({ health, places }: Activity): readonly WorseApp[] =>
  places
    .filter(raisesAlarms)
    .flatMap((place) =>
      (health?.apps ?? [])
        .filter(({ state, projectId }) => state === 'worse' && projectId === place.projectId)
        .map(({ app, message, failedAt }) => ({ id: `${place.projectId}/${app}`, app, message, failedAt, place })),
    );

/** The server lists the most likely suspects first, and omits the least likely. */
const rankOf = ({ index, health }: Activity): number =>
  health?.suspects.includes(index) ? health.suspects.indexOf(index) : Number.MAX_SAFE_INTEGER;

export function toIncidents(suspects: readonly Activity[]): readonly Incident[] {
  const ranked = suspects
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .map((change) => ({ change, worseApps: worseAppsOf(change) }));
  const suspectsOf = (app: WorseApp): readonly Activity[] =>
    ranked.filter(({ worseApps }) => worseApps.some(({ id }) => id === app.id)).map(({ change }) => change);
  return ranked.flatMap(({ change, worseApps }) => {
    const apps = worseApps.filter((app) => suspectsOf(app)[0] === change);
    if (apps.length === 0) return [];
    const otherSuspects = [...new Set(apps.flatMap(suspectsOf))].filter((other) => other !== change);
    const failureIds = apps.map(({ id, failedAt }) => `${id}@${failedAt}`).sort();
    return { id: [change.index, ...failureIds].join(' '), change, apps, otherSuspects };
  });
}
