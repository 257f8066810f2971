/** The current configs of all projects that the agent watches. */
export interface AgentValues {
  /**
   * Returns undefined if the config does not exist. `text` is JSON with numbers at full precision; `version` is null
   * for a default.
   */
  get(key: string): { readonly text: string; readonly version: number | null } | undefined;
  keys(): readonly string[];
  /** The worst `LiveConfigs.status` of all projects. It is `defaults` with index 0 until every project has loaded. */
  readonly status: {
    readonly source: 'live' | 'cache' | 'defaults';
    readonly index: number;
    readonly ageMs: number;
    readonly unavailable?: readonly string[];
  };
}
