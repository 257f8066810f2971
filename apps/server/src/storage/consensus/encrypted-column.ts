import type { StateView } from './state/state';

export interface Ciphertext {
  /** The encrypted value. */
  readonly sealed: string;
  /** The context that the value is bound to. Decryption fails with any other purpose. */
  readonly purpose: string;
}

/** A column whose values are encrypted with SECRETS_KEYS. Every node checks that it can decrypt them. */
export interface EncryptedColumn<Row extends object = object> {
  /** A singular noun for messages, such as `secret`. */
  readonly noun: string;
  /** The names of the tables that have the column. */
  readonly tables: readonly string[];
  rows(state: StateView): Iterable<Row>;
  /** Returns undefined if the row has no encrypted value. */
  ciphertextOf(row: Row): Ciphertext | undefined;
}
