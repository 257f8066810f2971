import { groupBy } from '../../../apps/server/src/common/group-by';
import { formatOperation } from './explain-failure';
import type { Operation } from './operation';

/** A read from one node's local state. */
export interface LocalRead extends Operation {
  readonly action: { readonly type: 'read' };
  /** The maximum accepted staleness, or null for any. */
  readonly maxStalenessMs: number | null;
  /** The log index that the node had to reach before responding, or null for any. */
  readonly minIndex: number | null;
  /** Whether `minIndex` is the index of the client's last write to this config, made through another node. */
  readonly isOfOwnWrite: boolean;
  /** The log index that the response reflects (X-Config-Index). */
  readonly index: number;
}

/** An acknowledged change, with the log index from its response. */
export interface IndexedChange {
  readonly operation: Operation;
  readonly index: number;
}

/**
 * Checks the guarantees of local reads: a node never goes back in time, no response is staler than allowed, and none
 * precedes the requested index.
 */
export function checkLocalReads(
  reads: readonly LocalRead[],
  changes: readonly IndexedChange[],
  operations: readonly Operation[],
): readonly string[] {
  return [
    ...findNonMonotonic(reads),
    ...findTooStale(reads, changes),
    ...reads.filter(beforeMinIndex).map(minIndexText),
    ...findContradictions(reads, changes),
    ...findVanished(reads, changes, operations),
  ];
}

/** Finds reads that started after another read on the same node had ended, but saw older state. */
function findNonMonotonic(reads: readonly LocalRead[]): readonly string[] {
  const failures: string[] = [];
  for (const nodeReads of groupBy(reads, ({ node }) => node).values()) {
    const byReturn = [...nodeReads].sort((a, b) => a.returned - b.returned);
    let ended = 0;
    let newest: LocalRead | undefined;
    for (const read of [...nodeReads].sort((a, b) => a.called - b.called)) {
      for (let other = byReturn[ended]; other && other.returned < read.called; other = byReturn[++ended])
        if (newest === undefined || other.index > newest.index) newest = other;
      if (newest !== undefined && read.index < newest.index)
        failures.push(
          `back in time from index ${newest.index} to ${read.index}: ${formatOperation(newest)}; then ${formatOperation(read)}`,
        );
    }
  }
  return failures;
}

/** Finds reads that missed a change acknowledged more than `maxStalenessMs` before they started. */
function findTooStale(reads: readonly LocalRead[], changes: readonly IndexedChange[]): readonly string[] {
  const byReturn = [...changes].sort((a, b) => a.operation.returnedMs - b.operation.returnedMs);
  const bounded = reads
    .filter((read): read is LocalRead & { maxStalenessMs: number } => read.maxStalenessMs !== null)
    .sort((a, b) => a.calledMs - a.maxStalenessMs - (b.calledMs - b.maxStalenessMs));
  const failures: string[] = [];
  let ended = 0;
  let newest: IndexedChange | undefined;
  for (const read of bounded) {
    const cutoffMs = read.calledMs - read.maxStalenessMs;
    for (let change = byReturn[ended]; change && change.operation.returnedMs < cutoffMs; change = byReturn[++ended])
      if (newest === undefined || change.index > newest.index) newest = change;
    if (newest !== undefined && read.index < newest.index)
      failures.push(
        `older than ${read.maxStalenessMs} ms: index ${read.index}, but ${newest.index} was acknowledged: ${formatOperation(newest.operation)}; then ${formatOperation(read)}`,
      );
  }
  return failures;
}

const beforeMinIndex = ({ index, minIndex }: LocalRead): boolean => minIndex !== null && index < minIndex;

const minIndexText = (read: LocalRead): string =>
  `index ${read.index} instead of ${read.minIndex}: ${formatOperation(read)}`;

/** Finds responses that contradict their own index. They must reflect every acknowledged change up to it. */
function findContradictions(reads: readonly LocalRead[], changes: readonly IndexedChange[]): readonly string[] {
  const changesOf = groupBy(changes, ({ operation }) => operation.key);
  const failures: string[] = [];
  for (const read of reads) {
    const { outcome } = read;
    if (outcome.type !== 'found') continue;
    for (const { operation, index } of changesOf.get(read.key) ?? []) {
      if (operation.outcome.type !== 'done' || operation.outcome.version === null) continue;
      const { version } = operation.outcome;
      const isMissed = index <= read.index && version > outcome.version;
      const hasWrongValue =
        version === outcome.version && 'value' in operation.action && operation.action.value !== outcome.value;
      if (isMissed || hasWrongValue)
        failures.push(`index ${read.index} without ${formatOperation(operation)}: ${formatOperation(read)}`);
    }
  }
  return failures;
}

/**
 * Finds configs that are wrongly missing. A config may be missing only if it was created after the response's index, or
 * may have been deleted since.
 */
function findVanished(
  reads: readonly LocalRead[],
  changes: readonly IndexedChange[],
  operations: readonly Operation[],
): readonly string[] {
  const changesOf = groupBy(changes, ({ operation }) => operation.key);
  const deletesOf = groupBy(operations.filter(mayHaveDeleted), ({ key }) => key);
  return reads.flatMap((read) => {
    if (read.outcome.type !== 'missing') return [];
    const deletes = deletesOf.get(read.key) ?? [];
    const isExplained = ({ called }: Operation): boolean =>
      deletes.some((other) => other.returned > called && other.called < read.returned);
    const writes = (changesOf.get(read.key) ?? []).filter(
      ({ operation, index }) => index <= read.index && operation.action.type !== 'delete',
    );
    const lost = writes.find(({ operation }) => !isExplained(operation));
    return lost ? [`index ${read.index} without ${formatOperation(lost.operation)}: ${formatOperation(read)}`] : [];
  });
}

const mayHaveDeleted = ({ action, outcome }: Operation): boolean =>
  action.type === 'delete' && (outcome.type === 'done' || outcome.type === 'unknown');
