// Every way to write. To add one, give the model its rule and add an entry to `operations`.
import { expectEqual } from './checks';
import { changedPaths, hasSameValues, toDocument } from './content';
import {
  aChoiceToKeep,
  aConfig,
  aContent,
  anIntent,
  aSecretValue,
  aWholeItem,
  choose,
  chooseRecent,
  clockTime,
  describeItems,
  hosts,
  type Operation,
  slotAfter,
  someItems,
  someOptions,
  wantsStages,
} from './generators';
import { configure } from './link-model';
import { prepareLink } from './link-operations';
import {
  type Config,
  hasEffect,
  type Intent,
  minuteMs,
  type Project,
  refuse,
  secretNames,
  undoWindowMs,
  type Write,
} from './model';
import { hasAmbiguousList, planInclusion, planPromotion, planReplacement, planUndo, planUndoOfWrite } from './plans';
import { runDueWork } from './request-model';
import { openRequest, reopen, requestOperations } from './request-operations';
import { isRestoreGone, isUndoGone, isUndoWriteGone } from './retention-model';
import { setRetention } from './retention-operations';
import { boundedSchema, people, type Scenario } from './scenario';

interface Plan {
  readonly linkedConfigs?: readonly { projectId: string; key: string }[];
}

interface Proposal extends Plan {
  readonly items: readonly { projectId: string; key: string }[];
  readonly reverts?: number;
  readonly isRollback?: true;
  readonly leftAlone?: readonly { projectId: string; key: string }[];
}

function namesOf(scenario: Scenario, items: Proposal['items'] = []): string[] {
  const configs = scenario.model.configs.filter(({ project, key }) =>
    items.some((item) => item.projectId === scenario.idOf(project) && item.key === key),
  );
  return configs.map(({ name }) => name).sort();
}

function expectPlan(scenario: Scenario, description: string, { items }: Proposal, writes: readonly Write[]): void {
  expectEqual(`The plan to ${description}`, namesOf(scenario, items), writes.map(({ config }) => config.name).sort());
}

function expectOmitted(scenario: Scenario, description: string, plan: Plan, copies: readonly Config[]): void {
  const expected = copies.map(({ name }) => name).sort();
  expectEqual(`The list of copies that "${description}" omits`, namesOf(scenario, plan.linkedConfigs), expected);
}

/** Chooses a value that differs between an environment and the base project, which is usually an override. */
function anOverride(scenario: Scenario, { configs }: Project): { config: Config; path: string } | undefined {
  return scenario.random.pick(
    configs.flatMap((config) =>
      (config.content && config.base!.content ? changedPaths(config.base!.content, config.content) : [])
        .filter((path) => path !== 'schema')
        .map((path) => ({ config, path })),
    ),
  );
}

/** Sends the items that the node proposed as a changeset. */
async function applyProposal(
  scenario: Scenario,
  description: string,
  { items, reverts, isRollback }: Proposal,
  writes: readonly Write[],
  mayBeGone = false,
  undoes?: Intent['undoes'],
): Promise<void> {
  expectPlan(scenario, description, { items }, writes);
  if (items.length === 0) return;
  const { intent, fields } = anIntent(scenario);
  const input = { title: 'Change', items, reverts, isRollback, ...fields };
  await scenario.perform(
    description,
    [intent.by, 'POST', '/v1/changesets', input],
    () => scenario.model.commit(writes, { ...intent, undoes }),
    { mayBeGone },
  );
}

async function replaceHost(scenario: Scenario, [find, replace]: string[], projects: readonly Project[]): Promise<void> {
  const projectIds = projects.map((project) => scenario.idOf(project));
  const proposal = await scenario.call<Proposal>('ann', 'POST', '/v1/replacements', { find, replace, projectIds });
  const description = `replace ${find} in ${projects.map(({ name }) => name).join(', ')}`;
  const matches = projects.flatMap(({ configs }) => configs).filter(({ content }) => content?.['/host'] === find);
  expectOmitted(
    scenario,
    description,
    proposal,
    matches.filter(({ source }) => source),
  );
  await applyProposal(scenario, description, proposal, planReplacement(projects, '/host', find, replace));
}

const aProject = (scenario: Scenario): Project => aConfig(scenario).project;

function toggleProtection(scenario: Scenario, project: Project): Promise<unknown> {
  const path = `${scenario.pathOf(project)}/protection`;
  const settings = { approvals: 1, undoHours: undoWindowMs / (60 * minuteMs), emergency: 'admin' };
  return scenario.perform(
    `${project.isProtected ? 'unprotect' : 'protect'} ${project.name}`,
    project.isProtected ? ['root', 'DELETE', path] : ['root', 'PUT', path, settings],
    () =>
      configure(scenario.model, project, {
        isProtected: !project.isProtected,
        protectedAt: scenario.model.now,
        protectsSecrets: !project.isProtected,
        approvers: [],
      }),
  );
}

export const operations: Readonly<Record<string, Operation>> = {
  /** Creates, replaces, deletes or re-creates one config through its own routes. */
  set: {
    weight: 10,
    run(scenario) {
      const item = aWholeItem(scenario, aConfig(scenario));
      const { config, after } = item;
      const { intent, fields } = anIntent(scenario);
      const path = scenario.pathOf(config);
      const values = after && {
        content: toDocument(after, scenario.referTo),
        schemaId: scenario.schemas.get(after['schema'])!.id,
        ...fields,
      };
      const request = !values
        ? ([
            intent.by,
            'DELETE',
            `${path}?expectedVersion=${config.version}${intent.isEmergency ? '&emergency=Outage' : ''}`,
          ] as const)
        : config.content
          ? ([intent.by, 'PUT', path, { ...values, expectedVersion: config.version }] as const)
          : ([
              intent.by,
              'POST',
              `${scenario.pathOf(config.project)}/configs`,
              { key: config.key, ...values },
            ] as const);
      return scenario.perform(`set ${describeItems([item])}`, request, () =>
        scenario.model.commit([{ ...item, isForced: true }], intent),
      );
    },
  },

  changeset: {
    weight: 12,
    run(scenario) {
      const items = someItems(scenario);
      const { intent, fields } = anIntent(scenario);
      const input = { title: 'Change', items: items.map((item) => scenario.toItem(item)), ...fields };
      return scenario.perform(`changeset ${describeItems(items)}`, [intent.by, 'POST', '/v1/changesets', input], () =>
        scenario.model.commit(items, intent),
      );
    },
  },

  ...requestOperations,

  wait: {
    weight: 8,
    async run(scenario) {
      const { model, node, steps } = scenario;
      const isUndoable = model.changes.at(-1)?.writes.some((write) => write.undoableForMs > 0);
      // The undo window is 12 slots long.
      model.now = slotAfter(model.now, choose(scenario, isUndoable ? [1, 2, 12, 13] : [1, 1, 1, 1, 2, 2, 3, 5, 13]));
      steps.push(`wait until ${clockTime(scenario, model.now)}`);
      await node.advanceTo(model.now);
      runDueWork(model);
    },
  },

  undo: {
    weight: 12,
    async run(scenario) {
      const { model, random } = scenario;
      const change = chooseRecent(scenario, model.changes);
      if (!change || change.writes.every(({ config }) => config.project.isDeleted)) return;
      if (change.writes.some(hasAmbiguousList)) return;
      const { writes, leftAlone, isComplete } = planUndo(model, change);
      const description = `undo change ${model.changes.indexOf(change)}`;
      const path = `/v1/activity/${scenario.changes.get(change)!.index}/undo`;
      const proposal = await scenario.propose<Proposal>(description, path, undefined, isUndoGone(change));
      if (!proposal) return;
      const expected = leftAlone.map(({ name }) => name).sort();
      expectEqual(`What stays after ${description}`, namesOf(scenario, proposal.leftAlone), expected);
      expectPlan(scenario, description, proposal, writes);
      const omitted = writes.length > 1 && random.happens(0.4) ? choose(scenario, writes).config : undefined;
      const chosen = writes.filter(({ config }) => config !== omitted);
      const items = proposal.items.filter((item) => namesOf(scenario, [item])[0] !== omitted?.name);
      const input = { items, reverts: proposal.reverts };
      const step = `${description}${omitted ? ` except in ${omitted.name}` : ''}`;
      if (items.length > 0 && random.happens(scenario.hasRetention ? 0.6 : 0.25))
        await openRequest(scenario, choose(scenario, people), step, () => chosen, input, {
          publishOnApproval: true,
          reverts: change,
          hasStages: wantsStages(scenario),
        });
      else
        await applyProposal(scenario, step, input, chosen, isUndoWriteGone(change), {
          change,
          isComplete: isComplete && !omitted,
        });
    },
  },

  revert: {
    weight: 3,
    async run(scenario) {
      const { model } = scenario;
      const change = chooseRecent(scenario, model.changes);
      const id = change && scenario.changes.get(change)!.changesetId;
      const counts = [...(change?.writeCounts ?? [])];
      if (!change || !id || counts.some(([config]) => config.project.isDeleted)) return;
      if (change.writes.some(hasAmbiguousList)) return;
      const { intent, fields } = anIntent(scenario);
      await scenario.perform(
        `revert change ${model.changes.indexOf(change)}`,
        [intent.by, 'POST', `/v1/changesets/${id}/revert`, fields],
        () => {
          if (counts.some(([config, count]) => config.writes.length > count)) refuse('changed since');
          const inverses = counts.map(([config]): Write => {
            const written = change.writes.find((write) => write.config === config);
            return written
              ? { ...planUndoOfWrite(model, change, written).write, isRollback: written.isRollback }
              : { config, after: config.content };
          });
          const writes = inverses.filter(({ config, after }) => config.content ?? after);
          if (writes.length === 0) refuse('only deleted temporary configs');
          model.commit(writes, { ...intent, undoes: { change, isComplete: true } });
        },
        { mayBeGone: isUndoWriteGone(change) },
      );
    },
  },

  rollback: {
    weight: 4,
    async run(scenario) {
      const config = aConfig(scenario);
      const target = chooseRecent(
        scenario,
        config.versions.slice(0, -1).filter(({ content }) => content),
      );
      if (!target || !config.content) return;
      const targetVersion = config.versions.indexOf(target);
      const { intent, fields } = anIntent(scenario);
      await scenario.perform(
        `roll back ${config.name} to version ${targetVersion}`,
        [
          intent.by,
          'POST',
          `${scenario.pathOf(config)}/rollback`,
          { targetVersion, withSchema: true, expectedVersion: config.version, ...fields },
        ],
        () =>
          scenario.model.commit(
            [{ config, after: target.content, baseVersion: target.baseVersion, isRollback: true, isForced: true }],
            intent,
          ),
        { mayBeGone: isRestoreGone(config, target) },
      );
    },
  },

  rollbackToTime: {
    weight: 2,
    async run(scenario) {
      const project = aProject(scenario);
      const change = chooseRecent(scenario, scenario.model.changes.slice(0, -1));
      if (!change) return;
      const { at } = change.writes[0]!;
      const copies = project.configs.filter((config) => config.source ?? config.versionAt(at).origin);
      const ownConfigs = project.configs.filter((config) => !copies.includes(config));
      const writes = ownConfigs.map((config) => {
        const { content, baseVersion } = config.versionAt(at);
        return { config, after: content, baseVersion };
      });
      const mayBeGone = ownConfigs.some((config) => isRestoreGone(config, config.versionAt(at)));
      const description = `roll back ${project.name} to the time of change ${scenario.model.changes.indexOf(change)}`;
      const path = `${scenario.pathOf(project)}/restorations`;
      const proposal = await scenario.propose<Proposal>(
        description,
        path,
        { at: new Date(at).toISOString() },
        mayBeGone,
      );
      if (!proposal) return;
      const differing = copies.filter((config) => {
        const { content, removed } = config.versionAt(at);
        return removed ?? !hasSameValues(content, config.content);
      });
      expectOmitted(scenario, description, proposal, differing);
      await applyProposal(scenario, description, proposal, writes.filter(hasEffect), mayBeGone);
    },
  },

  promote: {
    weight: 8,
    async run(scenario) {
      const { model, random } = scenario;
      const [target, sibling] = random.shuffle(model.projects.filter(({ base }) => base));
      if (!target) return;
      const included = sibling && random.happens(0.4) ? anOverride(scenario, sibling) : undefined;
      const from = included || random.happens(0.2) ? sibling : undefined;
      const { writes, skipped, linked } = planPromotion(target, from);
      const plan = (): Write[] => {
        if (!included) return writes;
        const config = target.configs.find(({ key }) => key === included.config.key)!;
        return [
          ...planInclusion(included.config, included.path, config),
          ...writes.filter((write) => write.config !== config),
        ];
      };
      const { intent, fields } = anIntent(scenario);
      const include = included && [{ key: included.config.key, pointer: included.path }];
      const description = `promote ${target.name}${from ? ` from ${from.name}` : ''}${include ? ` with ${JSON.stringify(include)}` : ''}`;
      const source = { from: from && scenario.idOf(from), include };
      if (random.happens(0.25)) {
        const promotion = { projectId: scenario.idOf(target), ...source };
        const options = { ...someOptions(scenario), ...(included && { until: undefined }) };
        await openRequest(scenario, intent.by, description, plan, { promotion }, options);
        return;
      }
      const result = await scenario.perform<Plan & { skipped: { key: string }[] }>(
        description,
        [intent.by, 'POST', `${scenario.pathOf(target)}/promotions`, { ...source, ...fields }],
        () => model.commit(plan(), intent),
      );
      if (!result) return;
      expectEqual('The list of skipped configs', result.skipped.map(({ key }) => key).sort(), skipped);
      expectOmitted(scenario, description, result, linked);
    },
  },

  replace: {
    weight: 2,
    run: (scenario) => replaceHost(scenario, scenario.random.shuffle(hosts), [aProject(scenario)]),
  },

  import: {
    weight: 2,
    async run(scenario) {
      const item = aWholeItem(scenario, aConfig(scenario));
      const { config, after } = item;
      if (!after) return;
      const { intent } = anIntent(scenario);
      const { name } = scenario.schemas.get(after['schema'])!;
      const schema = after['schema'] === 'bounded' ? boundedSchema(scenario.model.maxLimit) : {};
      const hasTemplates = after['/password'] === scenario.model.templatedSecret || undefined;
      const file = {
        format: 1,
        schemas: { [name]: schema },
        configs: { [config.key]: { schema: name, hasTemplates, content: toDocument(after, scenario.referTo) } },
      };
      const path = `${scenario.pathOf(config.project)}/import?onConflict=replace${intent.isEmergency ? '&emergency=Outage' : ''}`;
      // An import leaves out unchanged configs, so it may have no changeset to authorize.
      await scenario.perform(`import ${describeItems([item])}`, [intent.by, 'POST', path, file], () =>
        scenario.model.commit(config.source ? [] : [item].filter(hasEffect), intent),
      );
    },
  },

  secret: {
    weight: 4,
    run(scenario) {
      const { model, random } = scenario;
      const [project, name, by] = [aProject(scenario), choose(scenario, secretNames), choose(scenario, people)];
      const path = `${scenario.pathOf(project)}/secrets/${name}`;
      const value = aSecretValue(scenario, project, name);
      const { keeps, fields } = aChoiceToKeep(scenario);
      return random.happens(0.3)
        ? scenario.perform(`delete secret ${name} of ${project.name}`, [by, 'DELETE', path], () =>
            model.deleteSecret(project, name),
          )
        : scenario.perform(`rotate secret ${name} of ${project.name}`, [by, 'PUT', path, { value, ...fields }], () =>
            project.protectsSecrets ? refuse('needs approval') : model.setSecret(project, name, value, { keeps }),
          );
    },
  },

  schema: {
    weight: 2,
    async run(scenario) {
      const maxLimit = choose(
        scenario,
        [1, 2, 3].filter((limit) => limit !== scenario.model.maxLimit),
      );
      const path = `/v1/schemas/${scenario.schemas.get('bounded')!.id}`;
      const { version } = await scenario.call<{ version: number }>('root', 'GET', path);
      return scenario.perform(
        `limit the bounded schema to ${maxLimit}`,
        ['root', 'PUT', path, { content: boundedSchema(maxLimit), expectedVersion: version }],
        () => scenario.model.changeSchema(maxLimit),
      );
    },
  },

  protection: { weight: 2, run: (scenario) => toggleProtection(scenario, aProject(scenario)) },

  /** Deletes an environment, or restores it with its scheduled and temporary changes. */
  deleteProject: {
    weight: 2,
    async run(scenario) {
      const environments = scenario.model.allProjects.filter(({ base }) => base);
      const project = environments.find(({ isDeleted }) => isDeleted) ?? choose(scenario, environments);
      const path = scenario.pathOf(project);
      await scenario.perform(
        `${project.isDeleted ? 'restore' : 'delete'} ${project.name}`,
        project.isDeleted ? ['root', 'POST', `${path}/restore`, {}] : ['root', 'DELETE', path],
        () => {
          if (project.isProtected) refuse('protected');
          if (project.configs.some(({ copies }) => copies.length > 0)) refuse('its configs are linked');
          project.isDeleted = !project.isDeleted;
          if (project.isDeleted) for (const request of scenario.model.requests) request.noteDeletion(project);
          for (const rotation of project.rotations) rotation.halt();
        },
      );
      if (project.isDeleted) return scenario.instances.disconnect(project);
      // Work that became due while the project was deleted runs at once.
      await scenario.node.advanceTo(scenario.model.now);
      runDueWork(scenario.model);
    },
  },
};

export const rareOperations: Readonly<Record<string, Operation>> = {
  reopen,
  replaceEverywhere: {
    weight: 6,
    run: (scenario) => replaceHost(scenario, scenario.random.shuffle(hosts), scenario.model.projects),
  },
};

/** Gives all projects a config, and protects some, so that a sequence does not spend its steps on that. */
export async function prepare(scenario: Scenario): Promise<void> {
  const { model, random } = scenario;
  const item = { config: model.base.configs[0]!, after: aContent(scenario) };
  const input = { title: 'Change', items: [scenario.toItem(item)] };
  await scenario.perform(`changeset ${describeItems([item])}`, ['ann', 'POST', '/v1/changesets', input], () =>
    model.commit([item], { by: 'ann' }),
  );
  for (const project of model.projects) {
    if (project.base)
      await scenario.perform(
        `promote ${project.name}`,
        ['ann', 'POST', `${scenario.pathOf(project)}/promotions`, {}],
        () => model.commit(planPromotion(project, undefined).writes, { by: 'ann' }),
      );
    if (random.happens(0.4)) await toggleProtection(scenario, project);
    if (scenario.hasRetention) await setRetention(scenario, project);
  }
  if (scenario.hasLinks) await prepareLink(scenario);
}
