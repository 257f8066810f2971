/** The current configs of all projects that the agent watches. */
export interface AgentValues {
  /**
   * Returns undefined if the config does not exist. `text` is JSON with numbers at full precision; `version` is null
   * for a default.
   */
  get(key: string): { readonly text: string; readonly version: number | null } | undefined;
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
  };
}
