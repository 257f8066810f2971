import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { newestClusterVersion } from '../../../apps/server/src/common/release';
import { eventually } from '../../support/common/eventually';
import { freePort } from '../../support/common/free-port';
import type { PostgresPair } from '../../support/postgres/postgres-pair';
import { fastDirectory } from '../../support/postgres/postgres-directory';
import { Reaper } from '../../support/processes/reaper';
import { Administrator, adminEmail, adminPassword } from '../clients/administrator';
import { Links } from '../links/links';
import { hangTimeoutMs } from '../timeout';
import { ClusterNode, type Databases } from './cluster-node';
import { agreedLeader, type ClusterStatus, describeDifference, statusIn } from './cluster-status';

export interface ClusterOptions {
  readonly size: number;
  /** Defaults to `shared`. */
  readonly databases?: Databases;
  /** If set, the nodes are replicas without their own log that share this database (CONSENSUS=database). */
  readonly pair?: PostgresPair;
  /** Variables for every node. Per-node variables override them. */
  readonly variables?: Readonly<Record<string, string>>;
  /** Returns the variables for one node. Called once per node. */
  readonly variablesOf?: (nodeId: string) => Readonly<Record<string, string>>;
  /** Whether each node's API uses TLS, with a certificate from its variables. */
  readonly isSecure?: boolean;
  /** Returns the main.js of a different build for a node. */
  readonly entryOf?: (nodeId: string) => string | undefined;
}

export const clusterSecret = 'a secret of the tests; long enough for all of them';

const defaults = {
  ADMIN_EMAIL: adminEmail,
  ADMIN_PASSWORD: adminPassword,
  ACCESS_TOKEN_TTL: '1d',
  LOG_LEVEL: process.env.TEST_LOG_LEVEL ?? 'warn',
};

/**
 * Secrets for each engine: Raft nodes authenticate each other, and replicas of one database sign tokens with a shared
 * secret.
 */
const raftSecrets = { CLUSTER_SECRET: clusterSecret };
const replicaSecrets = { JWT_SECRETS: `tests:${clusterSecret}` };

/** Real server processes, each with its own data and database, on a network in which every link can be cut. */
export class ClusterOfProcesses {
  readonly admin = new Administrator(
    () => this.running.map(({ url }) => url),
    () => this.options.variables?.['ADMIN_PASSWORD'] ?? adminPassword,
  );
  readonly #nodes = new Map<string, ClusterNode>();
  readonly #initialIds: string[] = [];
  /** The addresses of removed nodes, which the other nodes' settings still refer to. */
  readonly #retired = new Map<string, string>();

  private constructor(
    readonly directory: string,
    readonly links: Links,
    private readonly reaper: Reaper,
    private readonly options: ClusterOptions,
  ) {}

  /** Creates the nodes `node-1` ... `node-<size>` without starting them. */
  static async create(options: ClusterOptions): Promise<ClusterOfProcesses> {
    const directory = mkdtempSync(join(fastDirectory(), 'config-guardian-cluster-'));
    const reaper = new Reaper();
    reaper.removeOnExit(directory);
    const cluster = new ClusterOfProcesses(directory, new Links(directory), reaper, options);
    for (let n = 1; n <= options.size; n += 1) cluster.#initialIds.push((await cluster.add(`node-${n}`)).id);
    return cluster;
  }

  get nodes(): readonly ClusterNode[] {
    return [...this.#nodes.values()];
  }

  /** The shared database, if there is one. */
  get pair(): PostgresPair | undefined {
    return this.options.pair;
  }

  /** The nodes whose process is running and not paused. */
  get running(): readonly ClusterNode[] {
    return this.nodes.filter((node) => node.isRunning && !node.isPaused);
  }

  node(id: string): ClusterNode {
    const node = this.#nodes.get(id);
    if (node === undefined) throw new Error(`${id} does not exist`);
    return node;
  }

  /** Starts all nodes, waits until they are ready, and logs in. */
  async start(): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.start()));
    await this.admin.logIn();
    if (this.options.entryOf || process.env.CLUSTER_SERVER !== undefined) return;
    // A new cluster is at the floor until its last node has announced itself.
    await eventually('the cluster version is raised', async () => {
      return (await this.admin.do('GET', '/v1/cluster'))['clusterVersion'] === newestClusterVersion;
    });
  }

  /** Adds a node with links to all others. It is not started, and does not know its peers. */
  async add(id: string, variables: Readonly<Record<string, string>> = {}): Promise<ClusterNode> {
    const nodeOptions = {
      id,
      directory: this.directory,
      databases: this.options.databases ?? 'shared',
      pair: this.options.pair,
      apiPort: await freePort(),
      raftPort: await freePort(),
      entry: this.options.entryOf?.(id),
      isSecure: this.options.isSecure ?? false,
    };
    const nodeVariables = { ...this.options.variablesOf?.(id), ...variables };
    const node = new ClusterNode(nodeOptions, () => ({ ...this.#variablesOf(id), ...nodeVariables }), this.reaper);
    this.#nodes.set(id, node);
    await this.links.add(id, node.raftAddress);
    return node;
  }

  /** Adds a node that will join through the running ones, and logs its progress. */
  join(id: string): Promise<ClusterNode> {
    const CLUSTER_JOIN = this.running.map(({ raftAddress }) => raftAddress).join();
    return this.add(id, { CLUSTER_JOIN, LOG_LEVEL: 'info' });
  }

  /** Deletes a node that was removed from the cluster, with all its data. */
  async retire(node: ClusterNode): Promise<void> {
    this.#nodes.delete(node.id);
    this.#retired.set(node.id, node.raftAddress);
    await node.dispose();
    await this.links.remove(node.id);
    rmSync(node.dataDir, { recursive: true, force: true, maxRetries: 20, retryDelay: 250 });
  }

  /** Gives a stopped node a new address. The others learn it only from the node itself. */
  async move(id: string): Promise<void> {
    this.node(id).moveTo(await freePort());
    await this.links.add(id, this.node(id).raftAddress);
  }

  /** Returns the node's local view of the cluster, or undefined if it does not respond. */
  async status(node: ClusterNode): Promise<ClusterStatus | undefined> {
    const reply = await this.admin.send(node.url, 'GET', '/v1/cluster?consistency=local', { timeoutMs: 2_000 });
    return reply.type === 'response' && reply.status === 200 ? statusIn(reply) : undefined;
  }

  async statuses(nodes = this.running): Promise<readonly ClusterStatus[]> {
    const statuses = await Promise.all(nodes.map((node) => this.status(node)));
    return statuses.filter((status) => status !== undefined);
  }

  async leaderNow(): Promise<ClusterNode | undefined> {
    // A single node is always the leader.
    if (this.nodes.length === 1) return this.running[0];
    const leader = agreedLeader(await this.statuses());
    return leader === undefined ? undefined : this.#nodes.get(leader);
  }

  leader(timeoutMs = hangTimeoutMs): Promise<ClusterNode> {
    return eventually('there is a leader that a majority follows', () => this.leaderNow(), timeoutMs);
  }

  async followers(): Promise<readonly ClusterNode[]> {
    const leader = await this.leader();
    return this.nodes.filter((node) => node !== leader);
  }

  /** Waits until every node has applied and stored everything, and all have the same state hash. */
  async waitForConvergence(nodes = this.nodes, timeoutMs = hangTimeoutMs): Promise<readonly ClusterStatus[]> {
    await Promise.all(nodes.map((node) => node.untilReady(timeoutMs)));
    if (this.nodes.length === 1) return [];
    return eventually(
      'all nodes have the same state',
      async (seen) => {
        const statuses = await this.statuses(nodes);
        const allResponded = statuses.length === nodes.length;
        const differs = seen(
          allResponded ? describeDifference(statuses) : `${statuses.length} of ${nodes.length} respond`,
        );
        return differs === undefined && statuses;
      },
      timeoutMs,
    );
  }

  /** Waits until these nodes are close enough to the leader to take over from another node immediately. */
  async caughtUp(nodes: readonly ClusterNode[]): Promise<void> {
    const leader = await this.leader();
    await eventually(`${nodes.map(({ id }) => id).join()} have caught up`, async () => {
      const leaderStatus = await this.status(leader);
      const caughtUpNodes = (await this.statuses(nodes)).filter(
        ({ appliedIndex }) => appliedIndex >= (leaderStatus?.commitIndex ?? Infinity) - 100,
      );
      return caughtUpNodes.length === nodes.length;
    });
  }

  /** Heals all links, resumes all paused processes, and starts all stopped ones. */
  async heal(): Promise<void> {
    this.links.healAll();
    for (const node of this.nodes) {
      node.resume();
      node.healDatabase();
    }
    await Promise.all(this.nodes.filter(({ isRunning }) => !isRunning).map((node) => node.spawn()));
  }

  /** Waits for the text to appear in the node's log, which arrives through a pipe with a delay. */
  async waitForLog(node: ClusterNode, text: string | RegExp): Promise<void> {
    await eventually(`${node.id} has logged ${String(text)}`, () =>
      typeof text === 'string' ? node.log.includes(text) : text.test(node.log),
    );
  }

  /** Ends all processes. With `keepLogs`, the logs are kept; mention their directory in the failure message. */
  async close({ keepLogs = false } = {}): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.dispose()));
    await this.links.close();
    if (keepLogs) this.reaper.cancelRemoval(this.directory);
    for (const node of this.nodes)
      rmSync(node.dataDir, { recursive: true, force: true, maxRetries: 20, retryDelay: 250 });
    if (!keepLogs) rmSync(this.directory, { recursive: true, force: true });
    await this.reaper.close();
  }

  #variablesOf(id: string): Readonly<Record<string, string>> {
    if (this.options.pair !== undefined) return { ...defaults, ...replicaSecrets, ...this.options.variables };
    // A single node needs no peers. The initial nodes of a larger cluster know each other.
    const isInitial = this.#initialIds.includes(id);
    const peers = this.#initialIds
      .map((peer) => `${peer}=${this.#nodes.get(peer)?.raftAddress ?? this.#retired.get(peer)}`)
      .join();
    return {
      ...defaults,
      ...raftSecrets,
      ...(isInitial && this.options.size > 1 && { CLUSTER_PEERS: peers }),
      ...this.links.variablesOf(id),
      ...this.options.variables,
    };
  }
}

/** Runs `work` with a running cluster. On failure, the error message includes the end of every node's log. */
export async function withCluster(
  options: ClusterOptions,
  work: (cluster: ClusterOfProcesses) => Promise<void>,
): Promise<void> {
  const cluster = await ClusterOfProcesses.create(options);
  try {
    await cluster.start();
    await work(cluster);
  } catch (error) {
    const logs = cluster.nodes.map((node) => `--- ${node.id}: ${node.logFile}\n${node.logTail}`);
    await cluster.close({ keepLogs: true });
    if (error instanceof Error) error.message += `\n${logs.join('\n')}`;
    throw error;
  }
  await cluster.close();
}
