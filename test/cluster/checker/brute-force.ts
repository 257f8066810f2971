import type { Interval } from './linearizability';
import type { Specification } from './versioned-config';

/** Tries every possible order. Serves as an oracle for the real search on small histories. */
export function hasLinearization<State, Op extends Interval>(
  specification: Specification<State, Op>,
  operations: readonly Op[],
  state = specification.initial,
): boolean {
  const completed = operations.filter(({ returned }) => returned !== Infinity);
  if (completed.length === 0) return true;
  const firstReturn = Math.min(...completed.map(({ returned }) => returned));
  return operations
    .filter(({ called }) => called <= firstReturn)
    .some((operation) => {
      const next = specification.step(state, operation);
      const rest = operations.filter((other) => other !== operation);
      return next !== undefined && hasLinearization(specification, rest, next);
    });
}
