/**
 * - `invalid-option`: an option is unknown or has an invalid value, or the API key does not permit all `keys`.
 * - `no-values`: no node responded in time, and no cache file, fallback or defaults could be used.
 * - `no-config`: the config does not exist or the API key does not permit it, and it has no default.
 * - `unavailable`: the config exists, but no node can decrypt its secrets, and there is no earlier value or default.
 * - `too-old`: the values are older than `maxAgeMs`.
 * - `unconfirmed`: no quorum could confirm that the value is current.
 * - `closed`: the client is closed.
 */
export type ConfigErrorCode =
  | 'invalid-option'
  | 'no-values'
  | 'no-config'
  | 'unavailable'
  | 'too-old'
  | 'unconfirmed'
  | 'closed';

/** The class of all errors that this library throws. */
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
