// Each node knows only the instances that connect or report to it. This file defines a node's view of them, and merges
// the views of all nodes.
import { defaultKeyName } from '../../access/projects/api-key-grant';
import type { ApiKeyUse } from './connections.rules';
import type { ConsumerInstances } from './consumer-instances.rules';
import type { Consumer } from './consumers.rules';
import { identityKeyOf, type SeenInstance } from './instance';
import type { LimitedWatchers } from './instance-registry';
import { type InstanceAtNode, mergeInstances } from './merge-instances.rules';
import { findPendingRestarts, type PendingRestarts } from './pending-restarts.rules';
import { indexWatchedConfigs } from './receivers.rules';

/** One node's view of a project's instances. Sent between nodes. */
export interface NodeInstances {
  /** The instances that the node knows of. */
  readonly seen: readonly SeenInstance[];
  /** The node's `InstanceRegistry.isStarting`. The field keeps this name because it is part of the peer protocol. */
  readonly isFilling: boolean;
  /** When the node first became ready, in log time. Absent at nodes of release 0.9.0. */
  readonly servingSince?: number | undefined;
  readonly apiKeyUses: readonly ApiKeyUse[];
  /** When the node started, and forgot earlier uses. Absent at nodes of release 0.9.0. */
  readonly apiKeyUsesSinceMs?: number;
  readonly limitedWatchers: readonly LimitedWatchers[];
  /** In the order of the request's consumers. */
  readonly consumers?: readonly ProjectInstances[];
}

export type ProjectInstances = Pick<NodeInstances, 'seen' | 'limitedWatchers'>;
export type NodeView = readonly [nodeId: string, instances: ProjectInstances];

/** Asks a node for its `NodeInstances`. Sent between nodes. */
export interface ListRequest {
  readonly projectId: string;
  /** Limits the list to the instances that may watch this config. A request has at most one of `key` and `keys`. */
  readonly key?: string | undefined;
  /** Like `key`, for several configs. */
  readonly keys?: readonly string[] | undefined;
  /** Also lists the instances of these projects, each limited to the configs that it links. */
  readonly consumers?: readonly Consumer[];
}

/** Returns the configs to which a request is limited, or undefined for the whole project. */
export const configKeysOf = ({ key, keys }: Pick<ListRequest, 'key' | 'keys'>): readonly string[] | undefined =>
  key === undefined ? keys : [key];

/** Returns the nodes that have just started, and to which instances may still be reconnecting. */
export const findStartingNodes = (views: readonly (readonly [string, NodeInstances])[]): string[] =>
  views.flatMap(([node, { isFilling }]) => (isFilling ? [node] : [])).sort();

export const mergeProcesses = (views: readonly NodeView[]): readonly InstanceAtNode[] =>
  mergeInstances(views.flatMap(([node, { seen }]) => seen.map((instance) => ({ ...instance, node }))));

/** Merges the nodes' views into the API's list, without the processes that watch none of the requested configs. */
export function mergeViews(
  projectId: string,
  views: readonly NodeView[],
): Pick<ConsumerInstances, 'items' | 'pendingRestarts'> {
  const processes = mergeProcesses(views).filter(({ ignoresKey }) => !ignoresKey);
  const limitedWatchers = views.flatMap(([, view]) => view.limitedWatchers);
  const { restarts, pendingKeysIn } = findRestartsAmong(processes, limitedWatchers);
  const items = processes.map(
    ({
      app,
      instance,
      sdk,
      apiKeyName,
      node,
      connectedSince,
      appliedIndex,
      presence,
      problem,
      failures,
      fallbackProblem,
      takesTurns,
      unready,
      handlesSigterm,
    }) => ({
      projectId,
      app,
      instance,
      sdk,
      apiKeyName: apiKeyName ?? defaultKeyName,
      node,
      connectedSince,
      appliedIndex,
      lost: presence === 'lost',
      ...(presence === 'refused' && { refused: true }),
      ...(problem !== undefined && { problem }),
      ...(failures && { failures }),
      ...(fallbackProblem && { fallbackProblem }),
      ...(takesTurns && { takesTurns }),
      ...(unready && { unready }),
      ...(handlesSigterm && { handlesSigterm }),
      unreadKeys: pendingKeysIn({ app, instance }),
    }),
  );
  return { items, pendingRestarts: restarts };
}

function findRestartsAmong(processes: readonly SeenInstance[], limited: readonly LimitedWatchers[]): PendingRestarts {
  const watchedBy = indexWatchedConfigs(limited);
  return findPendingRestarts(
    processes.map((seen) => ({
      ...seen,
      doesWork: seen.hasWork ?? false,
      isService: !seen.isShortLived,
      watched: watchedBy.get(identityKeyOf(seen)),
    })),
  );
}
