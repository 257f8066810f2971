import type { Operation } from './operation';

/** The state of a config. A deletion also consumes a version, and versions are never reused. */
export interface ConfigState {
  readonly version: number;
  /** Null if the config was never created or has been deleted. */
  readonly value: string | null;
}

/** The sequential specification of an object. */
export interface Specification<State, Op> {
  readonly initial: State;
  /**
   * Returns the state after `operation`, or the same object if nothing changes. Returns undefined if the operation's
   * response is impossible in this state, or if its outcome is unknown and it would change nothing.
   */
  step(state: State, operation: Op): State | undefined;
  /** Equal states have equal keys. */
  keyOf(state: State): string;
  /** Whether the operation can no longer change this state or any later one. */
  isSpent(state: State, operation: Op): boolean;
}

/** Returns the specification of one config for this history. */
export function versionedConfig(history: readonly Operation[]): Specification<ConfigState, Operation> {
  const acknowledgedVersions = findAcknowledgedVersions(history);
  return {
    initial: { version: 0, value: null },
    step: (state, operation) => step(state, operation, acknowledgedVersions),
    keyOf: ({ version, value }) => `${version}=${JSON.stringify(value)}`,
    isSpent: ({ version }, { action }) =>
      (action.type === 'write' || action.type === 'delete') &&
      action.expectedVersion !== null &&
      action.expectedVersion < version,
  };
}

/**
 * Returns the versions created by acknowledged changes. No other change can have created them, which prunes the search.
 */
function findAcknowledgedVersions(history: readonly Operation[]): ReadonlySet<number> {
  const acknowledgedVersions = new Set<number>();
  for (const { action, outcome } of history) {
    if (outcome.type !== 'done') continue;
    if (outcome.version !== null) acknowledgedVersions.add(outcome.version);
    else if (action.type === 'delete' && action.expectedVersion !== null)
      acknowledgedVersions.add(action.expectedVersion + 1);
  }
  return acknowledgedVersions;
}

function step(
  state: ConfigState,
  { action, outcome }: Operation,
  acknowledgedVersions: ReadonlySet<number>,
): ConfigState | undefined {
  if (action.type === 'read') return matchesState(state, outcome) ? state : undefined;
  const expected = action.type === 'create' ? null : action.expectedVersion;
  const meetsExistenceCondition = (action.type === 'create') === (state.value === null);
  const takesEffect = meetsExistenceCondition && (expected === null || expected === state.version);
  const next = { version: state.version + 1, value: action.type === 'delete' ? null : action.value };
  switch (outcome.type) {
    case 'unknown':
      return takesEffect && !acknowledgedVersions.has(next.version) ? next : undefined;
    case 'done':
      if (!takesEffect) return undefined;
      if (outcome.version === null)
        return expected === null && acknowledgedVersions.has(next.version) ? undefined : next;
      return outcome.version === next.version ? next : undefined;
    case 'missing':
      return action.type !== 'create' && state.value === null ? state : undefined;
    case 'taken':
      return action.type === 'create' && state.value !== null ? state : undefined;
    case 'conflict': {
      if (!meetsExistenceCondition || action.type === 'create' || takesEffect) return undefined;
      return outcome.currentVersion === null || outcome.currentVersion === state.version ? state : undefined;
    }
    case 'outdated':
      return expected !== state.version && outcome.currentVersion === state.version ? state : undefined;
    case 'found':
      return undefined; // A write never has this outcome.
  }
}

function matchesState({ version, value }: ConfigState, outcome: Operation['outcome']): boolean {
  if (outcome.type === 'missing') return value === null;
  return outcome.type === 'found' && outcome.version === version && outcome.value === value;
}
