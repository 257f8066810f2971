import { Injectable } from '@nestjs/common';
import type { ConfigEntity } from '../../content/configs/tables/config.entity';
import { SecretValues } from '../../content/secret-values/secret-values';

/**
 * Turns stored configs into the form that services receive, by resolving their secret references. Reads, watch streams
 * and the read workers all get their configs here, so they serve the same content.
 *
 * `ResponseCache` uses the returned row as its key, so the same stored row must always yield the same object. A config
 * without references is returned as it is.
 */
@Injectable()
export class ServedConfigs {
  constructor(private readonly secrets: SecretValues) {}

  /** Rejects if this node cannot decrypt one of the config's secrets. */
  resolve(config: ConfigEntity): ConfigEntity {
    return this.secrets.resolve(config);
  }

  /**
   * Returns undefined if this node cannot decrypt one of the config's secrets, or if their values would add more than
   * `maxGrowth` characters to the content.
   */
  tryResolve(config: ConfigEntity, maxGrowth?: number): ConfigEntity | undefined {
    return config.secrets ? this.secrets.tryResolve(config, maxGrowth) : config;
  }

  /** Rejects if this node lacks an encryption key that one of the listed configs needs. Does not resolve them. */
  requireResolvable(projectId: string, listConfigs: () => Iterable<ConfigEntity>): void {
    this.secrets.requireKeys(projectId, listConfigs);
  }
}
