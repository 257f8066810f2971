import { findTlsProblem } from '@config-guardian/raft-node';
import { expiryOf, findServerUsageProblem, type KeyPair } from './key-pair';
import type { KeyPairUse } from './reloading-key-pair';
import { trustExpiryOf } from './trust-expiry';

/** A node knows neither the CAs that its clients trust nor the names that they use, so it cannot check those. */
export const apiUse: KeyPairUse = {
  name: 'TLS_CERT',
  findProblem: ({ cert }) => Promise.resolve(findServerUsageProblem(cert)),
  expiryOf: ({ cert }) => expiryOf(cert),
};

/** Peers connect to this node at `address`. */
export const peerUse = (address: string): KeyPairUse => ({
  name: 'RAFT_TLS_CERT',
  findProblem: async (pair, current) => {
    const problem = await testConnection(pair, pair, address);
    if (problem !== undefined) return `in a test connection, ${problem}`;
    return current && findRotationProblem(pair, current, address);
  },
  expiryOf: trustExpiryOf,
});

/** Peers are presumably still like the current pair, so the new one must connect with it in both directions. */
async function findRotationProblem(pair: KeyPair, current: KeyPair, address: string): Promise<string | undefined> {
  // An expired pair connects with nothing, so keeping it would protect nothing.
  const isCurrentUsable = (await testConnection(current, current, address)) === undefined;
  if (!isCurrentUsable) return undefined;
  const problem = (await testConnection(current, pair, address)) ?? (await testConnection(pair, current, address));
  if (problem === undefined) return undefined;
  return (
    `peers that still use the current CA could not connect, because ${problem}. Restore the previous files, and ` +
    'change the CA in three steps, each on all nodes: add the new CA to RAFT_TLS_CA, replace the certificate, and ' +
    'remove the old CA'
  );
}

const testConnection = (client: KeyPair, server: KeyPair, address: string): Promise<string | undefined> =>
  findTlsProblem({ ca: '', ...client }, { ca: '', ...server }, address);
