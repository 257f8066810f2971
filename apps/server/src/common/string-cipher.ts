import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from 'node:crypto';
import type { NamedSecret } from './settings/login-settings';

const algorithm = 'aes-256-gcm';
const nonceBytes = 12;
const tagBytes = 16;

interface Key {
  readonly kid: string;
  readonly bytes: Buffer;
}

/**
 * Encrypts strings that other nodes must be able to read. The first key encrypts and all keys decrypt; key IDs need
 * not be unique. `purpose` is authenticated with the ciphertext, so a ciphertext cannot be reused for another purpose.
 */
export class StringCipher {
  readonly #keys: readonly Key[];

  constructor(secrets: readonly NamedSecret[]) {
    this.#keys = secrets.map(({ kid, secret }) => {
      const bytes = Buffer.from(hkdfSync('sha256', secret, '', 'config-guardian sealed texts', 32));
      return { kid, bytes };
    });
  }

  encrypt(text: string, purpose: string): string {
    const [key] = this.#keys;
    if (!key) throw new Error('no encryption key is configured');
    const nonce = randomBytes(nonceBytes);
    const cipher = createCipheriv(algorithm, key.bytes, nonce, { authTagLength: tagBytes }).setAAD(
      Buffer.from(purpose),
    );
    const ciphertext = Buffer.concat([nonce, cipher.update(text, 'utf8'), cipher.final(), cipher.getAuthTag()]);
    return `${key.kid}~${ciphertext.toString('base64url')}`;
  }

  /** Returns undefined if the ciphertext was modified, has a different purpose, or its key is no longer configured. */
  decrypt(ciphertext: string, purpose: string): string | undefined {
    const [kid, text = ''] = ciphertext.split('~');
    const bytes = Buffer.from(text, 'base64url');
    if (bytes.length < nonceBytes + tagBytes) return undefined;
    for (const key of this.#keys) {
      const plaintext = key.kid === kid ? decryptWith(key, bytes, purpose) : undefined;
      if (plaintext !== undefined) return plaintext;
    }
    return undefined;
  }
}

function decryptWith(key: Key, bytes: Buffer, purpose: string): string | undefined {
  try {
    const nonce = bytes.subarray(0, nonceBytes);
    const decipher = createDecipheriv(algorithm, key.bytes, nonce, { authTagLength: tagBytes })
      .setAAD(Buffer.from(purpose))
      .setAuthTag(bytes.subarray(-tagBytes));
    return Buffer.concat([decipher.update(bytes.subarray(nonceBytes, -tagBytes)), decipher.final()]).toString('utf8');
  } catch {
    return undefined;
  }
}

/** Returns the ID of the key that a ciphertext was encrypted with. */
export const kidOf = (ciphertext: string): string => ciphertext.slice(0, Math.max(0, ciphertext.indexOf('~')));
