import { stageOfEnvironment } from '@config-guardian/values';
import type { Activity } from '../../api/activity';
import { raisesAlarms } from '../../api/change-health';
import type { ApiSchemas } from '../../api/client';
import { describeApp, spellOutApps } from '../../ui/app-names';

export interface WorseApp extends Pick<
  ApiSchemas['AppHealthDto'],
  'app' | 'projectId' | 'message' | 'failedAt' | 'restartedAt' | 'isRecovering'
> {
  /** Identifies the app within all projects, and the kind of its failure. */
  readonly id: string;
  readonly place: Activity['places'][number];
  /** Set if the change preceded its failure, but no change is a likely cause. */
  readonly isUnexplained: boolean;
}

/** A change, and the worse apps for which it is the most likely suspect, or the newest less likely one. */
export interface Incident {
  /** Changes when another app gets worse or one fails again, so that a dismissed banner returns. */
  readonly id: string;
  readonly change: Activity;
  /** Incidents in production come first. */
  readonly apps: readonly [WorseApp, ...WorseApp[]];
  /** The other suspects of the same kind, most likely first. */
  readonly otherSuspects: readonly Activity[];
}

/** An app in a consumer of a shared config is listed where the source changed, since only that can be undone. */
export function worseAppsOf({ health, places }: Activity): readonly WorseApp[] {
  const worseApps = (health?.apps ?? []).filter(
    ({ state, unexplainedFailure }) => state === 'worse' || unexplainedFailure,
  );
  return worseApps.flatMap((app) => {
    const isUnexplained = app.state !== 'worse';
    const id = `${app.projectId}/${app.app}/${isUnexplained}`;
    const place = places.find(({ projectId }) => projectId === (app.consumer ? app.sourceProjectId : app.projectId));
    const message = spellOutApps(app.unexplainedFailure ?? app.message, [app]);
    return place
      ? [{ ...app, id, place, isUnexplained, message, app: describeApp(app), projectId: place.projectId }]
      : [];
  });
}

/** The server lists the most likely suspects first, and omits the least likely. */
const rankOf = ({ index, health }: Activity): number =>
  health?.suspects.includes(index) ? health.suspects.indexOf(index) : Number.MAX_SAFE_INTEGER;

/** A base project, or an environment with an unusual name, may well be production, so only staging comes after them. */
function urgencyOf({ place }: WorseApp): number {
  const stage = stageOfEnvironment(place.environment);
  if (stage === 'production') return 2;
  return stage === 'staging' ? 0 : 1;
}

const byUrgency = (a: WorseApp, b: WorseApp): number => urgencyOf(b) - urgencyOf(a);

/** Returns the incidents in production first. */
export function toIncidents(suspects: readonly Activity[]): readonly Incident[] {
  const ranked = suspects
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .flatMap((change) => {
      const apps = worseAppsOf(change).filter(({ place }) => raisesAlarms(place));
      // One change can be a likely cause in one app, and only a less likely one in another.
      return [false, true].map((kind) => ({ change, worseApps: apps.filter((app) => app.isUnexplained === kind) }));
    });
  const suspectsOf = (app: WorseApp): readonly Activity[] =>
    ranked.filter(({ worseApps }) => worseApps.some(({ id }) => id === app.id)).map(({ change }) => change);
  const incidents = ranked.flatMap(({ change, worseApps }): Incident | readonly Incident[] => {
    const [first, ...rest] = worseApps.filter((app) => suspectsOf(app)[0] === change).toSorted(byUrgency);
    if (!first) return [];
    const apps = [first, ...rest] as const;
    const otherSuspects = [...new Set(apps.flatMap(suspectsOf))].filter((other) => other !== change);
    const failureIds = apps.map(({ id, failedAt }) => `${id}@${failedAt}`).sort();
    return { id: [change.index, ...failureIds].join(' '), change, apps, otherSuspects };
  });
  return incidents.toSorted((a, b) => byUrgency(a.apps[0], b.apps[0]));
}
