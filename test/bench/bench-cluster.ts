import { NodeProcess } from '../support/node/node-process';
import { type BenchNode, createRaftMember, peersOf, prepareNode, raftVariablesOf, type Variables } from './bench-node';

const names = ['node-1', 'node-2', 'node-3'];

/** A three-node cluster as an operator would run it, with direct connections. */
export class BenchCluster {
  private constructor(readonly nodes: readonly NodeProcess[]) {}

  /** Starts Raft nodes, each with its own data directory and embedded PostgreSQL. `script` selects another build. */
  static async start(directory: string, variables: Variables = {}, script?: string): Promise<BenchCluster> {
    const members = await Promise.all(names.map(createRaftMember));
    const nodes = members.map((member) =>
      prepareNode(directory, member.id, { ...raftVariablesOf(member), ...peersOf(members), ...variables }),
    );
    return BenchCluster.#startAll(await Promise.all(nodes), script);
  }

  /** Starts nodes that share one database, which also stores the log. */
  static async startShared(databaseUrl: string, directory: string): Promise<BenchCluster> {
    const shared = {
      CONSENSUS: 'database',
      DATABASE_URL: databaseUrl,
      JWT_SECRETS: 'bench:a secret of the benchmark that is long enough',
    };
    return BenchCluster.#startAll(await Promise.all(names.map((id) => prepareNode(directory, id, shared))));
  }

  static async #startAll(prepared: readonly BenchNode[], script?: string): Promise<BenchCluster> {
    const nodes = prepared.map(({ url, variables }) => new NodeProcess(url, variables, script));
    const cluster = new BenchCluster(nodes);
    await Promise.all(nodes.map((node) => node.start())).catch(async (error: unknown) => {
      await cluster.stop();
      throw error;
    });
    return cluster;
  }

  get urls(): readonly string[] {
    return this.nodes.map(({ url }) => url);
  }

  get pids(): readonly number[] {
    return this.nodes.map(({ pid }) => pid);
  }

  async leader(authorization: string): Promise<NodeProcess> {
    for (const node of this.nodes) {
      const response = await fetch(`${node.url}/v1/cluster?consistency=local`, { headers: { authorization } });
      const { role } = (await response.json()) as { role: string };
      if (role === 'leader') return node;
    }
    throw new Error('the cluster has no leader');
  }

  async stop(): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.stop()));
  }
}
