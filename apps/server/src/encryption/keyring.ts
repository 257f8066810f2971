import { Inject, Injectable } from '@nestjs/common';
import { reject } from '../common/problems/rejected';
import { Sealing } from '../common/sealing';
import { ENVIRONMENT } from '../common/settings/env';
import type { Ciphertext } from '../consensus/encrypted-column';
import { chooseAlone } from './key-agreement.rules';
import type { KeyChoice } from './key-agreement.rules';
import { isSingleNode, keyIdOf, loadKeys } from './node-keys';
import type { KeyId, KeySettings } from './node-keys';

/** Encrypts and decrypts with SECRETS_KEYS. It encrypts only with a key that the other nodes also have. */
@Injectable()
export class Keyring {
  /** The keys of this node, the preferred one first. */
  readonly keyIds: readonly KeyId[];
  /** The key to encrypt with, or the reason why there is none. `KeyComparison` keeps this up to date. */
  choice: KeyChoice;
  readonly #sealings: ReadonlyMap<KeyId, Sealing>;

  constructor(@Inject(ENVIRONMENT) settings: KeySettings) {
    this.#sealings = new Map(loadKeys(settings).map((key) => [keyIdOf(key), new Sealing([key])]));
    this.keyIds = [...this.#sealings.keys()];
    this.choice =
      isSingleNode(settings) || !this.hasKeys
        ? chooseAlone(this.keyIds)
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
    return key && this.#sealings.get(key)?.seal(text, purpose);
  }

  /** Returns undefined if this node lacks the key or has a different value for it. */
  decrypt(sealed: string, purpose: string): string | undefined {
    return this.#open({ sealed, purpose })?.text;
  }

  /** Returns the key that decrypts the value. */
  keyOf(ciphertext: Ciphertext): KeyId | undefined {
    return this.#open(ciphertext)?.key;
  }

  /** Returns a cipher that uses `fallback` whenever there is no usable key. All nodes must have the fallback. */
  withFallback(fallback: Sealing): Pick<Sealing, 'seal' | 'open'> {
    return {
      seal: (text, purpose) => this.tryEncrypt(text, purpose) ?? fallback.seal(text, purpose),
      open: (sealed, purpose) => this.decrypt(sealed, purpose) ?? fallback.open(sealed, purpose),
    };
  }

  #open({ sealed, purpose }: Ciphertext): { readonly key: KeyId; readonly text: string } | undefined {
    for (const [key, sealing] of this.#sealings) {
      const text = sealed.startsWith(`${key.kid}~`) ? sealing.open(sealed, purpose) : undefined;
      if (text !== undefined) return { key, text };
    }
    return undefined;
  }
}
