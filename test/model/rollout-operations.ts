// The operations on rollouts and safeguards. Other operations can have stages too, and meet running rollouts.
import { aConfig, anIntent, choose, describeItems, type Operation, someItems, someOptions, stages } from './generators';
import { configure } from './link-model';
import { refuse } from './model';
import { isStageable } from './request-model';
import { onRequest, openRequest } from './request-operations';
import { isBlockedByErasure } from './retention-model';
import type { RolloutAction } from './rollout-model';
import { people } from './scenario';

const control = (weight: number, action: RolloutAction): Operation =>
  onRequest(
    weight,
    ({ rollout }) => (action === 'resume' ? rollout?.state === 'paused' : rollout?.isActive === true),
    async (scenario, request) => {
      const { intent, fields } = anIntent(scenario);
      const path = `/v1/rollouts/${scenario.requests.get(request)!.id}/${action}`;
      await scenario.perform(
        `${action} the rollout of ${request.name}`,
        [intent.by, 'POST', path, action === 'finish' ? fields : {}],
        () => (request.rollout ?? refuse('no rollout')).control(action, intent),
      );
    },
  );

export const rolloutOperations: Readonly<Record<string, Operation>> = {
  stagedRequest: {
    weight: 14,
    async run(scenario) {
      const items = someItems(scenario);
      if (!isStageable(items)) return;
      const input = { items: items.map((item) => scenario.toItem(item)) };
      const [by, options] = [choose(scenario, people), someOptions(scenario, true)];
      await openRequest(scenario, by, describeItems(items), () => items, input, options);
    },
  },

  start: onRequest(
    25,
    ({ state, options, rollout, isBehind }) =>
      options.hasStages === true &&
      !rollout?.isActive &&
      !isBehind &&
      (state === 'failed' || (state === 'approved' && (!options.publishAt || rollout !== undefined))),
    async (scenario, request) => {
      const { by } = anIntent(scenario).intent;
      const { id: requestId, hash } = scenario.requests.get(request)!;
      const unstaged = scenario.random.happens(0.5);
      await scenario.perform(
        `start ${request.name}${unstaged ? ' or publish it unstaged' : ''}`,
        [by, 'POST', '/v1/rollouts', { requestId, hash, unstaged }],
        () => request.start(by, { allowsUnstaged: unstaged }),
        { mayBeGone: isBlockedByErasure(request) },
      );
    },
  ),

  pause: control(3, 'pause'),
  resume: control(3, 'resume'),
  halt: control(3, 'halt'),
  finish: control(12, 'finish'),

  rejectCandidate: onRequest(
    3,
    ({ rollout }) => rollout?.isActive === true,
    async (scenario, { name, rollout }) => {
      if (!rollout?.isActive) return;
      scenario.steps.push(`an instance rejects the candidates of ${name}`);
      await scenario.instances.reject(rollout);
      rollout.halt();
    },
  ),

  safeguards: {
    weight: 2,
    run(scenario) {
      const { model } = scenario;
      const project = model.projects.find(({ requiresStages }) => requiresStages) ?? aConfig(scenario).project;
      const requiresStages = !project.requiresStages;
      const by = requiresStages ? 'ann' : choose(scenario, ['ann', 'root', 'root', 'root'] as const);
      return scenario.perform(
        `${requiresStages ? 'require' : 'stop requiring'} stages in ${project.name}`,
        [by, 'PUT', `${scenario.pathOf(project)}/safeguards`, { stages: requiresStages ? stages : null }],
        () => {
          if (!requiresStages && by !== 'root') refuse('only a system administrator weakens safeguards');
          configure(model, project, { requiresStages, safeguardedAt: model.now });
        },
      );
    },
  },

  /** A restored project has no instances until this connects them. */
  connect: {
    weight: 4,
    async run(scenario) {
      const project = scenario.model.projects.find(({ hasInstances }) => !hasInstances);
      if (!project) return;
      scenario.steps.push(`connect the instances of ${project.name}`);
      await scenario.instances.connect(project);
    },
  },
};
