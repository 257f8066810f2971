import { configs } from '../../../content/configs/tables/configs.table';
import type { ConfigEntity } from '../../../content/configs/tables/config.entity';
import type { AppliedEntry } from '../../../storage/consensus/state-machine';
import type { ApiKeyEntity } from '../../../access/projects/api-key.entity';
import { apiKeys } from '../../../access/projects/projects.table';
import type { ServedConfig } from '../response-cache';
import type { ServedConfigs } from '../served-configs';
import type { ApiKeyState, ConfigState } from './messages';

/**
 * Workers store resolved configs. To limit their memory use, the node itself serves any config that grows by more than
 * this many characters when its secrets are resolved.
 */
const maxGrowthCharacters = 16 * 1024;

/**
 * Returns the fields that reads need, with secrets resolved. Returns `unresolved` if they cannot be resolved, so that
 * workers forward reads of this config to the node.
 */
export function toServedConfig(config: ConfigEntity, servedConfigs: ServedConfigs): ServedConfig | 'unresolved' {
  const resolved = servedConfigs.tryResolve(config, maxGrowthCharacters);
  if (!resolved) return 'unresolved';
  const { key, version, content, modIndex } = resolved;
  return { key, version, content, modIndex };
}

export interface ServedRows {
  readonly configs: readonly ConfigState[];
  readonly apiKeys: readonly ApiKeyState[];
}

/** Buffers changes since the last message to the workers, keeping only the latest for each row. */
export class PendingChanges {
  #configs = new Map<string, ConfigState>();
  #apiKeys = new Map<string, ApiKeyState>();

  constructor(private readonly servedConfigs: ServedConfigs) {}

  add({ changes }: Pick<AppliedEntry, 'changes'>): void {
    for (const { table, key, before, after } of changes) {
      if (table.name === configs.name) this.#configs.set(key, this.#stateOf(before, after));
      else if (table.name === apiKeys.name) {
        const row = after as ApiKeyEntity | undefined;
        this.#apiKeys.set(key, [key, row?.projectId ?? null]);
      }
    }
  }

  /** Marks an API key as invalid even though its row still exists. */
  invalidateKey(hash: string): void {
    this.#apiKeys.set(hash, [hash, null]);
  }

  #stateOf(before: object | undefined, after: object | undefined): ConfigState {
    const row = (after ?? before) as ConfigEntity;
    return [row.projectId, row.key, after === undefined ? null : toServedConfig(row, this.servedConfigs)];
  }

  drain(): ServedRows {
    const rows = { configs: [...this.#configs.values()], apiKeys: [...this.#apiKeys.values()] };
    this.clear();
    return rows;
  }

  clear(): void {
    if (this.#configs.size > 0) this.#configs = new Map();
    if (this.#apiKeys.size > 0) this.#apiKeys = new Map();
  }
}
