import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '../support/common/free-port';
import { password } from './http-target';

export type Variables = Readonly<Record<string, string>>;

export interface RaftMember {
  readonly id: string;
  readonly raft: string;
}

export interface BenchNode {
  readonly url: string;
  readonly dataDir: string;
  readonly variables: Variables;
}

export const createRaftMember = async (id: string): Promise<RaftMember> => ({
  id,
  raft: `127.0.0.1:${await freePort()}`,
});

export const peersOf = (members: readonly RaftMember[]): Variables => ({
  CLUSTER_PEERS: members.map(({ id, raft }) => `${id}=${raft}`).join(),
});

export const raftVariablesOf = ({ raft }: RaftMember): Variables => ({
  RAFT_LISTEN: raft,
  RAFT_ADVERTISE: raft,
  CLUSTER_SECRET: 'a long secret of the benchmark',
});

/** Creates the data directory of a node, and returns the settings with which an operator would run it. */
export async function prepareNode(directory: string, id: string, overrides: Variables): Promise<BenchNode> {
  const [port, dataDir] = [String(await freePort()), join(directory, id)];
  mkdirSync(dataDir, { mode: 0o711, recursive: true });
  const url = `http://127.0.0.1:${port}`;
  const variables = {
    NODE_ID: id,
    DATA_DIR: dataDir,
    PORT: port,
    API_ADVERTISE: url,
    NODE_OPTIONS: process.env.SERVER_OPTIONS ?? '',
    ADMIN_PASSWORD: password,
    ACCESS_TOKEN_TTL: '1d',
    LOG_LEVEL: process.env.LOG_LEVEL ?? 'info',
    ...overrides,
  };
  return { url, dataDir, variables };
}
