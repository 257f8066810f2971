import { Injectable, type OnModuleInit } from '@nestjs/common';
import { reject } from '../../common/problems/rejected';
import { Readiness } from '../../common/readiness';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { PeerNetwork } from '../../storage/consensus/peers/peer-network';
import { ApiKeyAuthentication } from '../../access/projects/api-key-authentication';
import type { ApiKeyGrant } from '../../access/projects/api-key-grant';
import { projectLastUsedOn } from '../../access/projects/api-key-use.rules';
import { ApiKeys } from '../../access/projects/api-keys';
import { requireProject } from '../../access/projects/project.rules';
import { ApiKeyUsage } from '../../delivery/read/api-key-usage';
import { WatchStreams } from '../../delivery/read/watch/watch-streams';
import type { AppRestartsDto, ExpectedRestartDto } from './app-restarts.dto';
import { type ListedInstance, mergeConnections, type NodeConnections, toNodeConnections } from './connections.rules';
import { type ConsumerInstances, toOwnerView } from './consumer-instances.rules';
import { findConsumers } from './consumers.rules';
import type { Counters } from './counters.rules';
import { DepartedReplicas } from './departed-replicas';
import {
  fallbackProblemOf,
  handlesSigtermOf,
  identityOf,
  type InstanceIdentity,
  parseName,
  sdkOf,
  takesTurnsOf,
  type ValueFailure,
} from './instance';
import { InstanceRegistry, type InstanceStream } from './instance-registry';
import type { ConnectionsDto, InstanceDto, InstancesDto } from './instances.dto';
import type { ServiceReport } from './loads.rules';
import {
  configKeysOf,
  findStartingNodes,
  type ListRequest,
  mergeProcesses,
  mergeViews,
  type NodeInstances,
  type NodeView,
  type ProjectInstances,
} from './node-instances.rules';
import { PeerFanOut } from './peer-fan-out';
import { type Audience, findReceivers } from './receivers.rules';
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

const toUncountedField = (uncountedApps: readonly string[] = []) => (uncountedApps.length > 0 ? { uncountedApps } : {});

/**
 * Tracks a project's instances across all nodes. Each node records its own in an `InstanceRegistry`, and every read
 * below asks all nodes. A consumer is another project that links this project's shared configs.
 * - `list`: the project's own instances, with the health and the restarts of their apps.
 * - `listWithConsumers`: the same, followed by the instances of the consumers that the caller names.
 * - `listForApi`: the response of `GET .../instances`. It finds the consumers itself.
 * - `survey`: only the instances, and whether the list is complete.
 * - `findApiKeyClients`: the connected processes, and the uses of the project's API keys.
 * - `findAudience`: the configs that each running process gets.
 * - `summarize`: counts instead of lists, for many projects.
 *
 * Change health and restart turns depend on this service, so it cannot inject them. They call the `provide` methods
 * during startup instead. Until then, the lists that they supply are empty.
 */
@Injectable()
export class InstancesService implements OnModuleInit {
  readonly #registry = new InstanceRegistry();
  readonly #peers: PeerFanOut;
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
    stoppedNodes: StoppedNodes,
    departedReplicas: DepartedReplicas,
  ) {
    this.#peers = new PeerFanOut(consensus, network, stoppedNodes, departedReplicas);
  }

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
      if (identity && !this.#registry.recordInvalidKey(identity)) void this.#peers.broadcast(refusalMethod, identity);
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
    const { responses } = await this.#peers.broadcast<{ readonly isKnown: boolean }>(reportMethod, report);
    if (report.isLeaving || responses.some(([, response]) => response.isKnown)) return;
    // No node has responded that it has the instance's stream, so this node lists the instance as polling.
    if (!this.#registry.report(grant, report, sdk))
      reject('overloaded', { detail: 'This project has too many instances.', retryAfterSeconds: 10 });
  }

  /** Calls the listener for each report, at least on the node with the stream. A goodbye reaches every node. */
  onReport(listener: (report: AppliedReport) => void): void {
    this.#reportListeners.push(listener);
  }

  /** Change health supplies the apps that are failing now. */
  provideFailingApps(failingAppsOf: (projectId: string) => readonly string[]): void {
    this.#failingAppsOf = failingAppsOf;
  }

  /** Change health supplies the apps that have just done good work, and show no sign of a failure. */
  provideWorkingApps(fetchWorkingApps: FetchAppNames): void {
    this.#fetchWorkingApps = fetchWorkingApps;
  }

  /** Change health supplies the apps for which no request or job has been counted, so that failures go unnoticed. */
  provideUncountedApps(fetchUncountedApps: FetchAppNames): void {
    this.#fetchUncountedApps = fetchUncountedApps;
  }

  /** The restart turns supply the apps that are restarting, or whose restarts have stopped. */
  provideRestarts(describeRestarts: DescribeRestarts): void {
    this.#describeRestarts = describeRestarts;
  }

  /** The restart turns supply the apps that would restart if the requested configs changed. */
  provideExpectedRestarts(describe: DescribeExpectedRestarts): void {
    this.#describeExpectedRestarts = describe;
  }

  isRegistered(projectId: string, identity: InstanceIdentity, stream: InstanceStream): boolean {
    return this.#registry.hasStream(projectId, identity, stream);
  }

  hasNeverWorked(projectId: string, identity: InstanceIdentity): boolean {
    return this.#registry.hasNeverWorked(projectId, identity);
  }

  /** Lists the project's own instances. `key` omits those that are known not to watch that config. */
  list(projectId: string, key?: string): Promise<InstancesDto> {
    return this.listWithConsumers({ projectId, key });
  }

  /** Like `list`, without the summaries. It is incomplete while a node is unreachable or has just started. */
  async survey(projectId: string): Promise<{ readonly items: readonly InstanceDto[]; readonly isComplete: boolean }> {
    const { views, unreachable } = await this.#collect({ projectId });
    const isComplete = unreachable.length === 0 && findStartingNodes(views).length === 0;
    return { items: mergeViews(projectId, views).items, isComplete };
  }

  /** Lists the instances of the project, followed by those of the request's consumers. */
  async listWithConsumers(request: ListRequest): Promise<InstancesDto> {
    const { projectId, consumers = [] } = request;
    const requestedKeys = configKeysOf(request);
    const [{ views, unreachable }, working, uncounted] = await Promise.all([
      this.#collect(request),
      this.#fetchWorkingApps([projectId, ...consumers.map((consumer) => consumer.projectId)]),
      this.#fetchUncountedApps([projectId]),
    ]);
    const describeProject = (
      id: string,
      nodeViews: readonly NodeView[],
      configKeys?: readonly string[],
    ): ConsumerInstances => {
      const { items, pendingRestarts } = mergeViews(id, nodeViews);
      const restarts = this.#describeRestarts(id, items, configKeys);
      const expectedRestarts = requestedKeys ? this.#describeExpectedRestarts(id, items) : [];
      return { items, pendingRestarts, restarts, expectedRestarts, workingApps: working[id] ?? [] };
    };
    const consumerLists = consumers.map((consumer, position) => {
      const consumerViews = views.map(([node, view]): NodeView => [
        node,
        view.consumers?.[position] ?? { seen: [], limitedWatchers: [] },
      ]);
      const linkedKeys = consumer.keys;
      return toOwnerView(consumer, describeProject(consumer.projectId, consumerViews, linkedKeys));
    });
    const lists = [describeProject(projectId, views, requestedKeys), ...consumerLists];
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
   * Without a key, the consumers' instances are listed only on request, because clients assume that the plain list
   * has only the users of the project's API keys. The consumers' pending restarts are always reported.
   */
  async listForApi(projectId: string, key: string | undefined, withConsumerItems: boolean): Promise<InstancesDto> {
    const keys = configKeysOf({ key });
    const consumers = findConsumers(this.consensus.state, projectId, keys);
    const list = await this.listWithConsumers({ projectId, key, consumers });
    if (keys || withConsumerItems) return list;
    return { ...list, items: list.items.filter(({ consumer }) => consumer === undefined) };
  }

  async findApiKeyClients(projectId: string) {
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

  /** Returns the views of this node and of the other nodes that have responded. */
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

  #listLocal(request: ListRequest): NodeInstances {
    const { projectId, consumers = [] } = request;
    const apiKeyUses = this.usage.list(projectId).flatMap(({ apiKeyHash, usedAtMs }) => {
      const grant = this.apiKeys.grantOfHash(apiKeyHash);
      return grant ? { name: grant.name, hash: apiKeyHash, usedAtMs } : [];
    });
    return {
      ...this.#listIn(projectId, configKeysOf(request)),
      isFilling: this.#registry.isStarting,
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
    const { projectId, isLeaving } = report;
    const isKnown = this.#registry.acknowledge(projectId, report);
    if (isLeaving) this.#registry.leave(projectId, report);
    return isKnown;
  }

  /** Sends any request to all other nodes, for the features that survey instances. See `PeerFanOut.request`. */
  requestFromPeers<PeerResponse>(method: string, body: object) {
    return this.#peers.request<PeerResponse>(method, body);
  }
}
