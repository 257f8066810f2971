import { LiveConfigs } from '@config-guardian/client';
import type { Status } from '@config-guardian/client';
import { Inject, Injectable } from '@nestjs/common';

/** The result type of `@nestjs/terminus`. */
export type ConfigsHealth<Name extends string> = Record<Name, Status & { readonly status: 'up' | 'down' }>;

/** Whether the configs are current. */
@Injectable()
export class ConfigGuardianHealth {
  constructor(@Inject(LiveConfigs) private readonly configs: LiveConfigs) {}

  /**
   * Reports "down" if the values may be older than this, or a config cannot be served. Use it to notice a lost connection and not to stop the service,
   * which can continue with its values.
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
