import type { AgentValues } from '../../../apps/cli/src/agent/agent-values';

/** An agent's values, set directly by a test without a node. */
export class FakeAgentValues implements AgentValues {
  readonly #configs = new Map<string, { readonly text: string; readonly version: number | null }>();
  status: AgentValues['status'] = { source: 'live', index: 7, ageMs: 120.4 };

  /** Takes the content of each config as JSON text. */
  constructor(texts: Readonly<Record<string, string>> = {}) {
    for (const [key, text] of Object.entries(texts)) this.set(key, text);
  }

  set(key: string, text: string, version: number | null = 3): void {
    this.#configs.set(key, { text, version });
  }

  delete(key: string): void {
    this.#configs.delete(key);
  }

  get(key: string): { readonly text: string; readonly version: number | null } | undefined {
    return this.#configs.get(key);
  }

  keys(): readonly string[] {
    return [...this.#configs.keys()];
  }
}
