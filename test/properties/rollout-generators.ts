import {
  editChangeRequestV2,
  editChangeRequestV3,
  editChangeRequestV4,
  editChangeRequestV5,
} from '../../apps/server/src/changes/change-requests/commands/edit-change-request.command';
import {
  openChangeRequestV2,
  openChangeRequestV3,
  openChangeRequestV4,
  openChangeRequestV5,
} from '../../apps/server/src/changes/change-requests/commands/open-change-request.command';
import { changeRequests } from '../../apps/server/src/content/pending-changes/change-request.table';
import type { ChangeRequestInput } from '../../apps/server/src/changes/change-requests/rules/write-change-request.rules';
import { restoreLastGood } from '../../apps/server/src/changes/changesets/commands/apply-changeset.command';
import { hashChangeRequest } from '../../apps/server/src/changes/changesets/publication.rules';
import {
  finishRollout,
  haltOnEvidence,
  updateRollout,
} from '../../apps/server/src/safety/rollouts/commands/conduct-rollout.command';
import { controlRollout } from '../../apps/server/src/safety/rollouts/commands/control-rollout.command';
import { healthWindows } from '../../apps/server/src/safety/change-health/log/health.table';
import { recordTurns } from '../../apps/server/src/safety/turns/log/record-turns.command';
import { restartRounds } from '../../apps/server/src/safety/turns/log/turns.table';
import { recordWindow } from '../../apps/server/src/safety/change-health/log/record-window.command';
import { storeEvidence } from '../../apps/server/src/safety/rollouts/commands/store-evidence.command';
import {
  setSafeguards,
  type SetSafeguards,
  setSafeguardsV2,
} from '../../apps/server/src/safety/rollouts/commands/set-safeguards.command';
import { startRollout } from '../../apps/server/src/safety/rollouts/commands/start-rollout.command';
import type { RolloutEntity } from '../../apps/server/src/content/pending-changes/rollout.entity';
import { rollouts } from '../../apps/server/src/content/pending-changes/rollouts.table';
import type { AppProgress } from '../../apps/server/src/safety/rollouts/rule/progress.rules';
import {
  changesetOf,
  emergencyFields,
  pickChangeRequest,
  pickProtectedConfig,
  randomChange,
  randomChangeRequest,
} from './change-request-generators';
import type { GeneratorContext } from './generator-context';
import { generatorFor, type ProposalGenerator } from './proposal-generator';
import { text } from './random-strings';

export const randomStages = ({ pick }: GeneratorContext): string =>
  JSON.stringify(pick.of([[10, 100], [10, 50, 100], [100]]).map((percent) => ({ percent, seconds: 60 })));

const randomChecks = ({ pick }: GeneratorContext): string | null =>
  pick.chance(0.3) ? JSON.stringify([{ name: 'errors', query: 'errors', max: pick.below(2) }]) : null;

export const randomApps = ({ pick, atMs }: GeneratorContext): readonly AppProgress[] => [
  { app: 'shop', cut: pick.below(1_000), reportCut: null, picked: [{ instance: 'pod-1', pickedAt: atMs }] },
];

const randomStagedRequest = (context: GeneratorContext, requestId: string, fields = {}): ChangeRequestInput =>
  randomChangeRequest(context, requestId, {
    until: null,
    stages: randomStages(context),
    checks: randomChecks(context),
    ...context.maybe('confirm', () => true),
    ...(context.pick.chance(0.8) && { items: [randomChange(context, pickProtectedConfig(context))] }),
    ...fields,
  });

const randomIgnoringRequest = (context: GeneratorContext, requestId: string): ChangeRequestInput =>
  randomStagedRequest(context, requestId, { ignore: context.pick.of(['["reads"]', '["refusals","latency"]']) });

const randomWorkingRequest = (context: GeneratorContext, requestId: string): ChangeRequestInput =>
  randomStagedRequest(context, requestId, {
    requireWork: true,
    ...(context.pick.chance(0.2) && { ignore: '["reads"]' }),
  });

const randomRollbackRequest = (context: GeneratorContext, requestId: string): ChangeRequestInput =>
  randomChangeRequest(context, requestId, { isRollback: true });

const randomSafeguards = (context: GeneratorContext): SetSafeguards => ({
  projectId: pickProtectedConfig(context).projectId,
  stages: context.pick.chance(0.25) ? randomStages(context) : null,
  checks: randomChecks(context),
  sizeGuard: context.pick.chance(0.5),
});

/** Includes halted rollouts, because a node may act on one that has just been halted. */
function pickRollout({ state, pick }: GeneratorContext): RolloutEntity | undefined {
  const all = [...state.of(rollouts).all()];
  const active = all.filter((rollout) => rollout.state !== 'halted');
  return pick.of([...active, ...active, ...all, undefined]);
}

const judged = ({ pick }: GeneratorContext, rollout: RolloutEntity | undefined) => ({
  requestId: rollout?.requestId ?? 'nothing',
  modIndex: (rollout?.modIndex ?? 1) - (pick.chance(0.1) ? 1 : 0),
});

const aStagedRequest = generatorFor(openChangeRequestV2, (context) => {
  const original = context.pick.chance(0.1) ? pickChangeRequest(context)?.request : undefined;
  return {
    ...randomStagedRequest(context, context.newId('request')),
    ...(original && { reopens: { requestId: original.id, hash: original.hash } }),
  };
});

const editWith =
  (command: typeof editChangeRequestV2, randomInput: typeof randomIgnoringRequest): ProposalGenerator =>
  (context) => {
    const { id = 'nothing', createdBy } = pickChangeRequest(context, ({ stages }) => Boolean(stages))?.request ?? {};
    const proposal = generatorFor(command, () => randomInput(context, id))(context);
    return { ...proposal, ...(createdBy && { actor: createdBy }) };
  };

const aStart = generatorFor(startRollout, (context) => {
  const picked =
    pickChangeRequest(context, ({ stages, approvals }) => Boolean(stages) && approvals !== '') ??
    pickChangeRequest(context, ({ stages }) => Boolean(stages)) ??
    pickChangeRequest(context);
  return {
    ...changesetOf(context, picked, context.pick.chance(0.9)),
    request: context.pick.of(['now', 'now', 'due'] as const),
    apps: context.pick.chance(0.1) ? [] : randomApps(context),
  };
});

/** The leader publishes exactly the items that the rollout started with. */
const aFinish = generatorFor(finishRollout, (context) => {
  const picked = pickRollout(context);
  const rollout = picked && context.state.of(changeRequests).get(picked.requestId)?.rotation ? undefined : picked;
  const request = rollout && context.state.of(changeRequests).get(rollout.requestId);
  const content = context
    .recall<ChangeRequestInput>(`request ${request?.id}`)
    .find((input) => hashChangeRequest(input) === request?.hash);
  return {
    ...changesetOf(context, request && content && { request, content }, true),
    judged: judged(context, rollout),
  };
});

/** The values were replaced within the undo window, or long before it. */
const aRestore = generatorFor(restoreLastGood, (context) => {
  const lastGoodUntil = new Date(context.atMs - context.pick.of([0, 1_000]) * 3_600_000).toISOString();
  const items = [{ ...randomChange(context, pickProtectedConfig(context)), lastGoodUntil }];
  return { changesetId: context.newId('changeset'), title: 'Restore', note: null, reverts: null, items };
});

/** One generator for each rollout and safeguards command. */
export const rolloutGenerators: readonly ProposalGenerator[] = [
  generatorFor(openChangeRequestV3, (context) => randomIgnoringRequest(context, context.newId('request'))),
  editWith(editChangeRequestV3, randomIgnoringRequest),
  generatorFor(openChangeRequestV4, (context) => randomWorkingRequest(context, context.newId('request'))),
  editWith(editChangeRequestV4, randomWorkingRequest),
  generatorFor(openChangeRequestV5, (context) => randomRollbackRequest(context, context.newId('request'))),
  editWith(editChangeRequestV5, randomRollbackRequest),
  aStart,
  aFinish,
  aRestore,
  generatorFor(controlRollout, (context) => ({
    requestId: pickRollout(context)?.requestId ?? 'nothing',
    action: context.pick.of(['pause', 'resume', 'halt', 'finish'] as const),
    note: context.orNull(() => text(context.pick, 'words')),
    ...(context.pick.chance(0.5) && emergencyFields(context)),
  })),
  generatorFor(updateRollout, (context) => ({
    ...judged(context, pickRollout(context)),
    apps: randomApps(context),
    step: context.pick.of(['advance', 'raise', 'note'] as const),
  })),
  generatorFor(haltOnEvidence, (context) => {
    const { requestId = 'nothing', attempt = 1 } = pickRollout(context) ?? {};
    return {
      requestId,
      attempt: attempt - (context.pick.chance(0.1) ? 1 : 0),
      reason: text(context.pick, 'reason'),
      ...context.maybe('apps', () => randomApps(context)),
      ...context.maybe('rejectedBy', () => ({ app: 'shop', instance: 'pod-1' })),
    };
  }),
  generatorFor(storeEvidence, (context) => {
    const { requestId = 'nothing', attempt = 1 } = pickRollout(context) ?? {};
    return { requestId, attempt, summary: JSON.stringify({ rows: [], recovery: null }) };
  }),
  generatorFor(recordWindow, (context) => {
    const { projectId } = pickProtectedConfig(context);
    return {
      projectId,
      modIndex: context.orNull(() => context.state.of(healthWindows).get(projectId)?.modIndex ?? null),
      latest: { state: context.pick.of(['open', 'closed'] as const), summary: '{}' },
      closed: context.orNull(() => ({ windowId: 1, summary: '{}' })),
      events: [{ type: context.pick.of(['worsened', 'recovered'] as const), summary: '{}' }],
    };
  }),
  generatorFor(recordTurns, (context) => {
    const { projectId } = pickProtectedConfig(context);
    const holders = ['["web-1",""]', '["web-2",""]'];
    return {
      projectId,
      app: 'web',
      modIndex: context.orNull(() => context.state.of(restartRounds).get(projectId, 'web')?.modIndex ?? null),
      round: '{}',
      turns: [{ holder: context.pick.of(holders), summary: '{}' }],
      endedHolders: [context.pick.of(holders)],
      stop: context.orNull(() => '{}'),
    };
  }),
  generatorFor(setSafeguards, randomSafeguards),
  generatorFor(setSafeguardsV2, (context) => ({ ...randomSafeguards(context), requireWork: context.pick.chance(0.5) })),
];

/** Extra weight for the steps that lead to a finished rollout, because each depends on the previous one. */
export const frequentRolloutGenerators: readonly ProposalGenerator[] = [
  ...rolloutGenerators,
  aStagedRequest,
  aStagedRequest,
  editWith(editChangeRequestV2, randomStagedRequest),
  aStart,
  aStart,
  aStart,
  aFinish,
];
