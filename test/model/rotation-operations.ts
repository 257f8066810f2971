// The operations on rotations, and on the protection's `secrets` and `approvers`.
import {
  aChoiceToKeep,
  aConfig,
  anIntent,
  aSecretValue,
  choose,
  chooseRecent,
  type Operation,
  stages,
} from './generators';
import { configure } from './link-model';
import { keptForMs, secretNames, undoWindowMs, minuteMs, refuse } from './model';
import { Rotation, isAllowedEmergency } from './rotation-model';
import { emailOf, people, type RequestIds, reviewers, type Scenario } from './scenario';

function aSecret(scenario: Scenario) {
  const { project, content } = aConfig(scenario);
  const name = content && scenario.random.happens(0.7) ? String(content['/password']) : choose(scenario, secretNames);
  return {
    project,
    name,
    path: `${scenario.pathOf(project)}/secrets/${name}`,
    value: aSecretValue(scenario, project, name),
  };
}

/** Acts on a recent rotation, usually on one for which the action makes sense. */
const onRotation = (
  weight: number,
  isSensible: (rotation: Rotation) => boolean,
  act: (scenario: Scenario, rotation: Rotation) => Promise<unknown>,
): Operation => ({
  weight,
  async run(scenario) {
    const all = scenario.model.projects.flatMap(({ rotations }) => rotations);
    const rotation = chooseRecent(scenario, scenario.random.happens(0.15) ? all : all.filter(isSensible));
    if (rotation) await act(scenario, rotation);
  },
});

const decide = (action: 'approve' | 'reject' | 'withdraw') => (scenario: Scenario, rotation: Rotation) => {
  const by = action === 'withdraw' ? rotation.author : choose(scenario, [...people, ...reviewers]);
  const { id, hash } = rotation.ids;
  return scenario.perform(`${action} ${rotation.name}`, [by, 'POST', `/v1/requests/${id}/${action}`, { hash }], () =>
    rotation[action](by),
  );
};

export const rotationOperations: Readonly<Record<string, Operation>> = {
  extendProtection: {
    weight: 8,
    run(scenario) {
      const { random, model } = scenario;
      const { project } = aConfig(scenario);
      const requested = choose(scenario, [undefined, undefined, true, true, true, false]);
      const secrets = requested ?? (!project.isProtected || project.protectsSecrets);
      const approvers = random.happens(0.3) ? [] : [...people, ...reviewers].filter(() => random.happens(0.6));
      const by = choose(scenario, ['ann', 'root'] as const);
      const input = {
        approvals: 1,
        undoHours: undoWindowMs / (60 * minuteMs),
        secrets: requested,
        approvers: approvers.map(emailOf),
      };
      return scenario.perform(
        `protect ${project.name}${secrets ? ' with secrets' : ''}, approvers [${approvers.join()}]`,
        [by, 'PUT', `${scenario.pathOf(project)}/protection`, input],
        () => {
          const clearsList = approvers.length === 0 && project.approvers.length > 0;
          const isWeaker = (project.protectsSecrets && !secrets) || clearsList || !approvers.every(project.letsReview);
          if (isWeaker && by !== 'root') refuse('only a system administrator weakens a protection');
          configure(model, project, { isProtected: true, protectedAt: model.now, protectsSecrets: secrets, approvers });
        },
      );
    },
  },

  openRotation: {
    weight: 16,
    async run(scenario) {
      const { random, model } = scenario;
      const { project, name, path, value } = aSecret(scenario);
      const by = choose(scenario, people);
      const { keeps, fields } = aChoiceToKeep(scenario);
      const options = {
        hasStages: random.happens(0.6),
        publishOnApproval: random.happens(0.4),
        keeps,
      };
      const input = {
        value,
        publishOnApproval: options.publishOnApproval,
        ...fields,
        ...(options.hasStages && { stages }),
      };
      const ids = await scenario.perform<RequestIds>(
        `open rotation ${project.rotations.length} of ${project.name}: ${name} ${JSON.stringify(options)}`,
        [by, 'POST', `${path}/rotations`, input],
        () => new Rotation(model, project, by, name, value, options),
      );
      if (ids) project.rotations.at(-1)!.ids = ids;
    },
  },

  approveRotation: onRotation(30, ({ state }) => state === 'open', decide('approve')),
  rejectRotation: onRotation(2, ({ isClosed }) => !isClosed, decide('reject')),
  withdrawRotation: onRotation(1, ({ isClosed }) => !isClosed, decide('withdraw')),

  publishRotation: onRotation(
    20,
    ({ state, isActive }) => state === 'approved' && !isActive,
    (scenario, rotation) => {
      const { id, hash } = rotation.ids;
      const by = choose(scenario, people);
      const proceed = (): void => rotation.proceed();
      return rotation.options.hasStages
        ? scenario.perform(`start ${rotation.name}`, [by, 'POST', '/v1/rollouts', { requestId: id, hash }], proceed)
        : scenario.perform(`publish ${rotation.name}`, [by, 'POST', `/v1/requests/${id}/publish`, { hash }], proceed);
    },
  ),

  finishRotation: onRotation(
    12,
    ({ isActive }) => isActive,
    (scenario, rotation) => {
      const { intent, fields } = anIntent(scenario);
      return scenario.perform(
        `finish ${rotation.name}`,
        [intent.by, 'POST', `/v1/rollouts/${rotation.ids.id}/finish`, fields],
        () => rotation.finish(intent),
      );
    },
  ),

  emergencyRotation: {
    weight: 3,
    run(scenario) {
      const { project, name, path, value } = aSecret(scenario);
      const by = choose(scenario, people);
      return scenario.perform(
        `rotate secret ${name} of ${project.name}`,
        [by, 'PUT', path, { value, emergency: 'Leak' }],
        () => {
          if (project.protectsSecrets && !isAllowedEmergency({ by, isEmergency: true })) refuse('needs the admin role');
          scenario.model.setSecret(project, name, value, { keeps: true, isEmergency: true });
        },
      );
    },
  },

  undoRotation: {
    weight: 6,
    run(scenario) {
      const { model } = scenario;
      const { project, name, path } = aSecret(scenario);
      const { intent, fields } = anIntent(scenario);
      return scenario.perform(
        `undo secret ${name} of ${project.name}`,
        [intent.by, 'POST', `${path}/undo`, fields],
        () => {
          const unpublished = project.rotations.filter(({ secret, blocksUndo }) => secret === name && blocksUndo);
          if (unpublished.some(({ isActive }) => isActive || !intent.isEmergency)) refuse('not published');
          if (unpublished.length > 0 && project.undoRules && !isAllowedEmergency(intent))
            refuse('needs the admin role');
          const kept = project.keptSecrets.get(name) ?? refuse('nothing was kept');
          const ageMs = model.now - kept.at;
          if (ageMs >= keptForMs) refuse('the kept value has expired');
          const isInWindow = ageMs < undoWindowMs && kept.wasProtected;
          if (project.protectsSecrets && !isInWindow && !isAllowedEmergency(intent)) refuse('too late');
          model.putSecret(project, name, kept.value, { isEmergency: intent.isEmergency === true });
        },
      );
    },
  },
};
