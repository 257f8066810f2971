import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '../support/common/free-port';
import { NodeProcess } from '../support/node/node-process';
import { password } from './http-target';

const defaults = { ADMIN_PASSWORD: password, ACCESS_TOKEN_TTL: '1d', LOG_LEVEL: process.env.LOG_LEVEL ?? 'info' };
const names = ['node-1', 'node-2', 'node-3'];

/** A three-node cluster as an operator would run it, with direct connections. */
export class BenchCluster {
  private constructor(readonly nodes: readonly NodeProcess[]) {}

  /** Starts Raft nodes, each with its own data directory and embedded PostgreSQL. `script` selects another build. */
  static async start(
    directory: string,
    variables: Readonly<Record<string, string>> = {},
    script?: string,
  ): Promise<BenchCluster> {
    const members = await Promise.all(names.map(async (id) => ({ id, raft: `127.0.0.1:${await freePort()}` })));
    const peers = members.map(({ id, raft }) => `${id}=${raft}`).join();
    return BenchCluster.#startAll(
      directory,
      members.map(({ id, raft }) => ({
        NODE_ID: id,
        RAFT_LISTEN: raft,
        RAFT_ADVERTISE: raft,
        CLUSTER_PEERS: peers,
        CLUSTER_SECRET: 'a long secret of the benchmark',
        ...variables,
      })),
      script,
    );
  }

  /** Starts nodes that share one database, which also stores the log. */
  static startShared(databaseUrl: string, directory: string): Promise<BenchCluster> {
    const shared = {
      CONSENSUS: 'database',
      DATABASE_URL: databaseUrl,
      JWT_SECRETS: 'bench:a secret of the benchmark that is long enough',
    };
    return BenchCluster.#startAll(
      directory,
      names.map((id) => ({ NODE_ID: id, ...shared })),
    );
  }

  static async #startAll(
    directory: string,
    nodeVariables: readonly (Readonly<Record<string, string>> & { readonly NODE_ID: string })[],
    script?: string,
  ): Promise<BenchCluster> {
    const nodes = await Promise.all(
      nodeVariables.map(async (variables) => {
        const [port, dataDir] = [String(await freePort()), join(directory, variables.NODE_ID)];
        mkdirSync(dataDir, { mode: 0o711, recursive: true });
        return new NodeProcess(
          `http://127.0.0.1:${port}`,
          {
            DATA_DIR: dataDir,
            PORT: port,
            API_ADVERTISE: `http://127.0.0.1:${port}`,
            NODE_OPTIONS: process.env.SERVER_OPTIONS ?? '',
            ...defaults,
            ...variables,
          },
          script,
        );
      }),
    );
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
