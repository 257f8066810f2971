import { getHeapStatistics } from 'node:v8';
import { reject } from '../../common/problems/rejected';
import type { State } from './state/state';

const mebibyte = 1024 ** 2;
/** The heap that a node needs with an empty state. */
const baseHeapBytes = 128 * mebibyte;
/** A node holds two states while it installs a snapshot, and requests and caches need about as much as a third. */
const heapBytesPerStateByte = 3;
const minDefaultBytes = 16 * mebibyte;
/** Smaller edits always pass, so that a full node still lets users turn off a feature. A new row is always larger. */
const maxSmallEditBytes = 256;
/** A refusal mentions deleted projects and schemas if they hold at least this share of the budget. */
const notableDeletedShare = 0.05;

/** A state can be somewhat over its budget, and a node that holds only one copy of it has room for twice the budget. */
export const restoreLimitOf = (budgetBytes: number): number => 2 * budgetBytes;

/** Returns MAX_STATE_BYTES, or else the budget that suits the heap limit of this process. */
export function stateBudgetOf(
  maxStateBytes: number | null,
  heapLimitBytes = getHeapStatistics().heap_size_limit,
): number {
  const defaultBytes = Math.floor((heapLimitBytes - baseHeapBytes) / heapBytesPerStateByte);
  return maxStateBytes ?? Math.max(minDefaultBytes, defaultBytes);
}

export const formatMebibytes = (bytes: number): string => `${(bytes / mebibyte).toFixed(1)} MiB`;

export interface BudgetTerms {
  /** The caller states that the write restores an earlier state. That is not verified, so it only raises the limit. */
  readonly isRollback?: boolean | undefined;
}

/** Memory that is set aside for a write until the write has been applied or has failed. */
export interface Reservation extends Disposable {
  /** Gives back the part that has since become part of the state. */
  release(bytes: number): void;
}

/**
 * Keeps writes from growing the state beyond this node's memory. Only the proposer asks it, never `apply`, so nodes with
 * different budgets stay identical, and a state that exceeds the budget is still loaded and served.
 */
export class StateBudget {
  #reservedBytes = 0;

  constructor(
    readonly maxBytes: number,
    private readonly getState: () => Pick<State, 'bytes' | 'deletedBytes'>,
  ) {}

  /** Rejects with `state-too-large` unless the state can grow by this much, in addition to the writes in progress. */
  require(growthBytes: number, { isRollback }: BudgetTerms = {}): void {
    const limitBytes = isRollback ? restoreLimitOf(this.maxBytes) : this.maxBytes;
    const usedBytes = this.getState().bytes + this.#reservedBytes;
    if (growthBytes <= maxSmallEditBytes || usedBytes + growthBytes <= limitBytes) return;
    const growth = growthBytes < mebibyte ? `${Math.ceil(growthBytes / 1024)} KiB` : formatMebibytes(growthBytes);
    const rollbackNote = isRollback ? ' A rollback may use up to twice the budget.' : '';
    reject(
      'state-too-large',
      `This write needs at least ${growth} of memory, but the node has already used ${formatMebibytes(usedBytes)} of ` +
        `its budget of ${formatMebibytes(this.maxBytes)}.${rollbackNote} Delete configs that you no longer need, or ` +
        'ask an operator to give all nodes more memory (see MAX_STATE_BYTES).' +
        this.#describeDeletedRows(),
    );
  }

  /** Names no project, because the caller may not be allowed to see it. */
  #describeDeletedRows(): string {
    const { deletedBytes } = this.getState();
    if (deletedBytes < notableDeletedShare * this.maxBytes) return '';
    return (
      ` Deleted projects and schemas still hold ${formatMebibytes(deletedBytes)}, until 24 hours after their ` +
      "deletion. To free a project's memory now, restore it, delete its configs, and delete it again."
    );
  }

  /** Like `require`, but keeps concurrent writes from counting on the same memory. */
  reserve(growthBytes: number, terms: BudgetTerms = {}): Reservation {
    this.require(growthBytes, terms);
    let remainingBytes = Math.max(0, growthBytes);
    this.#reservedBytes += remainingBytes;
    const release = (bytes: number): void => {
      // A negative amount takes memory that the write has freed, and will need again.
      const releasedBytes = Math.min(bytes, remainingBytes);
      remainingBytes -= releasedBytes;
      this.#reservedBytes -= releasedBytes;
    };
    return { release, [Symbol.dispose]: () => release(remainingBytes) };
  }
}
