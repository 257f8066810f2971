import { formatCount } from '@config-guardian/values';
import { listNames } from '../../common/problems/list-names';
import { kidOf, type StringCipher } from '../../common/string-cipher';
import { TimeSlicer } from '../../common/time-slicer';
import type { Ciphertext, EncryptedColumn } from '../consensus/encrypted-column';
import type { StateView } from '../consensus/state/state';
import type { Undecryptable } from './key-agreement.rules';
import type { Keyring } from './keyring';
import { isGeneratedKey, type KeyId } from './node-keys';

export interface KeyUsage {
  /** The number of stored values that each of this node's keys decrypts. Unused keys are omitted. */
  readonly decryptable: ReadonlyMap<KeyId, number>;
  readonly undecryptable: readonly Undecryptable[];
}

/** The key that decrypts a row, the name of the missing key, or null if the row needs none. */
type RowKey = KeyId | string | null;

/**
 * Determines which stored values this node can decrypt. It tries each one, because a matching key name does not prove a
 * matching key.
 */
export class KeyInventory {
  /** Rows are immutable, so each is decrypted only once. */
  readonly #keyByRow = new WeakMap<object, RowKey>();

  /** Values that `fallback` decrypts do not depend on SECRETS_KEYS. */
  constructor(
    private readonly columns: readonly EncryptedColumn[],
    private readonly keyring: Keyring,
    private readonly fallback?: StringCipher,
  ) {}

  scan(state: StateView): Promise<KeyUsage> {
    return this.scanRows((column) => column.rows(state));
  }

  async scanRows(rowsOf: (column: EncryptedColumn) => Iterable<object>): Promise<KeyUsage> {
    const decryptable = new Map<KeyId, number>();
    const undecryptable: Undecryptable[] = [];
    const slicer = new TimeSlicer();
    for (const column of this.columns) {
      const countByMissingKey = new Map<string, number>();
      // Copy the rows, because the state can change between time slices.
      for (const row of [...rowsOf(column)]) {
        if (!this.#keyByRow.has(row)) this.#keyByRow.set(row, this.#keyOf(column.ciphertextOf(row)));
        const key = this.#keyByRow.get(row);
        if (typeof key === 'string') countByMissingKey.set(key, (countByMissingKey.get(key) ?? 0) + 1);
        else if (key) decryptable.set(key, (decryptable.get(key) ?? 0) + 1);
        if (slicer.isOver) await slicer.next();
      }
      for (const [kid, count] of countByMissingKey) undecryptable.push({ noun: column.noun, kid, count });
    }
    return { decryptable, undecryptable };
  }

  #keyOf(ciphertext: Ciphertext | undefined): RowKey {
    if (!ciphertext) return null;
    const { sealed: encrypted, purpose } = ciphertext;
    return (
      this.keyring.keyOf(ciphertext) ??
      (this.fallback?.decrypt(encrypted, purpose) === undefined ? kidOf(encrypted) : null)
    );
  }
}

/** Describes the values that a node cannot decrypt and how to fix that. Returns undefined if there are none. */
export function describeUndecryptable(
  values: readonly Undecryptable[],
  keys: readonly KeyId[],
  nextStep = 'restart the node',
): string | undefined {
  if (values.length === 0) return undefined;
  const parts = values.map(({ noun, kid, count }) => {
    const cause = keys.some((key) => key.kid === kid) ? 'has a different value' : 'is missing';
    return `${formatCount(count, noun)} (key "${kid}" ${cause})`;
  });
  const hint = values.some(({ kid }) => isGeneratedKey(kid))
    ? ' A generated key is in DATA_DIR/secrets-keys of the node that created it.'
    : '';
  return `Cannot decrypt ${listNames(parts)}. Put the right key into SECRETS_KEYS and ${nextStep}.${hint}`;
}
