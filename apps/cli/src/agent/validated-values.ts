// Decides which values to write to the service's files after a write has failed `--validate`.
//
// The validation judges all files together, so one invalid config would block every later change. The agent therefore
// holds back the rejected changes: it writes the last valid values for their configs, and current values for the rest.
// A candidate is a value that a rollout is trying. It must leave the files when its rollout is halted, even then.
import { type AgentConfig, type AgentValues, findFinishedAfter } from './agent-values';

interface ValidatedConfig {
  /** The config in the files, which may be the candidate of a rollout. */
  readonly written: AgentConfig;
  /** The last published config that passed validation. It replaces a candidate whose rollout is halted. */
  readonly fallback: AgentConfig | undefined;
}

type Configs = ReadonlyMap<string, AgentConfig>;
/** The new texts of configs that changed together, by key. A deleted config has none. */
type Change = ReadonlyMap<string, string | undefined>;

/** Remembers the configs that last passed the validation, and the changes that have failed it since. */
export class ValidatedValues {
  #configs: ReadonlyMap<string, ValidatedConfig> = new Map();
  /** Oldest first. */
  #rejectedChanges: readonly Change[] = [];

  get isEmpty(): boolean {
    return this.#configs.size === 0;
  }

  get rejectedKeys(): readonly string[] {
    return this.#rejectedChanges.flatMap((change) => [...change.keys()]);
  }

  /** The last valid value of each rejected config, unless that was written before the agent started. */
  get lastValidConfigs(): Configs {
    const { rejectedKeys } = this;
    const rejected = [...this.#configs].filter(([key]) => rejectedKeys.includes(key));
    return new Map(rejected.map(([key, { written }]) => [key, written]));
  }

  /**
   * Records a failed write, and returns the values to try next: without the oldest rejected change, then without the
   * oldest two, and so on.
   */
  reject(attempted: Configs, current: AgentValues): readonly AgentValues[] {
    const keysByChange = this.#groupChangedKeys(attempted);
    this.#rejectedChanges = keysByChange.map((keys) => new Map(keys.map((key) => [key, attempted.get(key)?.text])));
    const alternatives = keysByChange.map((_keys, position) => {
      const heldBackKeys = keysByChange.slice(0, position + 1).flat();
      return this.#holdBack(heldBackKeys, attempted, current);
    });
    // The last one holds back everything. It only repairs damaged files, which needs their valid values.
    return this.isEmpty ? alternatives.slice(0, -1) : alternatives;
  }

  /** Forgets the rejected changes, except for the oldest `count`. */
  keepRejected(count: number): void {
    this.#rejectedChanges = this.#rejectedChanges.slice(0, count);
  }

  /** Replaces the remembered configs with those of a successful write. */
  remember(writtenConfigs: Configs, current: AgentValues): void {
    const configs = new Map<string, ValidatedConfig>();
    for (const [key, written] of writtenConfigs)
      configs.set(key, { written, fallback: written.isCandidate ? this.#findFallback(key, current) : written });
    this.#configs = configs;
  }

  /** Returns the remembered configs with every ended candidate replaced, or undefined if no candidate has ended. */
  withoutEndedCandidates(current: AgentValues): AgentValues | undefined {
    const replacements = new Map<string, AgentConfig | undefined>();
    for (const [key, { written }] of this.#configs) {
      if (!written.isCandidate) continue;
      const latest = current.get(key);
      // The candidate was withdrawn or replaced, so the last valid published value takes its place.
      if (latest?.text !== written.text) replacements.set(key, this.#findFallback(key, current) ?? latest);
      // The candidate was published, so the same text stays in the files.
      else if (!latest.isCandidate) replacements.set(key, latest);
    }
    if (replacements.size === 0) return undefined;
    const otherKeys = [...this.#configs.keys(), ...this.rejectedKeys].filter((key) => !replacements.has(key));
    return this.#holdBack(otherKeys, replacements, current);
  }

  /** Groups the configs that differ from the valid ones by the change that they arrived with, oldest first. */
  #groupChangedKeys(attempted: Configs): readonly (readonly string[])[] {
    const textOf = (key: string): string | undefined => attempted.get(key)?.text;
    const allKeys = new Set([...attempted.keys(), ...this.#configs.keys()]);
    const changedKeys = [...allKeys].filter((key) => textOf(key) !== this.#configs.get(key)?.written.text);
    // A config stays with an earlier rejected change only while it has the same text.
    const earlierGroups = this.#rejectedChanges.map((change) =>
      changedKeys.filter((key) => change.has(key) && change.get(key) === textOf(key)),
    );
    const earlierKeys = new Set(earlierGroups.flat());
    const latestGroup = changedKeys.filter((key) => !earlierKeys.has(key));
    return [...earlierGroups, latestGroup].filter((keys) => keys.length > 0);
  }

  /** Gives `keys` their last valid values. One that has none counts as unavailable, which leaves its file as it is. */
  #holdBack(
    keys: readonly string[],
    others: ReadonlyMap<string, AgentConfig | undefined>,
    current: AgentValues,
  ): AgentValues {
    const configs = new Map(others);
    for (const key of keys) configs.set(key, this.#configs.get(key)?.written);
    return {
      ...current,
      get: (key) => configs.get(key),
      keys: () => [...configs.keys()],
      status: { ...current.status, unavailable: [...keys, ...(current.status.unavailable ?? [])] },
    };
  }

  #findFallback(key: string, current: AgentValues): AgentConfig | undefined {
    const { written, fallback } = this.#configs.get(key) ?? {};
    if (!written?.isCandidate) return fallback;
    // If the validated candidate has been published since, it is the newest valid config.
    const published = findFinishedAfter(current, key, fallback);
    return published?.text === written.text ? published : fallback;
  }
}
