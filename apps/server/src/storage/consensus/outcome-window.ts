import type { RejectionCode, RejectionDetail } from '../../common/problems/rejected';
import type { CommandResult } from './command';
import { CommandOutcomeEntity } from './tables/command-outcome.entity';
import { defineHistory } from './state/table-definition';

export const commandOutcomes = defineHistory<CommandOutcomeEntity>({
  name: 'command_outcomes',
  entity: CommandOutcomeEntity,
  key: ['index'],
});

export type Outcome<Result extends CommandResult = CommandResult> =
  | { readonly status: 'applied'; readonly result: Result }
  | { readonly status: 'rejected'; readonly code: RejectionCode; readonly detail: RejectionDetail };

export interface StoredOutcome {
  readonly index: number;
  readonly fingerprint: string;
  readonly outcome: Outcome;
}

/** For how many log indexes a retried command gets its original outcome. Must be the same on every node. */
export const windowLength = 65_536;

/**
 * Returns true for an unkeyed fingerprint (a base64url SHA-256), as older releases store. Keyed fingerprints contain a
 * colon.
 */
export const isPlainHash = (fingerprint: string): boolean => /^[\w-]{43}$/.test(fingerprint);

/** Builds the SQL clause that skips outcomes that have left the window but are still in the database. */
export const outcomesInWindow = (index: number, length: number): string =>
  `WHERE index > ${index - length} ORDER BY index`;

/**
 * Outcomes are stored as JSON strings, because there are many of them, they live long, and the garbage collector would
 * keep visiting every object.
 */
interface SerializedOutcome {
  readonly commandId: string;
  readonly index: number;
  fingerprint: string;
  readonly outcomeJson: string;
}

/**
 * The exactly-once window: the first outcome of each recent command, by command ID, so that a retried command is not
 * applied twice. Outcomes are evicted by log index rather than by time, so that every node evicts the same ones.
 */
export class OutcomeWindow {
  readonly #byCommandId = new Map<string, SerializedOutcome>();
  /**
   * Outcomes in log order. Iterating the map would be too slow, because finding its first entry means skipping all
   * deleted ones.
   */
  #order: SerializedOutcome[] = [];
  #evictedCount = 0;

  constructor(readonly length: number = windowLength) {}

  get size(): number {
    return this.#byCommandId.size;
  }

  find(commandId: string): StoredOutcome | undefined {
    const stored = this.#byCommandId.get(commandId);
    return (
      stored && {
        index: stored.index,
        fingerprint: stored.fingerprint,
        outcome: JSON.parse(stored.outcomeJson) as Outcome,
      }
    );
  }

  /** Returns true if, at `index`, the outcome of a command proposed at `birthIndex` may already have been evicted. */
  mayHaveEvicted(birthIndex: number, index: number): boolean {
    return birthIndex <= index - this.length;
  }

  /** Adds an outcome, in the JSON form that `command_outcomes` stores. Must be called in log order. */
  add(commandId: string, index: number, fingerprint: string, outcomeJson: string): void {
    const stored = { commandId, index, fingerprint, outcomeJson };
    this.#byCommandId.set(commandId, stored);
    this.#order.push(stored);
  }

  /** Replaces the fingerprints for which `matches` returns true, and returns how many were replaced. */
  replaceFingerprints(matches: (fingerprint: string) => boolean, replace: (fingerprint: string) => string): number {
    let count = 0;
    for (const stored of this.#byCommandId.values()) {
      if (stored.fingerprint === stored.commandId || !matches(stored.fingerprint)) continue;
      stored.fingerprint = replace(stored.fingerprint);
      count += 1;
    }
    return count;
  }

  /** Evicts the outcomes that have left the window at this index. */
  evict(index: number): void {
    for (let oldest = this.#order[this.#evictedCount]; oldest; oldest = this.#order[this.#evictedCount]) {
      if (oldest.index > index - this.length) break;
      this.#byCommandId.delete(oldest.commandId);
      this.#evictedCount += 1;
    }
    if (this.#evictedCount < this.length) return;
    this.#order = this.#order.slice(this.#evictedCount);
    this.#evictedCount = 0;
  }
}
