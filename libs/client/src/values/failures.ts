export type FailureKind = 'listener' | 'parse' | 'reload' | 'crash';

/** A published value that the service failed to apply. It has no message, because an error can quote a secret. */
export interface Failure {
  readonly key: string;
  readonly kind: FailureKind;
}

const maxReportedFailures = 20;

/**
 * The configs whose published values are failing now. They fail in this process or, if this client is part of
 * `cg agent`, in the separate service that the agent manages.
 */
export class Failures {
  readonly #ofThisProcess = new Map<string, FailureKind>();
  #ofAgentService: ReadonlyMap<string, FailureKind> = new Map();
  #onChange: () => void = () => undefined;

  /** The most recent failures, at most one for each config. */
  get latest(): readonly Failure[] {
    const kinds = new Map([...this.#ofThisProcess, ...this.#ofAgentService]);
    return Array.from(kinds, ([key, kind]) => ({ key, kind })).slice(-maxReportedFailures);
  }

  /** True while this process cannot parse a published value. The agent keeps its service's last valid files itself. */
  get hasInvalidValue(): boolean {
    return [...this.#ofThisProcess.values()].includes('parse');
  }

  onChange(callback: () => void): void {
    this.#onChange = callback;
  }

  /** Records a failure in this process. It lasts until the config changes. */
  add(key: string, kind: FailureKind): void {
    if (this.#ofThisProcess.has(key)) return;
    this.#ofThisProcess.set(key, kind);
    this.#onChange();
  }

  clear(key: string): void {
    if (this.#ofThisProcess.delete(key)) this.#onChange();
  }

  /** Replaces the failures of the agent's service. A change does not clear them, because it applies only later. */
  setExternal(kinds: ReadonlyMap<string, FailureKind>): void {
    const previous = this.#ofAgentService;
    this.#ofAgentService = kinds;
    const isSame = kinds.size === previous.size && [...kinds].every(([key, kind]) => previous.get(key) === kind);
    if (!isSame) this.#onChange();
  }
}
