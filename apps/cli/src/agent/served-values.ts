import type { SpringRequest } from '@config-guardian/protocols';
import type { AgentConfig, AgentValues } from './agent-values';
import type { DeliveredConfigs } from './turns/running-values';
import type { WatchedProjects } from './watched-projects';

/** The values of the ports and the environment variables. They follow the files when `--validate` rejects a config. */
export class ServedValues implements AgentValues {
  #lastValid: ReadonlyMap<string, AgentConfig> = new Map();

  constructor(private readonly projects: WatchedProjects) {}

  /** Serves these configs instead of the current ones, and returns whether that changes any value. */
  holdBack(lastValid: ReadonlyMap<string, AgentConfig>): boolean {
    const keys = [...this.#lastValid.keys(), ...lastValid.keys()];
    const before = keys.map((key) => this.get(key)?.text);
    this.#lastValid = lastValid;
    return keys.some((key, n) => this.get(key)?.text !== before[n]);
  }

  get(key: string): AgentConfig | undefined {
    const config = this.projects.get(key);
    return config && (this.#lastValid.get(key) ?? config);
  }

  /** Like `get`, for a config that may turn out not to reach the service. */
  peek(key: string): AgentConfig | undefined {
    const config = this.projects.peek(key);
    return config && (this.#lastValid.get(key) ?? config);
  }

  /** Returns all configs without counting them as used. */
  inspect(): DeliveredConfigs {
    const configs = new Map(this.projects.inspect());
    for (const [key, { text, version, isCandidate }] of this.#lastValid) {
      const current = configs.get(key);
      if (current) configs.set(key, { text, version, candidate: isCandidate && current.candidate });
    }
    return configs;
  }

  keys(): readonly string[] {
    return this.projects.keys();
  }

  get status(): AgentValues['status'] {
    return this.projects.status;
  }

  findSpringRefusal(request: SpringRequest): Promise<string | undefined> {
    return this.projects.findSpringRefusal(request);
  }

  reportInvalid(key: string): void {
    this.projects.reportInvalid(key);
  }

  rejectCandidates(reason: string, keys: string[]): void {
    this.projects.rejectCandidates(reason, keys);
  }
}
