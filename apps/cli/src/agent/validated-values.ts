import { type AgentConfig, type AgentValues, findFinishedAfter } from './agent-values';

/**
 * Remembers the configs in the files when they last passed validation. While a published value is invalid, no write of
 * the current values can succeed, and the candidate of a halted rollout must still be removed from the files.
 */
export class ValidatedValues {
  #written: ReadonlyMap<string, AgentConfig> = new Map();
  /** For each candidate in `#written`, the config that was in the files before it. */
  #replaced: ReadonlyMap<string, AgentConfig | undefined> = new Map();

  /** Returns values that record what is read from them, and a function to call if those configs pass. */
  record(values: AgentValues): { readonly recorded: AgentValues; readonly accept: () => void } {
    const read = new Map<string, AgentConfig>();
    const get = (key: string): AgentConfig | undefined => {
      const config = values.get(key);
      if (config) read.set(key, config);
      return config;
    };
    const accept = (): void => {
      this.#replaced = new Map(
        [...read].flatMap(([key, { isCandidate }]) => (isCandidate ? [[key, this.#lastPublished(key, values)]] : [])),
      );
      this.#written = read;
    };
    return { recorded: { get, keys: () => values.keys(), status: values.status }, accept };
  }

  /** Returns the last valid configs without the candidates that have ended, or undefined if none has. */
  withoutEndedCandidates(values: AgentValues): AgentValues | undefined {
    const configs = new Map<string, AgentConfig | undefined>(this.#written);
    const ended = [...this.#replaced.keys()].filter(
      (key) => !values.get(key)?.isCandidate || !this.#isWritten(key, values),
    );
    // A candidate that was published stays.
    for (const key of ended)
      configs.set(
        key,
        (this.#isWritten(key, values) ? undefined : this.#lastPublished(key, values)) ?? values.get(key),
      );
    if (ended.length === 0) return undefined;
    return { get: (key) => configs.get(key), keys: () => [...configs.keys()], status: values.status };
  }

  /** Returns the last published config that passed validation, possibly while it was still a candidate. */
  #lastPublished(key: string, values: AgentValues): AgentConfig | undefined {
    const [written, replaced] = [this.#written.get(key), this.#replaced.get(key)];
    if (!written?.isCandidate) return written;
    const finished = findFinishedAfter(values, key, replaced);
    return finished?.text === written.text ? finished : replaced;
  }

  #isWritten(key: string, values: AgentValues): boolean {
    return values.get(key)?.text === this.#written.get(key)?.text;
  }
}
