import { setTimer } from '../../../content/write-gate/change-request.rules';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import { changeRequests } from '../../../content/pending-changes/change-request.table';
import { requireSafeguards } from '../../../changes/change-requests/rules/staged-request.rules';
import type { ApplyChangeset } from '../../../changes/changesets/changeset-payload';
import { requireExpectedVersion } from '../../../changes/changesets/changeset.rules';
import { applyChangeset } from '../../../changes/changesets/commands/apply-changeset.command';
import { tryEach } from '../../../changes/changesets/item-errors';
import { isDueSchedule, requirePublishable } from '../../../changes/changesets/publication.rules';
import { reject } from '../../../common/problems/rejected';
import { requireConfig, requireStillValid } from '../../../content/configs/config.rules';
import { type ApplyContext, defineCommand } from '../../../storage/consensus/command';
import type { StateView } from '../../../storage/consensus/state/state';
import { checkProjectRole } from '../../../access/projects/projects.permissions';
import { anyUser } from '../../../access/users/users.permissions';
import {
  activeRolloutOf,
  haltRollout,
  rolloutOfConfig,
  rolloutRunningError,
  saveRollout,
} from '../../../content/write-gate/rollout.rules';
import { candidates, rollouts } from '../../../content/pending-changes/rollouts.table';
import { findIgnoredReadsRejection, requiresWork, safeguardsOf } from '../../../content/write-gate/safeguards.rules';
import { type Check, checksOf } from '../../../content/write-gate/stages.rules';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import { findConsumers } from '../../instances/consumers.rules';
import type { AppProgress } from '../rule/progress.rules';
import { resultOf, rolloutAuditNote, type RolloutResult } from './rollout-access.rules';

export interface StartRollout extends ApplyChangeset {
  /** The cuts of the first stage. Empty if the change is published without stages, because no instance can take part. */
  readonly apps: readonly AppProgress[];
}

/** The changeset that a rollout publishes when it finishes, without its items. */
export type PendingChangeset = Omit<ApplyChangeset, 'items' | 'request'>;

/** Returns the checks of the safeguards, followed by those of the change request. Names stay unique. */
export function checksFor(
  state: StateView,
  changeRequest: { readonly projectId: string; readonly checks?: string | null },
): readonly Check[] {
  const required = checksOf(safeguardsOf(state, changeRequest.projectId) ?? {});
  const own = checksOf(changeRequest).filter(
    (check) => !required.some((other) => JSON.stringify(other) === JSON.stringify(check)),
  );
  const isTaken = ({ name }: Check): boolean => required.some((other) => other.name === name);
  return [
    ...required,
    ...own.map((check) => (isTaken(check) ? { ...check, name: `${check.name} (change request)` } : check)),
  ];
}

/** Makes every check that publishing would make, and stores the items as candidates instead of writing them. */
export const startRollout = defineCommand<StartRollout, RolloutResult>({
  type: 'rollout.start',
  version: 1,
  since: 4,
  requires: anyUser,
  allowsApiTokens: true,
  isExemptFromBudget: (changeset) => applyChangeset.isExemptFromBudget?.(changeset) ?? false,
  apply(state, { apps, ...changeset }, context) {
    const { index } = context;
    const changeRequest = requirePublishable(state, changeset, context);
    const { id: requestId, projectId, role, title } = changeRequest;
    const { items, request: _request, ...pending } = changeset;
    const stages = requireStartable(state, changeRequest, { isDue: changeset.request === 'due' });
    checkProjectRole(state, context, { projectId }, role);
    tryEach(items, (item) => requireExpectedVersion(state, item));
    const isUndo = changeset.undo !== undefined;
    requireSafeguards(state, { ...changeset, stages, isUndo, isUrgent: true }, context);
    tryEach(items, (item) => {
      if (item.operation !== 'update' && item.operation !== 'rollback') return reject('request-changed');
      const { key, schemaId, content, closure: _closure, secrets: _secrets, ...fields } = item;
      requireConfig(state, projectId, key);
      const other = rolloutOfConfig(state, projectId, key);
      if (other && !isUndo && !isDueSchedule(changeRequest, changeset)) throw rolloutRunningError(other, key);
      if (other) haltRollout(state, other.requestId, `The rollout ${JSON.stringify(title)} took over ${key}.`, context);
      const { secrets = null } = requireStillValid(state, projectId, item);
      state
        .of(candidates)
        .put({ projectId, key, requestId, schemaId, content, secrets, item: JSON.stringify(fields), modIndex: index });
    });
    const keys = items.map(({ key }) => key);
    return recordStart(state, changeRequest, { stages, keys, apps, changeset: pending }, context);
  },
  audit: ({ changesetId, apps }, result) =>
    rolloutAuditNote(apps.length === 0 ? 'start unstaged' : 'start', changesetId, result),
});

/** Returns the stages of the change request, as JSON text. */
export function requireStartable(
  state: StateView,
  changeRequest: ChangeRequestEntity,
  { isDue }: { readonly isDue: boolean },
): string {
  const { id: requestId, stages } = changeRequest;
  if (!stages) return reject('request-not-ready', 'It has no stages. Publish it, or edit it to add stages.');
  if (activeRolloutOf(state, requestId)) reject('rollout-not-ready', 'Its rollout is in progress already.');
  // The approver's node and the leader both start a due rollout, and the slower one must not undo a halt.
  if (isDue && state.of(rollouts).get(requestId))
    reject('rollout-not-ready', 'Its rollout was halted. Only a user can start it again.');
  const rejection = findIgnoredReadsRejection(state, changeRequest);
  if (rejection) throw rejection;
  return stages;
}

interface Start extends Pick<StartRollout, 'apps'> {
  readonly stages: string;
  readonly keys: readonly string[];
  /** Null for a rotation. */
  readonly changeset: PendingChangeset | null;
}

export function recordStart(
  state: WritableState,
  changeRequest: ChangeRequestEntity,
  { stages, keys, apps, changeset }: Start,
  context: ApplyContext,
): RolloutResult {
  const { index, at, actorId } = context;
  const { id: requestId, projectId, title, ignore } = changeRequest;
  setTimer(state, requestId, null, context);
  state.of(changeRequests).put({ ...changeRequest, state: 'open', problem: null, modIndex: index });
  const checks = checksFor(state, changeRequest);
  const consumers = findConsumers(state, projectId, keys);
  const isUnstaged = apps.length === 0;
  const rollout = {
    requestId,
    projectId,
    attempt: index,
    title,
    state: isUnstaged ? 'finishing' : 'running',
    keys: JSON.stringify(keys),
    stages,
    checks: checks.length === 0 ? null : JSON.stringify(checks),
    ...(ignore && { ignore }),
    ...(requiresWork(state, changeRequest) && { requireWork: true }),
    ...(consumers.length > 0 && { consumers: JSON.stringify(consumers) }),
    stage: 1,
    apps: JSON.stringify(apps),
    reason: null,
    isUnstaged,
    startedAt: at,
    startedBy: actorId,
    stageStartedAt: at,
    stateChangedAt: at,
    changeset: JSON.stringify(changeset),
    modIndex: index,
  } as const;
  return resultOf(saveRollout(state, rollout, 'started', context));
}
