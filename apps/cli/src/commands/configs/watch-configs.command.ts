import { setTimeout as wait } from 'node:timers/promises';
import type { Command } from 'commander';
import {
  findSecretReferences,
  formatCount,
  isSameJsonValue,
  jsonText,
  type JsonValue,
  parseStored,
} from '@config-guardian/values';
import { yamlText } from '@config-guardian/values/yaml';
import type { ApiSchemas, WithOptional } from '../../api/api-schemas';
import { ApiError } from '../../api/api-error';
import { ConnectionError } from '../../api/send-request';
import { defineCommand, withContext } from '../shared/command';
import type { Output } from '../shared/output';
import { requireKey } from '../../api/config-path';
import { changesBetween, describeInOneLine } from '../shared/describe-changes';

/** A config in the watch stream. `content` is absent if the config was deleted. */
type ConfigEvent = WithOptional<ApiSchemas['ReadConfigDto'], 'content'>;

const reconnectDelayMs = 1_000;

export const watchCommand = (): Command =>
  defineCommand('watch', 'Stream changes until interrupted', [
    'cg watch',
    '# Print one line of JSON per change',
    'cg watch checkout flags -o json',
  ])
    .argument('[keys...]', 'Config keys to watch; defaults to all')
    .action(
      withContext(async ({ api, out, currentProject }, keys: readonly string[]) => {
        keys.forEach(requireKey);
        const { id, name } = await currentProject();
        const path = `/v1/projects/${id}/watch${keys.length === 0 ? '' : `?keys=${keys.join()}`}`;
        const watched = new WatchedConfigs(out, name, keys);
        let isDisconnected = false;
        for (let lastEventId = '0'; ; await wait(reconnectDelayMs)) {
          try {
            for await (const { id: position, event, data } of api.events(path, lastEventId)) {
              if (event !== undefined && data !== undefined) watched.handleEvent(event, data);
              lastEventId = position ?? lastEventId;
              isDisconnected = false;
            }
          } catch (error) {
            // After a lost connection, the next stream resumes from the last event.
            const isFatal = error instanceof ApiError && !error.isTemporary;
            if (isFatal) throw error;
            if (error instanceof ConnectionError && !isDisconnected) out.message(`${error.message} Retrying.`);
            isDisconnected = true;
          }
        }
      }),
    );

/** Tracks the watched configs, so that each change can be printed as a diff. */
export class WatchedConfigs {
  #configs: Map<string, ConfigEvent> | undefined;

  constructor(
    private readonly out: Output,
    private readonly projectName: string,
    private readonly keys: readonly string[],
  ) {}

  handleEvent(event: string, data: string): void {
    if (event === 'resync') this.#applySnapshot((parseStored(data) as unknown as ApiSchemas['ReadSnapshotDto']).items);
    else
      for (const config of [parseStored(data)].flat() as unknown as readonly ConfigEvent[]) this.#printChange(config);
  }

  /**
   * Handles a snapshot. The first one sets the initial state; a later one replaces it, and the differences are printed.
   */
  #applySnapshot(items: readonly ConfigEvent[]): void {
    const [current, previous] = [new Map(items.map((config) => [config.key, config])), this.#configs];
    if (!previous) {
      this.#configs = current;
      for (const key of this.keys)
        if (!current.has(key)) this.out.message(`${this.projectName} has no config "${key}" yet.`);
      return this.out.message(
        `Watching ${formatCount(items.length, 'config')} in ${this.projectName}. Press Ctrl-C to stop.`,
      );
    }
    for (const config of items) {
      // After a restore, the same version number can have another content.
      const { version, content = null } = previous.get(config.key) ?? {};
      if (version !== config.version || !isSameJsonValue(content, config.content ?? null)) this.#printChange(config);
    }
    for (const { key, version } of previous.values()) if (!current.has(key)) this.#printChange({ key, version });
  }

  #printChange(config: ConfigEvent): void {
    const { key, version, content } = config;
    const previous = this.#configs?.get(key)?.content;
    if (content === undefined) this.#configs?.delete(key);
    else this.#configs?.set(key, config);
    const output = { key, version, content: content ?? null, ...(content === undefined && { deleted: true }) };
    if (this.out.format === 'json') this.out.json(jsonText(output));
    else if (this.out.format === 'yaml') this.out.raw(`---\n${yamlText(output)}`);
    else if (content === undefined) this.out.print(`${key}  deleted`);
    else if (previous === undefined) this.out.print(`${key} ${version}  + ${jsonText(content)}`);
    else this.out.print(`${key} ${version}  ${describeDifference(key, previous, content)}`);
  }
}

function describeDifference(key: string, previous: JsonValue, content: JsonValue): string {
  const changes = changesBetween(previous, content).map((change) => describeInOneLine({ ...change, key }));
  if (changes.length > 0) return changes.join(', ');
  return findSecretReferences(content).next().done
    ? 'content unchanged'
    : 'content unchanged; a referenced secret may have been rotated';
}
