export const INVARIANTS = [
  'Election Safety',
  'Leader Append-Only',
  'Log Matching',
  'Leader Completeness',
  'Own Term Commits',
  'State Machine Safety',
  'Monotone Commit',
  'Monotone Applied',
  'Single Pending Change',
  'Latest Configuration Applies',
  'Acknowledged Is Durable',
  'Promised Is Durable',
  'One Vote Per Term',
  'Applied Is Synced',
  'Linearizable Reads',
  'Damage Is Detected',
  'Progress',
] as const;

export type Invariant = (typeof INVARIANTS)[number];

/** Thrown when an invariant is violated. */
export class Violation extends Error {
  override readonly name = 'Violation';

  constructor(
    readonly invariant: Invariant,
    readonly detail: string,
  ) {
    super(`${invariant}: ${detail}`);
  }
}

export function require(condition: boolean, invariant: Invariant, detail: () => string): asserts condition {
  if (!condition) throw new Violation(invariant, detail());
}
