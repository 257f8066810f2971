import { setTimeout as wait } from 'node:timers/promises';
import type { Command } from 'commander';
import { jsonText, parseStored, secretPlaces } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import { yamlText } from '@config-guardian/values/yaml';
import { Refusal } from '../api/refusal';
import { Unreachable } from '../api/send-request';
import { aCommand, running } from '../command-line/command';
import type { Output } from '../command-line/output';
import { count } from '../command-line/output';
import { requireKey } from './config-place';
import { changesBetween, describeChanges } from './describe-changes';

interface Seen {
  readonly key: string;
  readonly version: number;
  /** Absent if the config was deleted. */
  readonly content?: JsonValue;
}

const pauseMs = 1_000;

export const watchCommand = (): Command =>
  aCommand('watch', 'Stream changes until interrupted', [
    'cg watch',
    '# Print one line of JSON per change',
    'cg watch checkout flags -o json',
  ])
    .argument('[keys...]', 'Config keys to watch; defaults to all')
    .action(
      running(async ({ api, out, chosenProject }, keys: readonly string[]) => {
        keys.forEach(requireKey);
        const { id, name } = await chosenProject();
        const path = `/v1/projects/${id}/watch${keys.length === 0 ? '' : `?keys=${keys.join()}`}`;
        const watched = new WatchedConfigs(out, name, keys);
        let isAway = false;
        for (let last = '0'; ; await wait(pauseMs)) {
          try {
            for await (const { id: position, event, data } of api.events(path, last)) {
              if (event !== undefined && data !== undefined) watched.handleEvent(event, data);
              last = position ?? last;
              isAway = false;
            }
          } catch (error) {
            // After a lost connection, the next stream resumes from the last event.
            const isRefused = error instanceof Refusal && !error.isTemporary;
            if (isRefused) throw error;
            if (error instanceof Unreachable && !isAway) out.tell(`${error.message} Retrying.`);
            isAway = true;
          }
        }
      }),
    );

class WatchedConfigs {
  #held: Map<string, Seen> | undefined;

  constructor(
    private readonly out: Output,
    private readonly project: string,
    private readonly keys: readonly string[],
  ) {}

  handleEvent(event: string, data: string): void {
    if (event === 'resync') this.#begin((parseStored(data) as unknown as { items: readonly Seen[] }).items);
    else for (const seen of [parseStored(data)].flat() as unknown as readonly Seen[]) this.#printChange(seen);
  }

  /**
   * Handles a snapshot. The first one sets the initial state; a later one replaces it, and the differences are printed.
   */
  #begin(items: readonly Seen[]): void {
    const [now, before] = [new Map(items.map((seen) => [seen.key, seen])), this.#held];
    if (!before) {
      this.#held = now;
      for (const key of this.keys) if (!now.has(key)) this.out.tell(`${this.project} has no config "${key}" yet.`);
      return this.out.tell(`Watching ${count(items.length, 'config')} in ${this.project}. Press Ctrl-C to stop.`);
    }
    for (const seen of items) if (before.get(seen.key)?.version !== seen.version) this.#printChange(seen);
    for (const { key, version } of before.values()) if (!now.has(key)) this.#printChange({ key, version });
  }

  #printChange(seen: Seen): void {
    const { key, version, content } = seen;
    const before = this.#held?.get(key)?.content;
    if (content === undefined) this.#held?.delete(key);
    else this.#held?.set(key, seen);
    const told = { key, version, content: content ?? null, ...(content === undefined && { deleted: true }) };
    if (this.out.format === 'json') this.out.json(jsonText(told));
    else if (this.out.format === 'yaml') this.out.raw(`---\n${yamlText(told)}`);
    else if (content === undefined) this.out.print(`${key}  deleted`);
    else if (before === undefined) this.out.print(`${key} ${version}  + ${jsonText(content)}`);
    else this.out.print(`${key} ${version}  ${describeDifference(before, content)}`);
  }
}

function describeDifference(before: JsonValue, content: JsonValue): string {
  const changes = describeChanges(changesBetween(before, content));
  if (changes.length > 0) return changes.join(', ');
  return secretPlaces(content).next().done
    ? 'content unchanged'
    : 'content unchanged; a referenced secret may have been rotated';
}
