// Summarizes which instances are connected to a project, and when its API keys were last used. Each node knows only its
// own clients, so these functions combine the views of all nodes.
// Times are in milliseconds since the epoch.
import type { SeenInstance } from './instance';

/** One node's view of a project's clients. Sent between nodes. */
export interface NodeConnections {
  /** One entry for each process. `client` is an ID that distinguishes the processes of one instance. */
  readonly instances: readonly (readonly [app: string, instance: string, client: string])[];
  /** When the node last saw an API key of the project, or 0 if it has seen none. */
  readonly apiKeyUsedAtMs: number;
}

/** When one node last saw a valid API key. Sent between nodes. */
export interface ApiKeyUse {
  readonly name: string;
  readonly usedAtMs: number;
}

const maxListedApps = 10;
const recentUseMs = 60 * 60_000;

/**
 * Only instances that stream or poll count as connected. The others receive no updates: they have disconnected without
 * a goodbye, or their API key was rotated.
 */
export const toNodeConnections = (seen: readonly SeenInstance[], apiKeyUsedAtMs: number): NodeConnections => ({
  instances: seen
    .filter(({ presence }) => presence === 'streaming' || presence === 'polling')
    .map(({ app, instance, client }) => [app, instance, client]),
  apiKeyUsedAtMs,
});

/**
 * Combines the views of all nodes. Behind a load balancer, several nodes may know the same process. `instanceCount`
 * counts each process once, even if several share an instance name.
 */
export function mergeConnections(views: readonly NodeConnections[]) {
  const instances = views.flatMap((view) => view.instances);
  const apps = [...new Set(instances.map(([app]) => app))].sort();
  const usedAtMs = Math.max(0, ...views.map((view) => view.apiKeyUsedAtMs));
  return {
    instanceCount: new Set(instances.map((identity) => JSON.stringify(identity))).size,
    appCount: apps.length,
    apps: apps.slice(0, maxListedApps),
    apiKeyUsedAt: usedAtMs === 0 ? null : new Date(usedAtMs).toISOString(),
  };
}

/** Combines what all nodes know about the API key with this name. */
export function lastUseOf(name: string, uses: readonly ApiKeyUse[], nowMs: number) {
  const times = uses.filter((use) => use.name === name).map(({ usedAtMs }) => usedAtMs);
  if (times.length === 0) return { lastUsedAt: null, recentlyUsed: false };
  const latestMs = Math.max(...times);
  return { lastUsedAt: new Date(latestMs).toISOString(), recentlyUsed: nowMs - latestMs < recentUseMs };
}
