import { hostname } from 'node:os';
import { nodeIdPattern } from './cluster-settings';
import type { ClusterEnvironment } from './cluster-settings';
import type { LoginEnvironment } from './login-settings';
import { required, WrongSetting } from './setting';
import type { ValuesOf } from './setting';

const engines = ['raft', 'database'] as const;
export type ConsensusEngine = (typeof engines)[number];

/** Selects the engine that stores the replicated log. */
export const consensusSettings = {
  consensus: required({
    name: 'CONSENSUS',
    fallback: 'raft',
    expected: engines.join(' or '),
    parse: (value): ConsensusEngine | undefined => engines.find((engine) => engine === value),
    meaning:
      "Where the replicated log is stored. `raft`: on the nodes' disks. `database`: in the PostgreSQL database " +
      'at DATABASE_URL, shared by all replicas; this also requires JWT_SECRETS and ADMIN_PASSWORD. Must be the ' +
      'same on all nodes.',
  }),
} as const;

type Checked = ValuesOf<typeof consensusSettings> &
  Pick<LoginEnvironment, 'jwtSecrets' | 'adminPassword'> &
  Pick<ClusterEnvironment, 'clusterPeers' | 'clusterJoin' | 'clusterSecrets'> & { readonly databaseUrl: string | null };

/** Replicas share only a database: they have no disk for generated secrets and no network link to each other. */
export function requireSharedDatabase(environment: Checked): void {
  const { consensus, databaseUrl, jwtSecrets, adminPassword, clusterPeers, clusterJoin, clusterSecrets } = environment;
  if (consensus !== 'database') return;
  const beside = 'but CONSENSUS is database';
  const needed = {
    DATABASE_URL: [databaseUrl, 'the URL of the PostgreSQL database that all replicas share'],
    JWT_SECRETS: [jwtSecrets, 'the same secrets on all replicas, because a replica cannot store a generated one'],
    ADMIN_PASSWORD: [
      adminPassword,
      "the first administrator's password, because a replica cannot store a generated one",
    ],
  } as const;
  for (const [name, [value, expected]] of Object.entries(needed))
    if (value === null) throw new WrongSetting(name, `no value, ${beside}`, expected);
  const ofPeers = { CLUSTER_PEERS: clusterPeers, CLUSTER_JOIN: clusterJoin, CLUSTER_SECRET: clusterSecrets };
  for (const [name, value] of Object.entries(ofPeers))
    if (value !== null)
      throw new WrongSetting(name, `a value, ${beside}`, 'no value, because replicas coordinate through the database');
}

/** A replica's default node ID: the host name of its container or machine. */
export function replicaName(host: string = hostname()): string {
  const name = host.replaceAll(/[^A-Za-z0-9._-]/g, '-').slice(0, 63);
  return nodeIdPattern.test(name) ? name : 'replica';
}
