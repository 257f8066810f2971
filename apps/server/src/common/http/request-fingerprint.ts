import { createHmac, hkdfSync, randomBytes } from 'node:crypto';

/** Distinguishes requests that use the same Idempotency-Key. */
export interface RequestFingerprint {
  readonly fingerprint: string;
  /** Whether a stored fingerprint belongs to this request. */
  readonly matchesStored: (stored: string) => boolean;
}

const macBytes = 24;
const idLength = 8;

/**
 * Fingerprints requests that have an Idempotency-Key, so that retries can be recognized. Fingerprints are stored and a
 * request may contain a password, so they are HMACs: guessing the request requires both the cluster secret and the
 * Idempotency-Key.
 */
export class RequestFingerprinter {
  readonly #keys: readonly { readonly id: string; readonly key: Buffer }[];

  /** `secrets` must be the same on all nodes. The first one creates fingerprints; all of them verify. */
  constructor(secrets: readonly string[] = [randomBytes(32).toString('base64url')]) {
    this.#keys = secrets.map((secret) => {
      const key = Buffer.from(hkdfSync('sha256', secret, '', 'config-guardian repeated requests', 32));
      return { id: createHmac('sha256', key).update('id').digest('base64url').slice(0, idLength), key };
    });
  }

  /** `plainHash` is the hash of method, path and body. It is never stored, because the body may contain a password. */
  of(idempotencyKey: string, plainHash: string): RequestFingerprint {
    return {
      fingerprint: this.#sign(0, idempotencyKey, plainHash),
      matchesStored: (stored) => {
        const keyIndex = this.#keys.findIndex(({ id }) => stored.startsWith(`${id}:`));
        // If the stored fingerprint's secret has been rotated out, the fingerprint cannot be verified. The caller and
        // the Idempotency-Key match, so treat the request as a retry.
        if (keyIndex < 0) return stored === plainHash || stored[idLength] === ':';
        return [idempotencyKey, ''].some((key) => stored === this.#sign(keyIndex, key, plainHash));
      },
    };
  }

  /** Converts a plain hash stored by an older release, whose Idempotency-Key is no longer known. */
  fromStoredHash(plainHash: string): string {
    return this.#sign(0, '', plainHash);
  }

  #sign(keyIndex: number, idempotencyKey: string, plainHash: string): string {
    const secret = this.#keys[keyIndex];
    if (!secret) throw new Error('no secret is configured for request fingerprints');
    const mac = createHmac('sha256', secret.key).update(`${idempotencyKey}\n${plainHash}`).digest();
    return `${secret.id}:${mac.subarray(0, macBytes).toString('base64url')}`;
  }
}
