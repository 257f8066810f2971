// The commands with which the nodes move a rollout along.
import type { AppliedChangeset, ApplyChangeset } from '../../../changes/changesets/changeset-payload';
import {
  applyAll,
  applyChangesetV1,
  applyUnlessNoOp,
} from '../../../changes/changesets/commands/apply-changeset.command';
import { closeIfUndone, recordPublished } from '../../../changes/changesets/publication.rules';
import { reject } from '../../../common/problems/rejected';
import { activeRolloutOf, saveRollout } from '../../../content/write-gate/rollout.rules';
import { changeRequests } from '../../../content/pending-changes/change-request.table';
import { defineCommand, theSystem } from '../../../storage/consensus/command';
import type { InstanceName } from '../../judging/process.rules';
import { withoutLostLinks } from '../rule/consumers.rules';
import { type AppProgress, appsOf, isLastStage } from '../rule/progress.rules';
import {
  type JudgedState,
  requireUnchanged,
  resultOf,
  rolloutAuditNote,
  type RolloutResult,
} from './rollout-access.rules';

export interface UpdateRollout extends JudgedState {
  readonly apps: readonly AppProgress[];
  /** `advance` starts the next stage, and `note` only updates the apps. Release 0.4.0 restarts a stage with `raise`. */
  readonly step: 'advance' | 'raise' | 'note';
}

export const updateRollout = defineCommand<UpdateRollout, RolloutResult>({
  type: 'rollout.update',
  version: 1,
  since: 4,
  requires: theSystem,
  isAudited: false,
  apply(state, { apps, step, ...judged }, context) {
    const rollout = requireUnchanged(state, judged);
    if (step === 'advance' && isLastStage(rollout)) reject('rollout-not-ready', 'The rollout is in its last stage.');
    const next = {
      ...rollout,
      apps: JSON.stringify(apps),
      ...(step !== 'note' && { stageStartedAt: context.at }),
      ...(step === 'advance' && { stage: rollout.stage + 1 }),
    };
    return resultOf(saveRollout(state, withoutLostLinks(state, next), step === 'advance' ? 'advanced' : null, context));
  },
  audit: ({ requestId }, result) => rolloutAuditNote('update', requestId, result),
});

export interface HaltOnEvidence {
  readonly requestId: string;
  readonly attempt: number;
  readonly reason: string;
  /** The leader's latest view. */
  readonly apps?: readonly AppProgress[];
  readonly rejectedBy?: InstanceName;
}

/** Names only the attempt, so it succeeds whatever step the rollout has taken in the meantime. */
export const haltOnEvidence = defineCommand<HaltOnEvidence, RolloutResult>({
  type: 'rollout.halt',
  version: 1,
  since: 4,
  requires: theSystem,
  apply(state, { requestId, attempt, reason, apps, rejectedBy }, context) {
    const rollout = activeRolloutOf(state, requestId);
    if (rollout?.attempt !== attempt) return reject('rollout-not-ready', 'The rollout has ended.');
    const finalApps = (apps ?? appsOf(rollout)).map((progress) => {
      if (progress.app !== rejectedBy?.app) return progress;
      const { instance } = rejectedBy;
      const others = progress.picked.filter((picked) => picked.instance !== instance);
      return { ...progress, picked: [{ instance, pickedAt: context.atMs, hasRejected: true }, ...others] };
    });
    return resultOf(
      saveRollout(state, { ...rollout, state: 'halted', reason, apps: JSON.stringify(finalApps) }, 'halted', context),
    );
  },
  audit: ({ requestId }, result) => rolloutAuditNote('halt', requestId, result),
});

export interface FinishRollout extends ApplyChangeset {
  readonly judged: JudgedState;
}

/** Publishes the candidates as the author's changeset. Roles and approvals were checked at the start. */
export const finishRollout = defineCommand<FinishRollout, AppliedChangeset>({
  ...applyChangesetV1,
  version: 6,
  since: 4,
  requires: theSystem,
  apply(state, changeset, context) {
    const rollout = requireUnchanged(state, changeset.judged);
    const changeRequest = state.of(changeRequests).get(rollout.requestId) ?? reject('request-not-found');
    saveRollout(state, { ...rollout, state: 'finished' }, 'finished', context);
    const asAuthor = { ...context, actorId: changeRequest.createdBy };
    const applied = applyAll(state, changeset, { ...asAuthor, authorization: 'rollout' }, applyUnlessNoOp);
    recordPublished(state, changeRequest, [], context);
    if (changeset.undo) closeIfUndone(state, changeset.undo, context);
    return applied;
  },
  audit(payload, result) {
    const record = applyChangesetV1.audit(payload, result);
    return { ...record, summary: `finish rollout: ${record.summary}` };
  },
});
