// Decides which streams report. Each node fills an equal share of the cluster's places with its own streams. A successor
// therefore gets its place as it connects, and a leader change moves nobody.
import { groupBy } from '../../../common/group-by';
import type { ApiKeyGrant } from '../../../access/projects/api-key-grant';
import { interleave } from '../../../common/interleave';
import type { Follower } from '../../instances/process-registry';

const maxInstancesPerApp = 20;
const maxPlacesPerWindow = 200;
const maxPlaces = 2_000;

export interface PlaceLimits {
  /** Counts instances. The other limits count processes. */
  readonly perApp: number;
  readonly perWindow: number;
  readonly total: number;
}

export interface Applicant {
  readonly follower: Pick<Follower, 'app' | 'instance' | 'group'>;
  readonly grant: Pick<ApiKeyGrant, 'name'>;
  readonly openedAt: number;
  readonly placedAt: number | null;
  /** Whether its process waits for a restart. */
  readonly isPending?: boolean;
}

/** Rollouts come first, but leave room for one window, because one API key can supply all their reporters. */
export function placeLimitsOf(nodeCount: number, rolloutReporters: number): PlaceLimits {
  const shareOf = (places: number): number => Math.max(1, Math.floor(places / nodeCount));
  return {
    perApp: shareOf(maxInstancesPerApp),
    perWindow: shareOf(maxPlacesPerWindow),
    total: shareOf(Math.max(maxPlacesPerWindow, maxPlaces - rolloutReporters)),
  };
}

/** Shares the places of a window among API keys, then apps, then instances. */
export function selectReporters<Stream extends Applicant>(
  streams: readonly Stream[],
  windowStartedAt: number,
  limits: PlaceLimits,
): readonly Stream[] {
  const apps = groupBy(orderByClaim(streams, windowStartedAt), ({ follower }) => follower.app);
  const selected = interleave(Array.from(apps.values(), (own) => selectInApp(own, limits.perApp)));
  return interleave(groupBy(selected, ({ grant }) => grant.name).values()).slice(0, limits.perWindow);
}

/**
 * Reporters keep their places. Next come new processes, which show a crash loop, and then those with the longest past.
 * Only a reporter that waits for a restart yields, to a process that has tried the change.
 */
function orderByClaim<Stream extends Applicant>(
  streams: readonly Stream[],
  windowStartedAt: number,
): readonly Stream[] {
  const rankOf = ({ placedAt, openedAt, isPending }: Applicant): number => {
    if (isPending) return placedAt === null ? 4 : 3;
    if (placedAt !== null) return 0;
    return openedAt > windowStartedAt ? 1 : 2;
  };
  return streams.toSorted((a, b) => rankOf(a) - rankOf(b) || a.openedAt - b.openedAt);
}

/** All workers of a selected instance report. */
function selectInApp<Stream extends Applicant>(streams: readonly Stream[], maxInstances: number): readonly Stream[] {
  const instances = [...groupBy(streams, ({ follower }) => follower.instance).values()];
  const acrossGroups = interleave(groupBy(instances, ([{ follower }]) => follower.group).values());
  const acrossApiKeys = interleave(groupBy(acrossGroups, ([{ grant }]) => grant.name).values());
  return interleave(acrossApiKeys.slice(0, maxInstances));
}
