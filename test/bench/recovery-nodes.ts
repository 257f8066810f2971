import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { NodeProcess } from '../support/node/node-process';
import { type CommandExit, OperatorCommand } from '../support/node/operator-command';
import { createRaftMember, peersOf, prepareNode, type RaftMember, raftVariablesOf, type Variables } from './bench-node';
import { password } from './http-target';

const timeoutMs = 300_000;

/**
 * Returns the seconds until `isDone` returns true; a rejection counts as false. Polls more often than `eventually`,
 * because the result is a measurement.
 */
export async function secondsUntil(description: string, isDone: () => Promise<boolean>): Promise<number> {
  const startedAt = performance.now();
  for (const deadline = startedAt + timeoutMs; performance.now() < deadline; await wait(10))
    if (await isDone().catch(() => false)) return (performance.now() - startedAt) / 1000;
  throw new Error(`timed out after ${timeoutMs} ms waiting until ${description}`);
}

/** A node with an embedded PostgreSQL, whose data can be destroyed piece by piece. */
export class RecoveryNode {
  private constructor(
    readonly id: string,
    readonly raft: string,
    readonly dataDir: string,
    readonly process: NodeProcess,
    readonly variables: Variables,
  ) {}

  static async create(directory: string, member: RaftMember, peers: Variables): Promise<RecoveryNode> {
    const { id, raft } = member;
    // The benchmark reads the log to learn how a node has caught up.
    const overrides = { ...raftVariablesOf(member), ...peers, LOG_LEVEL: 'info' };
    const { url, dataDir, variables } = await prepareNode(directory, id, overrides);
    return new RecoveryNode(id, raft, dataDir, new NodeProcess(url, variables), variables);
  }

  get url(): string {
    return this.process.url;
  }

  /** Deletes part of the node's data directory. The node must be stopped. */
  deleteData(part: 'log' | 'postgres' | '.'): void {
    rmSync(join(this.dataDir, part), { recursive: true, force: true, maxRetries: 20, retryDelay: 100 });
  }

  /** Starts the node and returns the seconds until it is ready. */
  async secondsToStart(): Promise<number> {
    const startedAt = performance.now();
    await this.process.start();
    return (performance.now() - startedAt) / 1000;
  }

  /** Runs an operator command with the node's environment variables. */
  async command(entry: 'recover' | 'restore', ...args: readonly string[]): Promise<CommandExit & { seconds: number }> {
    const startedAt = performance.now();
    const result = await new OperatorCommand(entry, args, { ...this.variables, LOG_LEVEL: 'warn' }).ended;
    if (result.code !== 0) throw new Error(`${entry} exited with code ${result.code}:\n${result.output}`);
    return { ...result, seconds: (performance.now() - startedAt) / 1000 };
  }
}

/** The nodes of one cluster, excluding those that were lost. */
export class RecoveryCluster {
  nodes: RecoveryNode[] = [];
  #authorization = '';

  constructor(private readonly directory: string) {}

  async form(...ids: readonly string[]): Promise<void> {
    const members = await Promise.all(ids.map(createRaftMember));
    this.nodes = await Promise.all(
      members.map((member) => RecoveryNode.create(this.directory, member, peersOf(members))),
    );
    await Promise.all(this.nodes.map(({ process }) => process.start()));
    await this.logIn();
  }

  /** Adds a node that joins the others when started, or forms its own cluster if there are none. */
  async join(id: string, directory = this.directory): Promise<RecoveryNode> {
    const others = { CLUSTER_JOIN: this.nodes.map(({ raft }) => raft).join() };
    const node = await RecoveryNode.create(directory, await createRaftMember(id), others);
    this.nodes.push(node);
    return node;
  }

  async logIn(): Promise<void> {
    const { accessToken } = await this.request<{ accessToken: string }>('POST', '/v1/auth/login', {
      email: 'admin@example.com',
      password,
    });
    this.#authorization = `Bearer ${accessToken}`;
  }

  async request<Body>(method: string, path: string, body?: unknown, url = this.nodes[0]!.url): Promise<Body> {
    const response = await fetch(`${url}${path}`, {
      method,
      headers: {
        authorization: this.#authorization,
        ...(body !== undefined && { 'content-type': 'application/json' }),
      },
      ...(body !== undefined && { body: JSON.stringify(body) }),
      signal: AbortSignal.timeout(30_000),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`);
    return JSON.parse(text) as Body;
  }

  async restoreByApi(file: Buffer, { url }: RecoveryNode): Promise<void> {
    const headers = { authorization: this.#authorization, 'content-type': 'application/gzip' };
    const response = await fetch(`${url}/v1/cluster/restore`, { method: 'POST', headers, body: new Uint8Array(file) });
    if (!response.ok) throw new Error(`restore: ${response.status} ${await response.text()}`);
  }

  async leader(): Promise<RecoveryNode> {
    const { leaderId } = await this.request<{ leaderId: string }>('GET', '/v1/cluster');
    return this.nodes.find(({ id }) => id === leaderId)!;
  }

  exclude(...lost: readonly RecoveryNode[]): void {
    this.nodes = this.nodes.filter((node) => !lost.includes(node));
  }

  /** Returns the seconds until the node has caught up with the others and flushed to its database. */
  secondsUntilCaughtUp(node: RecoveryNode): Promise<number> {
    interface ClusterStatus {
      readonly commitIndex: number;
      readonly flushedIndex: number;
      readonly members: readonly { readonly id: string; readonly role: string }[];
    }
    return secondsUntil(`${node.id} has caught up`, async () => {
      const fetchStatus = ({ url }: RecoveryNode) =>
        this.request<ClusterStatus>('GET', '/v1/cluster?consistency=local', undefined, url);
      const [nodeStatus, other] = [
        await fetchStatus(node),
        await fetchStatus(this.nodes.find((candidate) => candidate !== node) ?? node),
      ];
      const isVoter = nodeStatus.members.some(({ id, role }) => id === node.id && role === 'voter');
      return isVoter && nodeStatus.flushedIndex >= other.commitIndex;
    });
  }

  async stop(): Promise<void> {
    await Promise.all(this.nodes.map(({ process }) => process.kill()));
  }
}
