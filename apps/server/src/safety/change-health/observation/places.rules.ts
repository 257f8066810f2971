// Decides which watch streams report their work after a change. Reports are costly, so the cluster has a limited number
// of places, and only a stream with a place reports. A window is the observation of one project after its changes (see
// ../rule/window.rules.ts).
//
// Each node fills an equal share of the places with its own streams. A new process therefore gets its place as it
// connects, and keeps it through a leader change. Times are on this node's monotonic clock, `ProcessRegistry.now`.
import { groupBy } from '../../../common/group-by';
import type { ApiKeyGrant } from '../../../access/projects/api-key-grant';
import { interleave } from '../../../common/interleave';
import { instanceKeyOf } from '../../instances/instance';
import type { Follower } from '../../instances/process-registry';

/** Applies to each node in full, because all instances of an app can be connected to one. */
const maxInstancesPerApp = 20;
const maxPlacesPerWindow = 200;
const maxPlaces = 2_000;

/** The limits of one node, in processes. */
export interface PlaceLimits {
  readonly perWindow: number;
  readonly total: number;
}

/** A stream that could report. */
export interface Applicant {
  /** The names that the client gave. `group` is a label such as a zone. */
  readonly follower: Pick<Follower, 'app' | 'instance' | 'group'>;
  /** The API key with which it connected. */
  readonly grant: Pick<ApiKeyGrant, 'name'>;
  readonly openedAt: number;
  /** When it got its place, or null if it has none. */
  readonly placedAt: number | null;
  /** Whether its process waits for a restart. */
  readonly isPending?: boolean;
}

export interface Circumstances {
  readonly windowStartedAt: number;
  /** The instances that are the first to restart in a turn with new values, by `instanceKeyOf`. */
  readonly firstRestarts: ReadonlySet<string>;
}

/**
 * Returns this node's share of the places. `rolloutReporters` is the number of instances that report to rollouts, in
 * the whole cluster. They count against the total, but always leave room for one window, because a single API key could
 * otherwise use up all places.
 */
export function placeLimitsOf(nodeCount: number, rolloutReporters: number): PlaceLimits {
  const shareOf = (places: number): number => Math.max(1, Math.floor(places / nodeCount));
  return {
    perWindow: shareOf(maxPlacesPerWindow),
    total: shareOf(Math.max(maxPlacesPerWindow, maxPlaces - rolloutReporters)),
  };
}

/**
 * Shares the places of a window evenly among API keys, then apps, then instances. `interleave` takes one item from each
 * list in turn, so cutting off its result shortens the longest lists first.
 */
export function selectReporters<Stream extends Applicant>(
  streams: readonly Stream[],
  circumstances: Circumstances,
  limits: PlaceLimits,
): readonly Stream[] {
  const byApp = groupBy(orderByPriority(streams, circumstances), ({ follower }) => follower.app);
  const selectedByApp = Array.from(byApp.values(), selectInApp);
  const byApiKey = groupBy(interleave(selectedByApp), ({ grant }) => grant.name);
  return interleave(byApiKey.values()).slice(0, limits.perWindow);
}

/**
 * The highest priority first. The other restarts of an app wait for the work of its first one. Apart from that,
 * reporters keep their places. Next come new processes, which would show a crash loop. A process that waits for a
 * restart has not tried the change, so it yields to all others.
 */
const priorities = ['first-restart', 'reporting', 'new', 'old', 'pending-reporting', 'pending'] as const;

function priorityOf(
  { follower, placedAt, openedAt, isPending }: Applicant,
  { windowStartedAt, firstRestarts }: Circumstances,
): (typeof priorities)[number] {
  if (firstRestarts.size > 0 && firstRestarts.has(instanceKeyOf(follower))) return 'first-restart';
  const isReporting = placedAt !== null;
  if (isPending) return isReporting ? 'pending-reporting' : 'pending';
  if (isReporting) return 'reporting';
  return openedAt > windowStartedAt ? 'new' : 'old';
}

/** Within a priority, the oldest stream comes first, because it has the most earlier work to compare with. */
function orderByPriority<Stream extends Applicant>(
  streams: readonly Stream[],
  circumstances: Circumstances,
): readonly Stream[] {
  const ranked = streams.map((stream) => ({ stream, rank: priorities.indexOf(priorityOf(stream, circumstances)) }));
  return ranked.sort((a, b) => a.rank - b.rank || a.stream.openedAt - b.stream.openedAt).map(({ stream }) => stream);
}

/**
 * Spreads an app's places over its groups, such as zones, and its API keys. All workers of a selected instance report.
 */
function selectInApp<Stream extends Applicant>(streams: readonly Stream[]): readonly Stream[] {
  const instances = [...groupBy(streams, ({ follower }) => follower.instance).values()];
  const acrossGroups = interleave(groupBy(instances, ([{ follower }]) => follower.group).values());
  const acrossApiKeys = interleave(groupBy(acrossGroups, ([{ grant }]) => grant.name).values());
  return interleave(acrossApiKeys.slice(0, maxInstancesPerApp));
}
