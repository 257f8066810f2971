import { groupBy } from '../../../apps/server/src/common/group-by';
import { defaultLimit, searchLinearization, type Verdict } from './linearizability';
import { isUnknown, type Operation } from './operation';
import { explainFailure } from './explain-failure';
import { type ConfigState, versionedConfig } from './versioned-config';

export interface CheckedHistory {
  readonly operations: number;
  readonly keys: number;
  /** The total number of configurations visited by all searches. */
  readonly configurations: number;
  /** An explanation for each key that is not linearizable, and a line for each undecided key. */
  readonly failures: readonly string[];
}

/** Linearizability is a local property (Herlihy and Wing 1990), so each key is checked separately. */
export function checkHistory(history: readonly Operation[], limit = defaultLimit): CheckedHistory {
  const failures: string[] = [];
  let configurations = 0;
  const keys = groupBy(history, ({ key }) => key);
  for (const [key, operations] of keys) {
    const verdict = checkConfig(operations, limit);
    configurations += verdict.configurations;
    if (verdict.type === 'undecided')
      failures.push(`config "${key}": undecided after ${verdict.configurations} configurations`);
    if (verdict.type === 'not-linearizable') failures.push(explainFailure(shortestFailingPrefix(operations, limit)));
  }
  return { operations: history.length, keys: keys.size, configurations, failures };
}

/** Checks the history of one config. */
export function checkConfig(operations: readonly Operation[], limit = defaultLimit): Verdict<ConfigState, Operation> {
  const relevant = operations.filter((operation) => !(operation.action.type === 'read' && isUnknown(operation)));
  return searchLinearization(versionedConfig(relevant), relevant, limit);
}

export interface FailingPrefix {
  readonly operations: readonly Operation[];
  /** The operation whose response cannot be linearized. */
  readonly last: Operation;
  readonly verdict: Extract<Verdict<ConfigState, Operation>, { type: 'not-linearizable' }>;
}

/** Every prefix of a linearizable history is linearizable, so binary search finds the shortest one that is not. */
export function shortestFailingPrefix(operations: readonly Operation[], limit = defaultLimit): FailingPrefix {
  const returns = operations.filter((operation) => !isUnknown(operation)).sort((a, b) => a.returned - b.returned);
  const failingPrefixOf = (length: number): FailingPrefix | undefined => {
    const last = returns[length - 1];
    if (last === undefined) return undefined;
    const prefix = prefixUntil(operations, last.returned);
    const verdict = checkConfig(prefix, limit);
    return verdict.type === 'not-linearizable' ? { operations: prefix, last, verdict } : undefined;
  };
  let [good, bad] = [0, returns.length];
  let shortest = failingPrefixOf(bad);
  if (shortest === undefined) throw new Error('the history is linearizable');
  while (bad - good > 1) {
    const middle = (good + bad) >> 1;
    const prefixFailure = failingPrefixOf(middle);
    if (prefixFailure === undefined) good = middle;
    else [bad, shortest] = [middle, prefixFailure];
  }
  return shortest;
}

/** Returns the history as known at that time: operations still in flight have no outcome yet. */
function prefixUntil(operations: readonly Operation[], time: number): readonly Operation[] {
  return operations
    .filter(({ called }) => called <= time)
    .map((operation) =>
      operation.returned <= time
        ? operation
        : { ...operation, outcome: { type: 'unknown' }, returned: Infinity, returnedMs: Infinity },
    );
}
