import type { TurnCandidate } from './turn-messages';

/** A config, as far as a restart or reload passes it to the service. */
export interface DeliveredConfig {
  /** Equal texts mean that the service would see no difference. */
  readonly text: string;
  readonly version: number | null;
  readonly candidate?: TurnCandidate | undefined;
}

export type DeliveredConfigs = ReadonlyMap<string, DeliveredConfig>;

/** Stands for the text of a config whose write is unfinished, so that its file may hold either value. */
const unsettledText = '\0unsettled';

/** Compares the values that the service was started or reloaded with to the latest ones. */
export class RunningValues {
  #latest: DeliveredConfigs = new Map();
  #running: DeliveredConfigs = new Map();
  /** The configs that have changed since the last write began, or that it failed to write. */
  #unsettledKeys = new Set<string>();
  /** The configs that need a reload even if their texts are equal. */
  #doubtedKeys = new Set<string>();
  #doubtsCandidate = false;
  /** When the service got the running text of each config. */
  readonly #loadedAt = new Map<string, number>();

  constructor(
    private readonly now: () => number,
    /** Whether the rollout of a config's candidate has finished, so that the candidate is no longer one. */
    private readonly wasPublished: (key: string, candidate: DeliveredConfig) => boolean,
  ) {}

  get isSettled(): boolean {
    return this.#unsettledKeys.size === 0;
  }

  get latestCandidates(): readonly TurnCandidate[] {
    return this.#candidatesAmong(this.#latest);
  }

  /** The configs whose latest values the service has not been given. */
  get untriedKeys(): readonly string[] {
    return findDifferences(this.#running, this.#latest);
  }

  /** The configs for which the service needs a restart or reload. */
  get outdatedKeys(): readonly string[] {
    return [...new Set([...this.untriedKeys, ...this.#doubtedKeys])].sort();
  }

  get mayRunCandidate(): boolean {
    return this.#doubtsCandidate || this.#candidatesAmong(this.#running).length > 0;
  }

  get runsWithdrawnCandidate(): boolean {
    const isWithdrawn = ({ key }: TurnCandidate): boolean => this.isUntried(key) && !this.#latest.get(key)?.candidate;
    if (this.#doubtsCandidate && this.latestCandidates.length === 0) return true;
    return this.#candidatesAmong(this.#running).some(isWithdrawn);
  }

  isUntried(key: string): boolean {
    return this.#running.get(key)?.text !== this.#latest.get(key)?.text;
  }

  /** Returns when the service began to run with a change that arrived at `changedAt`, or undefined if it has not. */
  findTriedAt(key: string, changedAt: number): number | undefined {
    if (this.isUntried(key)) return undefined;
    // Any other config reaches the service without a reload.
    const loadedAt = this.#loadedAt.get(key) ?? changedAt;
    return loadedAt >= changedAt ? loadedAt : undefined;
  }

  recordChange(keys: readonly string[]): void {
    for (const key of keys) this.#unsettledKeys.add(key);
  }

  /** Records the values after a write. Returns whether they differ from those after the previous one. */
  recordWrite(configs: DeliveredConfigs, unwrittenKeys: ReadonlySet<string>): boolean {
    const previous = this.#latest;
    this.#unsettledKeys = new Set(unwrittenKeys);
    this.#latest = this.#markUnsettled(configs);
    return findDifferences(previous, this.#latest).length > 0;
  }

  /** Records that the service is given the latest values. */
  recordLoad(): void {
    const loaded = this.#markUnsettled(this.#latest);
    for (const key of findDifferences(this.#running, loaded)) this.#loadedAt.set(key, this.now());
    this.#running = loaded;
    this.#doubtedKeys = new Set();
    this.#doubtsCandidate = false;
  }

  /** Records that the service may run with other values of these configs, until the next load. */
  doubt(keys: Iterable<string> = this.#latest.keys()): void {
    for (const key of keys) {
      this.#doubtedKeys.add(key);
      if (this.#latest.get(key)?.candidate) this.#doubtsCandidate = true;
    }
  }

  /** Records that the service may run with a candidate that is no longer among the values. */
  doubtCandidate(): void {
    this.#doubtsCandidate = true;
  }

  /** A finished rollout changes no text, so it may not cause a write. */
  #candidatesAmong(configs: DeliveredConfigs): readonly TurnCandidate[] {
    const unpublished = [...configs].filter(([key, config]) => !this.wasPublished(key, config));
    return unpublished.flatMap(([, { candidate }]) => candidate ?? []);
  }

  #markUnsettled(configs: DeliveredConfigs): DeliveredConfigs {
    const mark = (key: string, config: DeliveredConfig): DeliveredConfig =>
      this.#unsettledKeys.has(key) ? { ...config, text: unsettledText } : config;
    return new Map(Array.from(configs, ([key, config]) => [key, mark(key, config)]));
  }
}

function findDifferences(a: DeliveredConfigs, b: DeliveredConfigs): readonly string[] {
  return [...new Set([...a.keys(), ...b.keys()])].filter((key) => a.get(key)?.text !== b.get(key)?.text).sort();
}
