import { findTlsProblem } from '@config-guardian/raft-node';
import { expiryOf, findServerUsageProblem } from './key-pair';
import type { KeyPairUse } from './reloading-key-pair';
import { trustExpiryOf } from './trust-expiry';

/** A node knows neither the CAs that its clients trust nor the names that they use, so it cannot check those. */
export const apiUse: KeyPairUse = {
  name: 'TLS_CERT',
  findProblem: ({ cert }) => Promise.resolve(findServerUsageProblem(cert)),
  expiryOf: ({ cert }) => expiryOf(cert),
};

/** Peers trust the same CAs as this node, and connect to it at `address`. */
export const peerUse = (address: string): KeyPairUse => ({
  name: 'RAFT_TLS_CERT',
  findProblem: async ({ cert, key, ca = '' }) => {
    const problem = await findTlsProblem({ cert, key, ca }, address);
    return problem && `in a test connection, ${problem}`;
  },
  expiryOf: trustExpiryOf,
});
