import { LiveConfigs, type Status } from '@config-guardian/client';
import { Inject, Injectable } from '@nestjs/common';

/** A health indicator result in the format of `@nestjs/terminus`. */
export type ConfigsHealth<Name extends string> = Record<Name, Status & { readonly status: 'up' | 'down' }>;

/** A health indicator that reports whether the configs are up to date. */
@Injectable()
export class ConfigGuardianHealth {
  constructor(@Inject(LiveConfigs) private readonly configs: LiveConfigs) {}

  /**
   * Reports "down" if the values may be older than `maxAgeMs` or a config cannot be served. Use it to detect a lost
   * connection, not to restart the service, which can keep running with its current values.
   */
  check<Name extends string = 'configs'>(
    name: Name = 'configs' as Name,
    { maxAgeMs = 60_000 }: { readonly maxAgeMs?: number } = {},
  ): ConfigsHealth<Name> {
    const { status } = this.configs;
    const isUp = status.ageMs <= maxAgeMs && status.unavailable === undefined;
    return { [name]: { status: isUp ? 'up' : 'down', ...status } } as ConfigsHealth<Name>;
  }
}
