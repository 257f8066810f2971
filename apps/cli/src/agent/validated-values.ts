import { type AgentConfig, type AgentValues, findFinishedAfter } from './agent-values';

interface ValidatedConfig {
  /** The config in the files, which may be the candidate of a rollout. */
  readonly written: AgentConfig;
  /** The last published config that passed validation. It replaces a candidate whose rollout is halted. */
  readonly fallback: AgentConfig | undefined;
}

/**
 * Remembers the configs that last passed `--validate`. While one published config is invalid, every write of the current
 * values fails. If a rollout is halted during that time, the agent removes its candidate by writing these configs instead.
 */
export class ValidatedValues {
  #configs: ReadonlyMap<string, ValidatedConfig> = new Map();

  /** Replaces the remembered configs with those of a successful write. */
  remember(writtenConfigs: ReadonlyMap<string, AgentConfig>, current: AgentValues): void {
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
      if (latest?.text !== written.text) replacements.set(key, this.#findFallback(key, current) ?? latest);
      // The candidate was published, so the same text stays in the files.
      else if (!latest.isCandidate) replacements.set(key, latest);
    }
    if (replacements.size === 0) return undefined;
    const configs = this.#configs;
    return {
      get: (key) => (replacements.has(key) ? replacements.get(key) : configs.get(key)?.written),
      keys: () => [...configs.keys()],
      status: current.status,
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
