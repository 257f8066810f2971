import type { ReadLevel } from '../../../common/http/request-context';
import { inSpan } from '../../../common/tracing';
import type { NodeObservation } from './node-observation';

/** Measures how long a read waits at the barrier, and wraps the wait in a span. */
export function observeBarrier<T>(
  observation: Pick<NodeObservation, 'onBarrier'>,
  level: ReadLevel,
  wait: () => Promise<T>,
): Promise<T> {
  const barrierWait = inSpan('read barrier', { 'config_guardian.level': level }, wait);
  recordWait(observation, level, barrierWait);
  return barrierWait;
}

const recordedRounds = new WeakSet<Promise<unknown>>();

/** Records the duration of a ReadIndex round once, even though many reads wait for the round. Returns the same promise. */
export function observeRound<T>(observation: Pick<NodeObservation, 'onBarrier'>, round: Promise<T>): Promise<T> {
  if (recordedRounds.has(round)) return round;
  recordedRounds.add(round);
  recordWait(observation, 'linearizable', round);
  return round;
}

function recordWait(
  observation: Pick<NodeObservation, 'onBarrier'>,
  level: ReadLevel,
  barrierWait: Promise<unknown>,
): void {
  const startedAt = performance.now();
  const recordOutcome = (outcome: 'passed' | 'refused') => (): void =>
    observation.onBarrier(level, outcome, (performance.now() - startedAt) / 1000);
  barrierWait.then(recordOutcome('passed'), recordOutcome('refused'));
}
