import type { StateView } from './state/state';

export interface Ciphertext {
  readonly sealed: string;
  /** The purpose that the value was encrypted for. */
  readonly purpose: string;
}

/** A column whose values are encrypted with SECRETS_KEYS. Every node checks that it can decrypt them. */
export interface EncryptedColumn<Row extends object = object> {
  /** A singular noun for messages, such as `secret`. */
  readonly noun: string;
  rows(state: StateView): Iterable<Row>;
  /** Returns undefined if the row has no encrypted value. */
  ciphertextOf(row: Row): Ciphertext | undefined;
}
