/** The current configs of all projects that the agent follows. */
export interface AgentValues {
  /** Undefined if there is none. `text` is JSON with every digit; `version` is null for a default. */
  get(key: string): { readonly text: string; readonly version: number | null } | undefined;
  keys(): readonly string[];
  /** As `LiveConfigs.status`, the worst of all projects. Until all have values: `defaults`, with index 0. */
  readonly status: {
    readonly source: 'live' | 'cache' | 'defaults';
    readonly index: number;
    readonly ageMs: number;
    readonly unavailable?: readonly string[];
  };
}
