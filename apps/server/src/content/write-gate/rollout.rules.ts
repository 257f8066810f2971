// A rollout tries the new contents of a change request, its "candidates", on more and more instances before publishing.
import { type Rejected, rejectionWithAdvice } from '../../common/problems/rejected';
import type { ApplyContext } from '../../storage/consensus/command';
import type { StateView } from '../../storage/consensus/state/state';
import type { WritableState } from '../../storage/consensus/state/transaction';
import type { Rollout, RolloutEntity, RolloutEventType, RolloutState } from '../pending-changes/rollout.entity';
import { rolloutChanged } from './rollout.events';
import { candidates, rolloutEvents, rollouts } from '../pending-changes/rollouts.table';

export const isActive = ({ state }: Pick<Rollout, 'state'>): boolean => state !== 'halted' && state !== 'finished';

/** `finishing` is internal: the rollout is about to be published, but can still be halted. */
export const publicStateOf = ({ state }: Pick<Rollout, 'state'>): Exclude<RolloutState, 'finishing'> =>
  state === 'finishing' ? 'running' : state;

export const keysOf = ({ keys }: Pick<Rollout, 'keys'>): readonly string[] => JSON.parse(keys) as string[];

export function activeRolloutOf(state: StateView, requestId: string): RolloutEntity | undefined {
  const rollout = state.of(rollouts).get(requestId);
  return rollout && isActive(rollout) ? rollout : undefined;
}

export const activeRolloutsIn = (state: StateView, projectId: string): readonly RolloutEntity[] =>
  [...state.of(rollouts).list('byProject', [projectId])].filter(isActive);

/** Returns the rollout that has a candidate for the config. */
export function rolloutOfConfig(state: StateView, projectId: string, key: string): RolloutEntity | undefined {
  const candidate = state.of(candidates).get(projectId, key);
  return candidate && state.of(rollouts).get(candidate.requestId);
}

export function rolloutRunningError({ requestId, title }: Rollout, key: string): Rejected {
  return rejectionWithAdvice(
    'rollout-running',
    `${key} is in the rollout ${JSON.stringify(title)} (${requestId}).`,
    `Wait until it finishes, or halt it with "cg rollout halt ${requestId}".`,
    { rolloutId: requestId },
  );
}

/** Stores the next state of a rollout, and an event unless `type` is null. A rollout that ends loses its candidates. */
export function saveRollout(
  state: WritableState,
  next: RolloutEntity,
  type: RolloutEventType | null,
  { index, at, actorId }: ApplyContext,
): RolloutEntity {
  const { requestId, projectId } = next;
  const stateChangedAt = state.of(rollouts).get(requestId)?.state === next.state ? next.stateChangedAt : at;
  const rollout = state.of(rollouts).put({ ...next, stateChangedAt, modIndex: index });
  if (!isActive(rollout))
    for (const { key } of state.of(candidates).list('byRequest', [requestId]))
      state.of(candidates).delete(projectId, key);
  const { changeset: _changeset, ...columns } = rollout;
  if (type) state.append(rolloutEvents, { ...columns, index, type, at, actorId });
  state.emit(rolloutChanged({ projectId, ...(type === 'finished' && { finished: rollout }) }));
  return rollout;
}

/** Halts the change request's rollout, if it has an active one. No config is written. */
export function haltRollout(state: WritableState, requestId: string, reason: string, context: ApplyContext): void {
  const rollout = activeRolloutOf(state, requestId);
  if (rollout) saveRollout(state, { ...rollout, state: 'halted', reason }, 'halted', context);
}

/** Halts and forgets the rollout of a change request that is edited or closed. Its events remain. */
export function removeRollout(state: WritableState, requestId: string, reason: string, context: ApplyContext): void {
  haltRollout(state, requestId, reason, context);
  if (state.of(rollouts).get(requestId)) state.of(rollouts).delete(requestId);
}
