import type { Caller } from '../../../common/caller';
import { reject } from '../../../common/problems/rejected';
import type { AuditNote } from '../../../storage/consensus/command';
import type { StateView } from '../../../storage/consensus/state/state';
import { projects } from '../../../access/projects/projects.table';
import { roleOf } from '../../../access/roles/roles.permissions';
import { requireActor } from '../../../access/users/users.permissions';
import type { Rollout, RolloutEntity } from '../../../content/pending-changes/rollout.entity';
import { activeRolloutOf } from '../../../content/write-gate/rollout.rules';

export interface RolloutResult {
  readonly requestId: string;
  readonly projectId: string;
  readonly title: string;
}

export const resultOf = ({ requestId, projectId, title }: Rollout): RolloutResult => ({ requestId, projectId, title });

export const rolloutAuditNote = (verb: string, requestId: string, result: RolloutResult | null): AuditNote => ({
  subject: { type: 'request', id: requestId, projectId: result?.projectId ?? null },
  summary: result ? `${verb} rollout ${JSON.stringify(result.title)}` : `${verb} rollout`,
});

export const isVisible = (state: StateView, caller: Caller, projectId: string): boolean =>
  state.of(projects).get(projectId) !== undefined &&
  (requireActor(state, caller).isAdmin || roleOf(state, caller, projectId) !== null);

/** Reports the rollout as not found unless the caller has a role in its project. */
export function requireVisible<Row extends Rollout>(
  state: StateView,
  caller: Caller,
  rollout: Row | null | undefined,
): Row {
  return rollout && isVisible(state, caller, rollout.projectId) ? rollout : reject('rollout-not-found');
}

/** Names the exact state that the leader has judged, so that a halt or pause in the meantime wins. */
export interface JudgedState {
  readonly requestId: string;
  readonly modIndex: number;
}

export function requireUnchanged(state: StateView, { requestId, modIndex }: JudgedState): RolloutEntity {
  const rollout = activeRolloutOf(state, requestId);
  return rollout?.modIndex === modIndex
    ? rollout
    : reject('rollout-not-ready', 'The rollout has changed in the meantime.');
}
