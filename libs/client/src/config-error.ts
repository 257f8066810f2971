/**
 * - `invalid-option`: an option does not exist or has a wrong value; the message says what is accepted.
 * - `no-values`: no node answered in time, and neither the cache file nor the defaults could stand in.
 * - `no-config`: there is no config with this key, and no default for it.
 * - `unavailable`: the config exists, but no node can decrypt its secrets, and there is no earlier value or default.
 * - `too-old`: the values are older than the caller accepts.
 * - `unconfirmed`: no majority of the nodes could say whether the value is current.
 * - `closed`: the client was closed.
 */
export type ConfigErrorCode =
  | 'invalid-option'
  | 'no-values'
  | 'no-config'
  | 'unavailable'
  | 'too-old'
  | 'unconfirmed'
  | 'closed';

/** Every error that this library throws. */
export class ConfigError extends Error {
  override readonly name = 'ConfigError';

  constructor(
    readonly code: ConfigErrorCode,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}
