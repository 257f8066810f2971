import { Inject, Injectable } from '@nestjs/common';
import { reject } from '../../common/problems/rejected';
import { StringCipher } from '../../common/string-cipher';
import { SETTINGS } from '../../common/settings/settings';
import type { Ciphertext } from '../consensus/encrypted-column';
import { chooseWithoutPeers, type KeyChoice } from './key-agreement.rules';
import { isSingleNode, type KeyId, keyIdOf, type KeySettings, loadKeys } from './node-keys';

/** Encrypts and decrypts with SECRETS_KEYS. It encrypts only with a key that the other nodes also have. */
@Injectable()
export class Keyring {
  /** The keys of this node, the preferred one first. */
  readonly keyIds: readonly KeyId[];
  /** The key to encrypt with, or the reason why there is none. `KeyComparison` keeps this up to date. */
  choice: KeyChoice;
  readonly #ciphers: ReadonlyMap<KeyId, StringCipher>;

  constructor(@Inject(SETTINGS) settings: KeySettings) {
    this.#ciphers = new Map(loadKeys(settings).map((key) => [keyIdOf(key), new StringCipher([key])]));
    this.keyIds = [...this.#ciphers.keys()];
    this.choice =
      isSingleNode(settings) || !this.hasKeys
        ? chooseWithoutPeers(this.keyIds)
        : { refusal: 'This node has not compared its SECRETS_KEYS with the other nodes yet. Try again.' };
  }

  get hasKeys(): boolean {
    return this.keyIds.length > 0;
  }

  /** The name of the key that stored values should be re-encrypted with. Undefined until all nodes have it. */
  get rotationTarget(): string | undefined {
    const { key } = this.choice;
    return key === this.keyIds[0] ? key?.kid : undefined;
  }

  /** Rejects with `secrets-key-missing` if this node has no usable encryption key. */
  encrypt(text: string, purpose: string): string {
    const detail = this.choice.refusal ?? '';
    return this.tryEncrypt(text, purpose) ?? reject('secrets-key-missing', { detail, retryAfterSeconds: 30 });
  }

  /** Returns undefined if this node has no usable encryption key. */
  tryEncrypt(text: string, purpose: string): string | undefined {
    const { key } = this.choice;
    return key && this.#ciphers.get(key)?.encrypt(text, purpose);
  }

  /** Returns undefined if this node lacks the key or has a different value for it. */
  decrypt(encrypted: string, purpose: string): string | undefined {
    return this.#tryDecrypt({ sealed: encrypted, purpose })?.text;
  }

  /** Returns the key that decrypts the value. */
  keyOf(ciphertext: Ciphertext): KeyId | undefined {
    return this.#tryDecrypt(ciphertext)?.key;
  }

  /** Returns a cipher that uses `fallback` whenever there is no usable key. All nodes must have the fallback. */
  withFallback(fallback: StringCipher): Pick<StringCipher, 'encrypt' | 'decrypt'> {
    return {
      encrypt: (text, purpose) => this.tryEncrypt(text, purpose) ?? fallback.encrypt(text, purpose),
      decrypt: (encrypted, purpose) => this.decrypt(encrypted, purpose) ?? fallback.decrypt(encrypted, purpose),
    };
  }

  #tryDecrypt({ sealed: encrypted, purpose }: Ciphertext): { readonly key: KeyId; readonly text: string } | undefined {
    for (const [key, cipher] of this.#ciphers) {
      const text = encrypted.startsWith(`${key.kid}~`) ? cipher.decrypt(encrypted, purpose) : undefined;
      if (text !== undefined) return { key, text };
    }
    return undefined;
  }
}
