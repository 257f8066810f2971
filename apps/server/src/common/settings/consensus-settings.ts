import { hostname } from 'node:os';
import { type ClusterSettings, nodeIdPattern } from './cluster-settings';
import type { LoginSettings } from './login-settings';
import { InvalidSettingError, required, type ValuesOf } from './setting';

const engines = ['raft', 'database'] as const;
export type ConsensusEngine = (typeof engines)[number];

/** Selects the engine that stores the replicated log. */
export const consensusSettings = {
  consensus: required({
    name: 'CONSENSUS',
    fallback: 'raft',
    expected: engines.join(' or '),
    parse: (value): ConsensusEngine | undefined => engines.find((engine) => engine === value),
    description:
      "Where the replicated log is stored. `raft`: on the nodes' disks. `database`: in the PostgreSQL database " +
      'at DATABASE_URL, shared by all replicas; this also requires JWT_SECRETS and ADMIN_PASSWORD. Must be the ' +
      'same on all nodes.',
  }),
} as const;

type SharedDatabaseSettings = ValuesOf<typeof consensusSettings> &
  Pick<LoginSettings, 'jwtSecrets' | 'adminPassword'> &
  Pick<ClusterSettings, 'clusterPeers' | 'clusterJoin' | 'clusterSecrets'> & { readonly databaseUrl: string | null };

/**
 * Checks the settings for CONSENSUS=database. Replicas share only a database: they have no disk for generated secrets
 * and no network link to each other.
 */
export function validateSharedDatabase(settings: SharedDatabaseSettings): void {
  const { consensus, databaseUrl, jwtSecrets, adminPassword, clusterPeers, clusterJoin, clusterSecrets } = settings;
  if (consensus !== 'database') return;
  const conflict = 'but CONSENSUS is database';
  const requiredValues = {
    DATABASE_URL: [databaseUrl, 'the URL of the PostgreSQL database that all replicas share'],
    JWT_SECRETS: [jwtSecrets, 'the same secrets on all replicas, because a replica cannot store a generated one'],
    ADMIN_PASSWORD: [
      adminPassword,
      "the first administrator's password, because a replica cannot store a generated one",
    ],
  } as const;
  for (const [name, [value, expected]] of Object.entries(requiredValues))
    if (value === null) throw new InvalidSettingError(name, `no value, ${conflict}`, expected);
  const peerValues = { CLUSTER_PEERS: clusterPeers, CLUSTER_JOIN: clusterJoin, CLUSTER_SECRET: clusterSecrets };
  for (const [name, value] of Object.entries(peerValues))
    if (value !== null)
      throw new InvalidSettingError(
        name,
        `a value, ${conflict}`,
        'no value, because replicas coordinate through the database',
      );
}

/** A replica's default node ID: the host name of its container or machine. */
export function replicaName(host: string = hostname()): string {
  const name = host.replaceAll(/[^A-Za-z0-9._-]/g, '-').slice(0, 63);
  return nodeIdPattern.test(name) ? name : 'replica';
}
