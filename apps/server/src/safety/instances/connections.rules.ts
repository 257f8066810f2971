// Summarizes which instances are connected to a project, and when its API keys were last used. Each node knows only its
// own clients, so these functions combine the views of all nodes.
// Times are in milliseconds since the epoch.
import { utcDayOf } from '../../access/projects/api-key-use.rules';
import { groupBy } from '../../common/group-by';
import { countDistinctInstances, type SeenInstance } from './instance';
import type { InstanceDto } from './instances.dto';

/** The fields of a listed instance that show the progress of its restart. */
export type ListedInstance = Pick<
  InstanceDto,
  'app' | 'instance' | 'appliedIndex' | 'lost' | 'problem' | 'takesTurns' | 'unreadKeys' | 'unready'
>;

/** One node's view of a project's clients. Sent between nodes. */
export interface NodeConnections {
  /** One entry for each process. `client` is an ID that distinguishes the processes of one instance. */
  readonly instances: readonly (readonly [app: string, instance: string, client: string])[];
  /** For each app, one instance that waits for a turn, and the first that are not ready. Absent at nodes of release 0.9.0. */
  readonly waiting?: readonly ListedInstance[];
  /** When the node last saw an API key of the project, or 0 if it has seen none. */
  readonly apiKeyUsedAtMs: number;
}

/** When one node last saw a valid API key. Sent between nodes. */
export interface ApiKeyUse {
  readonly name: string;
  /** Absent at nodes of release 0.9.0. */
  readonly hash?: string;
  readonly usedAtMs: number;
}

const maxListedApps = 10;
const maxUnready = 10;
const recentUseMs = 60 * 60_000;

const toListedTaker = ({ app, instance, appliedIndex, unreadKeys, unready }: SeenInstance): ListedInstance => ({
  app,
  instance,
  appliedIndex,
  lost: false,
  takesTurns: true,
  ...(unreadKeys && { unreadKeys }),
  ...(unready && { unready }),
});

/**
 * Only instances that stream or poll count as connected. The others receive no updates: they have disconnected without
 * a goodbye, or their API key was rotated.
 */
export function toNodeConnections(seen: readonly SeenInstance[], apiKeyUsedAtMs: number): NodeConnections {
  const connected = seen.filter(({ presence }) => presence === 'streaming' || presence === 'polling');
  const takers = connected.filter(({ takesTurns }) => takesTurns);
  const waiting = [...groupBy(takers, ({ app }) => app).values()].flatMap((ofApp) => [
    ...ofApp.filter(({ unreadKeys }) => unreadKeys).slice(0, 1),
    ...ofApp.filter(({ unready }) => unready).slice(0, maxUnready),
  ]);
  return {
    instances: connected.map(({ app, instance, client }) => [app, instance, client]),
    waiting: waiting.map(toListedTaker),
    apiKeyUsedAtMs,
  };
}

/**
 * Combines the views of all nodes. Behind a load balancer, several nodes may know the same process, and the processes
 * of one instance may be connected to different nodes.
 */
export function mergeConnections(views: readonly NodeConnections[]) {
  const instances = views.flatMap((view) => view.instances);
  const apps = [...new Set(instances.map(([app]) => app))].sort();
  const usedAtMs = Math.max(0, ...views.map((view) => view.apiKeyUsedAtMs));
  return {
    instanceCount: countDistinctInstances(instances.map(([app, instance]) => ({ app, instance }))),
    appCount: apps.length,
    apps: apps.slice(0, maxListedApps),
    apiKeyUsedAt: usedAtMs === 0 ? null : new Date(usedAtMs).toISOString(),
  };
}

/** A valid API key, with the stored day of its last use. */
export interface TrackedApiKey {
  readonly name: string;
  readonly hash: string;
  readonly storedDay: string | undefined;
}

/** A client whose node reports no hash counts for every key with its name, so that no key in use looks unused. */
export const isSameKey = (key: TrackedApiKey, name: string, hash: string | undefined): boolean =>
  hash === undefined ? name === key.name : hash === key.hash;

/** Returns the last use of any of these keys, from what all nodes remember and what is stored. */
export function lastUseOf(keys: readonly TrackedApiKey[], uses: readonly ApiKeyUse[], nowMs: number) {
  const times = uses
    .filter(({ name, hash }) => keys.some((key) => isSameKey(key, name, hash)))
    .map(({ usedAtMs }) => usedAtMs);
  const storedDays = keys.flatMap(({ storedDay }) => storedDay ?? []);
  const lastUsedOn = [...storedDays, ...times.map(utcDayOf)].sort().at(-1) ?? null;
  if (times.length === 0) return { lastUsedAt: null, lastUsedOn, recentlyUsed: false };
  const latestMs = Math.max(...times);
  return { lastUsedAt: new Date(latestMs).toISOString(), lastUsedOn, recentlyUsed: nowMs - latestMs < recentUseMs };
}

/** Whether a use on this day may have been within the last hour, on a node that has since restarted and forgotten it. */
export function mayHaveForgottenRecentUse(lastUsedOn: string | null, lastStartMs: number, nowMs: number): boolean {
  const recentSinceMs = nowMs - recentUseMs;
  return lastUsedOn !== null && lastUsedOn >= utcDayOf(recentSinceMs) && lastStartMs > recentSinceMs;
}
