import {
  type ConsulEntry,
  type ConsulMap,
  type ConsulMapping,
  defaultConsulMap,
  entriesIn,
  entriesOfConfig,
  type KeyRange,
  mappingsIn,
  sortEntries,
} from '@config-guardian/protocols';
import type { AgentLog } from '../agent-log';
import type { AgentValues } from '../agent-values';
import { RequestError } from '../http/request-error';
import { requireConfig, requireLoaded } from '../http/served-configs';
import type { ConsulIndex } from './consul-index';
import { renderDocument } from './render-document';

export interface ConsulValues extends AgentValues {
  rejectCandidates(reason: string, keys: string[]): void;
}

/**
 * The configs as Consul keys. It reads only the configs that a query covers, because reading a candidate tells the
 * rollout that the service has tried it.
 */
export class ServedKeys {
  /** Without a map, a config stays in the default map after its deletion, so that it hides its copy in the upstream. */
  readonly #seenConfigs = new Set<string>();
  #defaultMap: ConsulMap = [];
  readonly #converted = new Map<ConsulMapping, { readonly text: string; readonly entries: readonly ConsulEntry[] }>();

  constructor(
    private readonly values: ConsulValues,
    private readonly configuredMap: ConsulMap | undefined,
    private readonly index: ConsulIndex,
    private readonly log: AgentLog,
  ) {}

  /** Throws 503 if the map depends on configs that are not loaded yet. */
  get map(): ConsulMap {
    if (this.configuredMap) return this.configuredMap;
    requireLoaded(this.values);
    this.#addToDefaultMap(this.values.status.unavailable ?? []);
    return this.#defaultMap;
  }

  /** Call it when the configs have been loaded, and after each change. */
  refresh(): void {
    const keys = new Set(this.values.keys());
    for (const mapping of this.#converted.keys()) if (!keys.has(mapping.config)) this.#converted.delete(mapping);
    if (!this.configuredMap) return this.#addToDefaultMap([...keys]);
    const missing = this.configuredMap.filter(({ config }) => !keys.has(config) && !this.#isUnavailable(config));
    this.log.warnIfNew(
      'consul keys',
      missing.map(
        ({ path, config }) =>
          `consulKeys maps "${path}" to ${config}, but the agent has no such config or is not permitted to read it.`,
      ),
    );
  }

  /** Returns the sorted entries in the range. Throws rather than leaving out a config that cannot be served. */
  read(range: KeyRange): { readonly entries: readonly ConsulEntry[]; readonly hasCandidate: boolean } {
    requireLoaded(this.values);
    const entries: (readonly ConsulEntry[])[] = [];
    let hasCandidate = false;
    for (const mapping of mappingsIn(this.map, range)) {
      const key = mapping.config;
      const config = this.#isUnavailable(key) ? requireConfig(this.values, key) : this.values.get(key);
      if (!config) continue;
      hasCandidate ||= config.isCandidate === true;
      try {
        entries.push(entriesIn(this.#convert(mapping, config.text), range));
      } catch (error) {
        const message = `Cannot serve ${key} as ${mapping.form} at "${mapping.path}". ${(error as Error).message}`;
        this.log.warnIfNew(`consul ${mapping.path}`, [message]);
        if (config.isCandidate) this.values.rejectCandidates(message, [key]);
        else this.values.reportInvalid?.(key);
        // The rejection also removes the other candidates of the rollout, which may have been read already.
        if (config.isCandidate && !this.values.get(key)?.isCandidate) return this.read(range);
        throw new RequestError(500, 'internal-error', message);
      }
    }
    return { entries: sortEntries(entries.flat()), hasCandidate };
  }

  #convert(mapping: ConsulMapping, text: string): readonly ConsulEntry[] {
    const known = this.#converted.get(mapping);
    if (known?.text === text) return known.entries;
    // `consul watch` runs its handler if any field of an entry differs, so an unchanged value keeps its indexes.
    const previous = new Map(known?.entries.map((entry) => [entry.key, entry]));
    const entries = sortEntries(entriesOfConfig(mapping, text, renderDocument)).map((entry) => {
      const old = previous.get(entry.key);
      if (old?.value === entry.value) return old;
      return { ...entry, createIndex: old?.createIndex ?? this.index.value, modifyIndex: this.index.value };
    });
    this.#converted.set(mapping, { text, entries });
    return entries;
  }

  #isUnavailable(key: string): boolean {
    return this.values.status.unavailable?.includes(key) ?? false;
  }

  #addToDefaultMap(keys: readonly string[]): void {
    const added = keys.filter((key) => !this.#seenConfigs.has(key));
    for (const key of added) this.#seenConfigs.add(key);
    if (added.length > 0) this.#defaultMap = [...this.#defaultMap, ...defaultConsulMap(added)];
  }
}
