import {
  openRotation,
  type OpenRotation,
  openRotationV2,
} from '../../apps/server/src/changes/change-requests/commands/open-rotation.command';
import {
  publishRepeatedRotation,
  publishRotation,
} from '../../apps/server/src/changes/change-requests/commands/publish-rotation.command';
import { setProtectionV2 } from '../../apps/server/src/changes/change-requests/commands/set-protection.command';
import { configs } from '../../apps/server/src/content/configs/tables/configs.table';
import { reencryptAllSecrets } from '../../apps/server/src/content/secret-values/commands/reencrypt-secrets.command';
import { secretNamesOf } from '../../apps/server/src/content/secret-values/secret.rules';
import { pendingSecrets } from '../../apps/server/src/content/secret-values/secrets.table';
import { putSecretV3 } from '../../apps/server/src/content/secrets/commands/put-secret.command';
import { repeatSecret } from '../../apps/server/src/content/secrets/commands/repeat-secret.command';
import {
  undoSecretInEmergency,
  undoSecretV3,
} from '../../apps/server/src/content/secrets/commands/undo-secret.command';
import { changeRequests } from '../../apps/server/src/content/pending-changes/change-request.table';
import { rollouts } from '../../apps/server/src/content/pending-changes/rollouts.table';
import {
  startRotation,
  finishRepeatedRotation,
  finishRotation,
} from '../../apps/server/src/safety/rollouts/commands/roll-out-rotation.command';
import type { GeneratorContext } from './generator-context';
import { generatorFor, type ProposalGenerator } from './proposal-generator';
import { randomStages, randomApps } from './rollout-generators';
import { pickExisting, rotation, pickKept } from './secret-generators';

/** Usually a pending rotation with or without stages, as asked for. */
function pickPending({ state, pick }: GeneratorContext, hasStages: boolean) {
  const rows = [...state.of(pendingSecrets).all()];
  const fitting = rows.filter(
    ({ requestId }) => Boolean(state.of(changeRequests).get(requestId)?.stages) === hasStages,
  );
  const missing = { requestId: 'nothing', projectId: 'nothing', name: 'db' };
  const { requestId, projectId, name } = pick.of([...fitting, ...fitting, ...fitting, ...rows, missing]);
  return { requestId, secret: { projectId, name } };
}

const anEmergency = (context: GeneratorContext) => ({ id: context.newId('emergency'), reason: 'It has leaked.' });

function randomRotation(context: GeneratorContext): OpenRotation {
  const used = [...context.state.of(configs).all()].flatMap((config) =>
    secretNamesOf(config).map((name) => ({ projectId: config.projectId, name })),
  );
  return {
    ...context.pick.of([...used, ...used, pickExisting(context)]),
    requestId: context.newId('request'),
    sealed: context.newId('sealed'),
    note: null,
    keepPrevious: context.pick.chance(0.7),
    ...context.maybe('stages', () => randomStages(context)),
  };
}

function randomPublication(context: GeneratorContext) {
  const { requestId, secret } = pickPending(context, false);
  return { ...rotation(context, secret), requestId };
}

function randomFinish(context: GeneratorContext) {
  const { requestId, secret } = pickPending(context, true);
  const modIndex = context.state.of(rollouts).get(requestId)?.modIndex ?? 1;
  return { ...rotation(context, secret), requestId, modIndex };
}

/** One generator for each command of rotations and of the protection that covers them. */
export const rotationGenerators: readonly ProposalGenerator[] = [
  generatorFor(setProtectionV2, (context) => ({
    projectId: context.projectId(),
    approvals: 1,
    undoHours: context.pick.of([0, 24]),
    emergency: 'admin' as const,
    ...context.maybe('secrets', () => context.pick.chance(0.8)),
    ...context.maybe('approvers', () => context.pick.of([[], [`user:${context.actor()}`, `user:${context.actor()}`]])),
  })),
  generatorFor(openRotation, randomRotation),
  generatorFor(openRotationV2, (context) => ({
    ...randomRotation(context),
    stages: randomStages(context),
    requireWork: true,
  })),
  generatorFor(publishRotation, randomPublication),
  generatorFor(publishRepeatedRotation, randomPublication),
  generatorFor(startRotation, (context) => ({
    requestId: pickPending(context, true).requestId,
    isDue: context.pick.chance(0.3),
    checkedIndex: context.checkedIndex(),
    apps: randomApps(context),
  })),
  generatorFor(finishRotation, randomFinish),
  generatorFor(finishRepeatedRotation, randomFinish),
  generatorFor(repeatSecret, (context) => ({
    ...rotation(context, pickExisting(context)),
    ...context.maybe('emergency', () => anEmergency(context)),
  })),
  generatorFor(putSecretV3, (context) => ({
    ...rotation(context, pickExisting(context)),
    emergency: anEmergency(context),
    keepPrevious: true,
  })),
  generatorFor(undoSecretInEmergency, (context) => ({
    ...rotation(context, pickKept(context)),
    emergency: anEmergency(context),
  })),
  generatorFor(undoSecretV3, (context) => ({
    ...rotation(context, pickKept(context)),
    ...context.maybe('emergency', () => anEmergency(context)),
  })),
  generatorFor(reencryptAllSecrets, (context) => {
    const { requestId, secret } = pickPending(context, false);
    return { items: [{ ...secret, requestId, sealed: context.newId('sealed') }] };
  }),
];
