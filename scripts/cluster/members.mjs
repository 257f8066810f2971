// Configures the local nodes as Raft members, each with its own log and PostgreSQL.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { encryptionKeyVariables, ensureSecret } from './ensure-secret.mjs';

const raftAddress = (number) => `127.0.0.1:${7400 + number}`;

export function createRaftTopology(directory, initialNodes) {
  const secretFile = ensureSecret(directory, 'secret');
  const peers = initialNodes.map((number) => `node-${number}=${raftAddress(number)}`).join();
  const addresses = initialNodes.map(raftAddress).join();
  return {
    directory,
    variablesOf: (number) => ({
      RAFT_LISTEN: raftAddress(number),
      CLUSTER_SECRET_FILE: secretFile,
      ...encryptionKeyVariables(directory),
      ...(initialNodes.includes(number) ? { CLUSTER_PEERS: peers } : { CLUSTER_JOIN: addresses }),
    }),
    /** Written by the node that was the leader when the first administrator was created. */
    passwordFile: (nodes) => nodes.map(({ dataDir }) => join(dataDir, 'admin-password')).find(existsSync),
    stop: () => Promise.resolve(),
  };
}
