import { createHash, createHmac, createSecretKey, hkdfSync, type KeyObject, timingSafeEqual } from 'node:crypto';
import { ConnectionRejection } from './connection-rejection';

/**
 * The sender's side of the connection. Each proof and session key is bound to it, which prevents reflection attacks.
 */
export type Role = 'dialler' | 'acceptor';

/** Proves that this node knows a cluster secret, and derives session keys from it. */
export class ClusterKey {
  private readonly proofKey: KeyObject;
  private readonly derivationKey: KeyObject;

  constructor(secret: string) {
    if (secret === '') throw new RangeError('A cluster secret must not be empty.');
    this.proofKey = deriveKey(createSecretKey(secret, 'utf8'), Buffer.alloc(0), 'proof');
    this.derivationKey = deriveKey(createSecretKey(secret, 'utf8'), Buffer.alloc(0), 'session');
  }

  proof(role: Role, transcript: Buffer): Buffer {
    return createHmac('sha256', this.proofKey).update(`${role}\0`).update(transcript).digest();
  }

  verifyProof(role: Role, transcript: Buffer, proof: Buffer): boolean {
    const expected = this.proof(role, transcript);
    return proof.length === expected.length && timingSafeEqual(proof, expected);
  }

  /** Returns the key that authenticates the data that `role` sends in this session. */
  sessionKey(role: Role, transcript: Buffer): KeyObject {
    return deriveKey(this.derivationKey, transcript, role);
  }
}

/** Always tries every key, so that timing does not reveal which one matches. */
export function findMatchingKey(
  keys: readonly ClusterKey[],
  role: Role,
  transcript: Buffer,
  proof: Buffer,
): ClusterKey {
  const [matching] = keys.filter((key) => key.verifyProof(role, transcript, proof));
  if (matching === undefined)
    throw new ConnectionRejection('secret', "the peer does not know this node's cluster secret");
  return matching;
}

/** Hashes the lengths too, because otherwise different pairs of hellos could concatenate to the same bytes. */
export function transcriptOf(dialler: Buffer, acceptor: Buffer): Buffer {
  const lengths = Buffer.alloc(8);
  lengths.writeUInt32LE(dialler.length, 0);
  lengths.writeUInt32LE(acceptor.length, 4);
  return createHash('sha256').update(lengths).update(dialler).update(acceptor).digest();
}

function deriveKey(from: KeyObject, salt: Buffer, purpose: string): KeyObject {
  return createSecretKey(Buffer.from(hkdfSync('sha256', from, salt, `config-guardian raft ${purpose}`, 32)));
}
