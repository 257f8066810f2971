import { memberId } from '@config-guardian/raft-node';
import { Injectable, type OnModuleInit } from '@nestjs/common';
import { reject } from '../../common/problems/rejected';
import { Readiness } from '../../common/readiness';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { PeerNetwork } from '../../storage/consensus/peers/peer-network';
import { ApiKeyAuthentication } from '../../access/projects/api-key-authentication';
import { type ApiKeyGrant, defaultKeyName } from '../../access/projects/api-key-grant';
import { projectLastUsedOn } from '../../access/projects/api-key-use.rules';
import { ApiKeys } from '../../access/projects/api-keys';
import { requireProject } from '../../access/projects/project.rules';
import { ApiKeyUsage } from '../../delivery/read/api-key-usage';
import { WatchStreams } from '../../delivery/read/watch/watch-streams';
import type { AppRestartsDto, ExpectedRestartDto } from './app-restarts.dto';
import {
  type ApiKeyUse,
  type ListedInstance,
  mergeConnections,
  type NodeConnections,
  toNodeConnections,
} from './connections.rules';
import { type ConsumerInstances, toOwnerView } from './consumer-instances.rules';
import { type Consumer, findConsumers } from './consumers.rules';
import type { Counters } from './counters.rules';
import { DepartedReplicas } from './departed-replicas';
import {
  fallbackProblemOf,
  handlesSigtermOf,
  identityKeyOf,
  identityOf,
  type InstanceIdentity,
  parseName,
  sdkOf,
  type SeenInstance,
  takesTurnsOf,
  type ValueFailure,
} from './instance';
import { InstanceRegistry, type InstanceStream, type LimitedWatchers } from './instance-registry';
import type { ConnectionsDto, InstanceDto, InstancesDto } from './instances.dto';
import type { ServiceReport } from './loads.rules';
import { type InstanceAtNode, mergeInstances } from './merge-instances.rules';
import { findPendingRestarts, type PendingRestarts } from './pending-restarts.rules';
import { type Audience, findReceivers, indexWatchedConfigs } from './receivers.rules';
import { StoppedNodes } from './stopped-nodes';

/** An instance's report of the index that it has applied. */
export interface AppliedReport extends InstanceIdentity {
  readonly projectId: string;
  readonly index: number;
  readonly isLeaving: boolean;
  readonly problem?: string;
  readonly failures?: readonly ValueFailure[];
  readonly unreadKeys?: readonly string[];
  readonly unready?: true;
  readonly uptimeMs?: number | undefined;
  readonly baseline?: Counters;
  readonly hasUnusableMetrics?: boolean;
  readonly service?: ServiceReport | undefined;
  /** Set if the instance's API key is limited to some configs. */
  readonly patterns?: readonly string[] | undefined;
}

/** One node's view of a project's instances. Sent between nodes. */
interface NodeInstances {
  /** The instances that the node knows of. */
  readonly seen: readonly SeenInstance[];
  /** True shortly after the node started, while instances may still be reconnecting. */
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

type ProjectInstances = Pick<NodeInstances, 'seen' | 'limitedWatchers'>;
type NodeView = readonly [nodeId: string, instances: ProjectInstances];

interface ListRequest {
  readonly projectId: string;
  readonly key?: string | undefined;
  /** Like `key`, for several configs. */
  readonly keys?: readonly string[] | undefined;
  readonly consumers?: readonly Consumer[];
}

interface SummaryRequest {
  readonly projectIds: readonly string[];
}

type FetchAppNames = (projectIds: readonly string[]) => Promise<Readonly<Partial<Record<string, readonly string[]>>>>;

/** Without `keys`, it describes the restarts for all configs. */
type DescribeRestarts = (
  projectId: string,
  instances: readonly ListedInstance[],
  keys?: readonly string[],
) => readonly AppRestartsDto[];

type DescribeExpectedRestarts = (projectId: string, instances: readonly InstanceDto[]) => readonly ExpectedRestartDto[];

type ConnectionsByProject = Readonly<Record<string, NodeConnections>>;

// Peer protocol methods. A "refusal" reports that an instance sent an invalid API key.
const [listMethod, reportMethod, refusalMethod] = ['instances/list', 'instances/report', 'instances/refusal'];
const summaryMethod = 'instances/summary';
const peerTimeoutMs = 2_000;

const toUncountedField = (uncountedApps: readonly string[] = []) => (uncountedApps.length > 0 ? { uncountedApps } : {});

/** Tracks a project's instances across all nodes. */
@Injectable()
export class InstancesService implements OnModuleInit {
  readonly #registry = new InstanceRegistry();
  readonly #reportListeners: ((report: AppliedReport) => void)[] = [];
  #servingSince: number | undefined;
  #fetchWorkingApps: FetchAppNames = () => Promise.resolve({});
  #fetchUncountedApps: FetchAppNames = () => Promise.resolve({});
  #describeRestarts: DescribeRestarts = () => [];
  #describeExpectedRestarts: DescribeExpectedRestarts = () => [];
  #failingAppsOf: (projectId: string) => readonly string[] = () => [];

  constructor(
    private readonly consensus: ConsensusService,
    private readonly network: PeerNetwork,
    private readonly streams: WatchStreams,
    private readonly readiness: Readiness,
    private readonly authentication: ApiKeyAuthentication,
    private readonly apiKeys: ApiKeys,
    private readonly usage: ApiKeyUsage,
    private readonly stoppedNodes: StoppedNodes,
    private readonly departedReplicas: DepartedReplicas,
  ) {}

  onModuleInit(): void {
    this.readiness.onChange(() => {
      if (this.readiness.reason !== null) return;
      this.#registry.open();
      this.#servingSince ??= this.consensus.now;
    });
    this.streams.onOpened((stream, { headers }, credential) => {
      const grant = 'apiKeyHash' in credential ? credential : undefined;
      const identity = identityOf(headers);
      if (!identity) return undefined;
      const traits = {
        pool: parseName(headers['x-config-pool']),
        takesTurns: takesTurnsOf(headers),
        handlesSigterm: handlesSigtermOf(headers),
        fallbackProblem: fallbackProblemOf(headers),
      };
      return this.#registry.registerStream(credential.projectId, identity, sdkOf(headers), stream, grant, traits);
    });
    this.streams.onOpened((_stream, _request, credential) =>
      'apiKeyHash' in credential ? this.usage.recordStream(credential) : undefined,
    );
    this.authentication.onInvalidKey(({ headers }) => {
      const identity = identityOf(headers);
      if (identity && !this.#registry.recordInvalidKey(identity)) void this.#broadcast(refusalMethod, identity);
    });
    this.network.on(refusalMethod, (body) => ({ isKnown: this.#registry.recordInvalidKey(body as InstanceIdentity) }));
    this.network.on(listMethod, (body) => this.#listLocal(body as ListRequest));
    this.network.on(summaryMethod, (body) => this.#summarizeLocal(body as SummaryRequest));
    this.network.on(reportMethod, (body) => ({ isKnown: this.#record(body as AppliedReport) }));
  }

  /**
   * Records a report. Behind a load balancer the instance's stream may be on another node, so the report is forwarded
   * if necessary.
   */
  async report(report: AppliedReport, sdk: string, grant: ApiKeyGrant): Promise<void> {
    const isKnown = this.#record(report);
    if (isKnown && !report.isLeaving) return;
    const { responses } = await this.#broadcast<{ readonly isKnown: boolean }>(reportMethod, report);
    if (report.isLeaving || responses.some(([, response]) => response.isKnown)) return;
    if (!this.#registry.report(grant, report, sdk, report.index, report))
      reject('overloaded', { detail: 'This project has too many instances.', retryAfterSeconds: 10 });
  }

  /** Calls the listener for each report, at least on the node with the stream. A goodbye reaches every node. */
  onReport(listener: (report: AppliedReport) => void): void {
    this.#reportListeners.push(listener);
  }

  /** Lets the feature that judges apps, which depends on this one, supply `failingApps`. */
  provideFailingApps(failingAppsOf: (projectId: string) => readonly string[]): void {
    this.#failingAppsOf = failingAppsOf;
  }

  provideWorkingApps(fetchWorkingApps: FetchAppNames): void {
    this.#fetchWorkingApps = fetchWorkingApps;
  }

  provideUncountedApps(fetchUncountedApps: FetchAppNames): void {
    this.#fetchUncountedApps = fetchUncountedApps;
  }

  provideRestarts(describeRestarts: DescribeRestarts): void {
    this.#describeRestarts = describeRestarts;
  }

  provideExpectedRestarts(describe: DescribeExpectedRestarts): void {
    this.#describeExpectedRestarts = describe;
  }

  isRegistered(projectId: string, identity: InstanceIdentity, stream: InstanceStream): boolean {
    return this.#registry.hasStream(projectId, identity, stream);
  }

  hasNeverWorked(projectId: string, identity: InstanceIdentity): boolean {
    return this.#registry.hasNeverWorked(projectId, identity);
  }

  /** Lists the project's own instances. */
  list(projectId: string, key?: string): Promise<InstancesDto> {
    return this.listAcross({ projectId, key });
  }

  /** Like `list`, without the summaries. It is incomplete while a node is unreachable or has just started. */
  async survey(projectId: string): Promise<{ readonly items: readonly InstanceDto[]; readonly isComplete: boolean }> {
    const { views, unreachable } = await this.#collect({ projectId });
    const isComplete = unreachable.length === 0 && findStartingNodes(views).length === 0;
    return { items: mergeViews(projectId, views).items, isComplete };
  }

  /** Lists the instances of the project, followed by those of the request's consumers. */
  async listAcross(request: ListRequest): Promise<InstancesDto> {
    const { projectId, key, keys = key === undefined ? undefined : [key], consumers = [] } = request;
    const [{ views, unreachable }, working, uncounted] = await Promise.all([
      this.#collect(request),
      this.#fetchWorkingApps([projectId, ...consumers.map((consumer) => consumer.projectId)]),
      this.#fetchUncountedApps([projectId]),
    ]);
    const describe = (id: string, ownViews: readonly NodeView[], ownKeys?: readonly string[]): ConsumerInstances => {
      const { items, pendingRestarts } = mergeViews(id, ownViews);
      const restarts = this.#describeRestarts(id, items, ownKeys);
      const expectedRestarts = keys ? this.#describeExpectedRestarts(id, items) : [];
      return { items, pendingRestarts, restarts, expectedRestarts, workingApps: working[id] ?? [] };
    };
    const consumerLists = consumers.map((consumer, position) => {
      const ownViews = views.map(([node, view]): NodeView => [
        node,
        view.consumers?.[position] ?? { seen: [], limitedWatchers: [] },
      ]);
      return toOwnerView(consumer, describe(consumer.projectId, ownViews, consumer.keys));
    });
    const lists = [describe(projectId, views, keys), ...consumerLists];
    const expectedRestarts = lists.flatMap((list) => list.expectedRestarts);
    return {
      items: lists.flatMap(({ items }) => items),
      index: this.consensus.appliedIndex,
      unreachableNodes: unreachable,
      startingNodes: findStartingNodes(views),
      failingApps: this.#failingAppsOf(projectId),
      pendingRestarts: lists.flatMap(({ pendingRestarts }) => pendingRestarts),
      restarts: lists.flatMap(({ restarts }) => restarts),
      ...(expectedRestarts.length > 0 && { expectedRestarts }),
      workingApps: lists.flatMap(({ workingApps }) => workingApps),
      ...toUncountedField(uncounted[projectId]),
    };
  }

  /**
   * Without a key, the consumers' instances are listed only on request, because clients take the plain list for the
   * users of the project's API keys. Their pending restarts are always reported.
   */
  async listWithConsumers(projectId: string, key: string | undefined, withAllItems: boolean): Promise<InstancesDto> {
    const keys = key === undefined ? undefined : [key];
    const consumers = findConsumers(this.consensus.state, projectId, keys);
    const list = await this.listAcross({ projectId, key, consumers });
    if (keys || withAllItems) return list;
    return { ...list, items: list.items.filter(({ consumer }) => consumer === undefined) };
  }

  async listWithKeyUses(projectId: string) {
    const { views, unreachable } = await this.#collect({ projectId });
    return {
      connected: mergeProcesses(views).filter(({ presence }) => presence === 'streaming' || presence === 'polling'),
      unreachableNodes: unreachable,
      startingNodes: findStartingNodes(views),
      apiKeyUses: views.flatMap(([, view]) => view.apiKeyUses),
      apiKeyUsesSinceMs: Math.max(...views.map(([, view]) => view.apiKeyUsesSinceMs ?? 0)),
    };
  }

  /** Lists the running processes of the project, with the configs that each of them gets. */
  async findAudience(projectId: string): Promise<Audience> {
    const { views, unreachable } = await this.#collect({ projectId });
    const limitedWatchers = views.flatMap(([, view]) => view.limitedWatchers);
    // A node that has just started waits for instances to reconnect, but a project created since then has none.
    const createdAt = Date.parse(requireProject(this.consensus.state, projectId).createdAt);
    const startedLater = views.filter(([, { servingSince = Infinity }]) => createdAt < servingSince);
    return {
      receivers: findReceivers(mergeProcesses(views), limitedWatchers),
      unknownNodes: [...unreachable, ...findStartingNodes(startedLater)],
    };
  }

  async #collect(request: ListRequest) {
    const { responses, unreachable } = await this.requestFromPeers<NodeInstances>(listMethod, request);
    return { views: [[this.network.identity.nodeId, this.#listLocal(request)] as const, ...responses], unreachable };
  }

  /** Counts the clients of many projects, with one request to each node. */
  async summarize(projectIds: readonly string[]) {
    const [{ responses, unreachable }, working, uncounted] = await Promise.all([
      this.requestFromPeers<ConnectionsByProject>(summaryMethod, { projectIds }),
      this.#fetchWorkingApps(projectIds),
      this.#fetchUncountedApps(projectIds),
    ]);
    const views = [this.#summarizeLocal({ projectIds }), ...responses.map(([, view]) => view)];
    const findWaiting = (projectId: string): readonly ListedInstance[] =>
      views.flatMap((view) => view[projectId]?.waiting ?? []);
    return {
      connectionsOf: (projectId: string): ConnectionsDto => ({
        ...mergeConnections(views.flatMap((view) => view[projectId] ?? [])),
        ...this.#describeStoredKeyUse(projectId),
        failingApps: this.#failingAppsOf(projectId),
        workingApps: working[projectId] ?? [],
        ...toUncountedField(uncounted[projectId]),
        restarts: this.#describeRestarts(projectId, findWaiting(projectId)).map(({ app, state, blockers }) => ({
          app,
          state,
          ...(blockers && { blockers }),
        })),
      }),
      unreachableNodes: unreachable,
    };
  }

  #describeStoredKeyUse(projectId: string): Pick<ConnectionsDto, 'apiKeyUsedOn'> {
    const apiKeyUsedOn = projectLastUsedOn(this.consensus.state, projectId);
    return apiKeyUsedOn === undefined ? {} : { apiKeyUsedOn };
  }

  #summarizeLocal({ projectIds }: SummaryRequest): ConnectionsByProject {
    return Object.fromEntries(
      projectIds.map((id) => [id, toNodeConnections(this.#registry.list(id), this.usage.lastUsedAtMs(id))]),
    );
  }

  #listLocal({ projectId, key, keys, consumers = [] }: ListRequest): NodeInstances {
    const apiKeyUses = this.usage.list(projectId).flatMap(({ apiKeyHash, usedAtMs }) => {
      const grant = this.apiKeys.grantOfHash(apiKeyHash);
      return grant ? { name: grant.name, hash: apiKeyHash, usedAtMs } : [];
    });
    return {
      ...this.#listIn(projectId, key === undefined ? keys : [key]),
      isFilling: this.#registry.isWarmingUp,
      servingSince: this.#servingSince,
      apiKeyUses,
      apiKeyUsesSinceMs: this.usage.startedAtMs,
      consumers: consumers.map((consumer) => this.#listIn(consumer.projectId, consumer.keys)),
    };
  }

  #listIn(projectId: string, keys: readonly string[] | undefined): ProjectInstances {
    return {
      seen: this.#registry.list(projectId, keys),
      limitedWatchers: this.#registry.listLimitedWatchers(projectId),
    };
  }

  /** Returns true if the instance's stream is on this node. */
  #record(report: AppliedReport): boolean {
    for (const listener of this.#reportListeners) listener(report);
    const { projectId, index, isLeaving } = report;
    const isKnown = this.#registry.acknowledge(projectId, report, index, report);
    if (isLeaving) this.#registry.leave(projectId, report);
    return isKnown;
  }

  /** Sends the request to all other nodes. `unreachable` names those that did not respond and may have instances. */
  async requestFromPeers<PeerResponse>(method: string, body: object) {
    const departed = this.departedReplicas.missingFrom(this.consensus.status().members);
    const { responses, unreachable } = await this.#broadcast<PeerResponse>(method, body);
    const reachable = responses.map(([nodeId]) => nodeId);
    return {
      responses,
      unreachable: [...(await this.stoppedNodes.omitFrom(unreachable, reachable)), ...departed].sort(),
    };
  }

  /** Sends the request to all other nodes. Returns their responses by node ID, and the IDs of the nodes that failed. */
  async #broadcast<PeerResponse>(
    method: string,
    body: object,
  ): Promise<{ readonly responses: readonly (readonly [string, PeerResponse])[]; readonly unreachable: string[] }> {
    const { nodeId, incarnation } = this.network.identity;
    const peers = this.consensus.status().members.filter(({ member }) => member !== memberId(nodeId, incarnation));
    const responses: [string, PeerResponse][] = [];
    const unreachable: string[] = [];
    await Promise.all(
      peers.map(async ({ nodeId: peerId }) => {
        try {
          responses.push([peerId, await this.network.request<PeerResponse>(peerId, method, body, peerTimeoutMs)]);
        } catch {
          unreachable.push(peerId);
        }
      }),
    );
    return { responses, unreachable: unreachable.sort() };
  }
}

const findStartingNodes = (views: readonly (readonly [string, NodeInstances])[]): string[] =>
  views.flatMap(([node, { isFilling }]) => (isFilling ? [node] : [])).sort();

const mergeProcesses = (views: readonly NodeView[]): readonly InstanceAtNode[] =>
  mergeInstances(views.flatMap(([node, { seen }]) => seen.map((instance) => ({ ...instance, node }))));

function mergeViews(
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
