import type { SpringRequest } from '@config-guardian/protocols';

export interface AgentConfig {
  /** JSON with numbers at full precision. */
  readonly text: string;
  /** Null for a default. A candidate has the version of the value beneath it. */
  readonly version: number | null;
  /** Set if `text` is the candidate of a rollout. */
  readonly isCandidate?: true;
  /** Set if `text` or `publishedText` includes secrets. */
  readonly hasSecrets?: true | undefined;
  /** For a candidate, the text of the value beneath it. */
  readonly publishedText?: string | undefined;
}

/** The current configs of all projects that the agent watches. */
export interface AgentValues {
  /** Returns undefined if the config does not exist. */
  get(key: string): AgentConfig | undefined;
  /** The config's last candidate that was published, even if the config has been changed or deleted since. */
  finishedCandidate?(key: string): AgentConfig | undefined;
  /** Halts the rollouts of these candidates, after which `get` returns the published values. */
  rejectCandidates?(reason: string, keys: string[]): void;
  /** Reports that the published value cannot be served, until it changes. */
  reportInvalid?(key: string): void;
  /** Resolves with the reason if the API key does not permit everything that the request needs. */
  findSpringRefusal?(request: SpringRequest): Promise<string | undefined>;
  keys(): readonly string[];
  /**
   * The least healthy `LiveConfigs.status` among the projects. Until every project has loaded, the source is
   * `defaults` and the index is 0.
   */
  readonly status: {
    readonly source: 'live' | 'cache' | 'defaults';
    readonly index: number;
    readonly ageMs: number;
    readonly unavailable?: readonly string[];
    /** The required configs of `--keys` that the agent has never had. */
    readonly missing?: readonly string[];
  };
}

/** Returns the config's finished candidate if it was published after `known`. */
export function findFinishedAfter(values: AgentValues, key: string, known?: AgentConfig): AgentConfig | undefined {
  const finished = values.finishedCandidate?.(key);
  return (finished?.version ?? 0) > (known?.version ?? 0) ? finished : undefined;
}
