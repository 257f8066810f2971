// Decides for which configs the agent's service needs a restart or reload. It compares two sets of values:
//
// - latest: those that the agent has last written to the service's files and variables
// - running: those that the service got at its last load, which is a start, restart or reload
//
// A config is untried while its two values differ. It is uncertain if the agent cannot tell which value the service
// has, for example after a failed reload. In both cases it is outdated, and needs a load.
// A candidate is a value that a rollout is trying, and that has not been published.
// `ServiceLoads` records the writes and loads. Times are from the agent's `performance.now()`.
import type { TurnCandidate } from './turn-messages';

/** The part of a config that the service gets at a load (see `selectDelivered`). */
export interface DeliveredConfig {
  /** The content, or its environment variables. If two of these strings are equal, the service sees no difference. */
  readonly text: string;
  /** The config's published version, even if the text is a candidate. Null if none is published. */
  readonly version: number | null;
  readonly candidate?: TurnCandidate | undefined;
}

export type DeliveredConfigs = ReadonlyMap<string, DeliveredConfig>;

interface TrackedConfig extends DeliveredConfig {
  /** Set if the config's write is unfinished, so that its file may hold either the old or the new text. */
  readonly isUnwritten?: true;
}

type TrackedConfigs = ReadonlyMap<string, TrackedConfig>;

export class RunningValues {
  #latest: TrackedConfigs = new Map();
  #running: TrackedConfigs = new Map();
  /** The configs that have changed since the last write began, or that it failed to write. */
  #unwrittenKeys = new Set<string>();
  #uncertainKeys = new Set<string>();
  /** Whether the service may run with a candidate that `#running` does not show. */
  #mayRunUnknownCandidate = false;
  /** When the service got the running text of each config. */
  readonly #loadedAt = new Map<string, number>();

  constructor(
    private readonly now: () => number,
    /** Whether the candidate's rollout has finished, which makes the candidate the published value. */
    private readonly wasPublished: (key: string, candidate: DeliveredConfig) => boolean,
  ) {}

  get isFullyWritten(): boolean {
    return this.#unwrittenKeys.size === 0;
  }

  get isUncertain(): boolean {
    return this.#uncertainKeys.size > 0;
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
    return [...new Set([...this.untriedKeys, ...this.#uncertainKeys])].sort();
  }

  get mayRunCandidate(): boolean {
    return this.#mayRunUnknownCandidate || this.#candidatesAmong(this.#running).length > 0;
  }

  /** Whether the service may still run with a candidate that its rollout has withdrawn, for example after a halt. */
  get runsWithdrawnCandidate(): boolean {
    // If no candidate is current, the unknown one cannot be current either.
    if (this.#mayRunUnknownCandidate && this.latestCandidates.length === 0) return true;
    // The latest value differs from the running candidate, and is a published value instead of a newer candidate.
    const isWithdrawn = ({ key }: TurnCandidate): boolean => this.isUntried(key) && !this.#latest.get(key)?.candidate;
    return this.#candidatesAmong(this.#running).some(isWithdrawn);
  }

  isUntried(key: string): boolean {
    return !isSame(this.#running.get(key), this.#latest.get(key));
  }

  /**
   * Returns when the service began to run with a change that the agent received at `changedAt`, or undefined if it has
   * not.
   */
  findTriedAt(key: string, changedAt: number): number | undefined {
    if (this.isUntried(key)) return undefined;
    const loadedAt = this.#loadedAt.get(key);
    // The config was never part of a load. The service can only read it from the agent's HTTP port, which serves a
    // change immediately.
    if (loadedAt === undefined) return changedAt;
    // An earlier load cannot have included the change.
    return loadedAt >= changedAt ? loadedAt : undefined;
  }

  /** Records that these configs have new values, which are not written yet. */
  recordChange(keys: readonly string[]): void {
    for (const key of keys) this.#unwrittenKeys.add(key);
  }

  /**
   * Records the values after a write, and the configs that it left unwritten. Returns whether the values differ from
   * those after the previous write.
   */
  recordWrite(configs: DeliveredConfigs, unwrittenKeys: ReadonlySet<string>): boolean {
    const previous = this.#latest;
    this.#unwrittenKeys = new Set(unwrittenKeys);
    this.#latest = this.#flagUnwritten(configs);
    return findDifferences(previous, this.#latest).length > 0;
  }

  /** Records that the service is given the latest values. */
  recordLoad(): void {
    const loaded = this.#flagUnwritten(this.#latest);
    for (const key of findDifferences(this.#running, loaded)) this.#loadedAt.set(key, this.now());
    this.#running = loaded;
    this.#uncertainKeys = new Set();
    this.#mayRunUnknownCandidate = false;
  }

  /** Records that the service's values of these configs (by default all) are unknown until the next load. */
  markUncertain(keys: Iterable<string> = this.#latest.keys()): void {
    for (const key of keys) {
      this.#uncertainKeys.add(key);
      if (this.#latest.get(key)?.candidate) this.#mayRunUnknownCandidate = true;
    }
  }

  /** Records that the service may still run with an earlier candidate, as when the reload that replaces it fails. */
  markCandidateUncertain(): void {
    this.#mayRunUnknownCandidate = true;
  }

  /** Omits published candidates. Publishing changes no content, so `configs` may still mark them as candidates. */
  #candidatesAmong(configs: DeliveredConfigs): readonly TurnCandidate[] {
    const unpublished = [...configs].filter(([key, config]) => !this.wasPublished(key, config));
    return unpublished.flatMap(([, { candidate }]) => candidate ?? []);
  }

  #flagUnwritten(configs: TrackedConfigs): TrackedConfigs {
    const flagged = new Map(configs);
    for (const [key, config] of configs)
      if (this.#unwrittenKeys.has(key)) flagged.set(key, { ...config, isUnwritten: true });
    return flagged;
  }
}

/**
 * The file of an unwritten config has unknown content, so `text` is ignored. Such a config differs from every written
 * one, so the service needs a load once the write succeeds. Two unwritten configs are equal, so a service that has
 * loaded such a file is not reloaded again until then.
 */
function isSame(a: TrackedConfig | undefined, b: TrackedConfig | undefined): boolean {
  if (a?.isUnwritten || b?.isUnwritten) return a?.isUnwritten === b?.isUnwritten;
  return a?.text === b?.text;
}

function findDifferences(a: TrackedConfigs, b: TrackedConfigs): readonly string[] {
  const allKeys = new Set([...a.keys(), ...b.keys()]);
  return [...allKeys].filter((key) => !isSame(a.get(key), b.get(key))).sort();
}
