// Every way to write. To add one, give the model its rule and add an entry to `operations`.
import { expectEqual } from './checks';
import { tagsOf, toDocument, withCells } from './content';
import type { Cells, Content } from './content';
import { hasEffect, minuteMs, refuse, secretNames, undoWindowMs } from './model';
import type { Config, Intent, Person, Project, Write } from './model';
import { hasAmbiguousList, planPromotion, planUndo, planUndoOfWrite } from './plans';
import { ChangeRequest, patchItem, runDueWork } from './request-model';
import type { Item, RequestOptions } from './request-model';
import { boundedSchema, people } from './scenario';
import type { Scenario } from './scenario';

export interface Operation {
  /** How often it is chosen, relative to the others. */
  readonly weight: number;
  /** Adds no step if there is nothing to act on. */
  run(scenario: Scenario): Promise<unknown>;
}

/** All times are multiples of this, so that due work often coincides. */
export const slotMs = 5 * minuteMs;
const hosts = ['old.example', 'new.example'];

const choose = <T>({ random }: Scenario, list: readonly T[]): T => random.pick(list)!;
/** Prefers the last entries, which are more likely to be still relevant. */
const chooseRecent = <T>({ random }: Scenario, list: readonly T[]): T | undefined =>
  random.pick(list.slice(-random.pick([1, 1, 3, 10])!));
const slotAfter = (time: number, slots: number): number => (Math.floor(time / slotMs) + slots) * slotMs;

/** Prefers the config that was written last, because bugs hide where changes meet. */
function aConfig(scenario: Scenario): Config {
  const last = scenario.model.changes.at(-1)?.writes[0]?.config;
  return last && !last.project.isDeleted && scenario.random.happens(scenario.focus)
    ? last
    : choose(scenario, scenario.model.configs);
}

function anIntent(scenario: Scenario) {
  const isEmergency = scenario.random.happens(0.25);
  return {
    intent: { by: choose(scenario, [...people, 'ann', 'bob'] as const), isEmergency },
    fields: isEmergency ? { emergency: 'Outage' } : {},
  };
}

function someCells(scenario: Scenario, content: Content): Cells {
  const { random, steps } = scenario;
  const aCell = (): Cells =>
    choose(scenario, [
      { '/limit': random.below(4) },
      { '/limit': random.below(4) },
      { '/limit': content['/limit'] },
      { '/host': choose(scenario, hosts) },
      { '/password': choose(scenario, secretNames) },
      { '/retry/count': random.below(2) },
      { '/retry/delay': '/retry/delay' in content && random.happens(0.5) ? undefined : random.below(2) },
    ]);
  const tag = random.happens(0.5) ? random.pick(tagsOf(content)) : undefined;
  const tagCell = tag ? { [tag]: undefined } : { [`/tags/t${steps.length}`]: true };
  return { ...(random.happens(0.2) ? tagCell : aCell()), ...(random.happens(0.3) && aCell()) };
}

function aContent(scenario: Scenario): Content {
  const schema = choose(scenario, ['open', 'bounded']);
  return {
    schema,
    '/limit': scenario.random.below(2),
    '/host': hosts[0],
    '/password': 'one',
    '/retry/count': 0,
    '/tags/a': true,
    '/tags/b': true,
  };
}

/** A creation, deletion, schema switch or whole new document. */
function aWholeItem(scenario: Scenario, config: Config): Item {
  const { content } = config;
  if (!content) return { config, after: aContent(scenario) };
  if (scenario.random.happens(0.12)) return { config, after: undefined };
  const otherSchema = { schema: content['schema'] === 'open' ? 'bounded' : 'open' };
  return {
    config,
    after: withCells(content, scenario.random.happens(0.15) ? otherSchema : someCells(scenario, content)),
  };
}

const anItem = (scenario: Scenario, config: Config): Item =>
  config.content && scenario.random.happens(0.75)
    ? patchItem(config, someCells(scenario, config.content))
    : aWholeItem(scenario, config);

function someItems(scenario: Scenario, isOneProject: boolean): Item[] {
  const first = aConfig(scenario);
  const others = (isOneProject ? first.project.configs : scenario.model.configs).filter((other) => other !== first);
  return [first, ...(scenario.random.happens(0.25) ? [choose(scenario, others)] : [])].map((config) =>
    anItem(scenario, config),
  );
}

function describeItems(items: readonly Item[]): string {
  const show = (cells: Cells): string =>
    Object.entries(cells)
      .map(([cell, value]) => `${cell}=${value}`)
      .join(' ');
  return items
    .map(
      ({ config, patch, after }) => `${config.name} ${patch ? `patch ${show(patch)}` : after ? show(after) : 'delete'}`,
    )
    .join(', ');
}

async function openRequest(
  scenario: Scenario,
  by: Person,
  description: string,
  items: readonly Item[],
  input: object,
  options: RequestOptions,
) {
  const { model } = scenario;
  const { publishAt, until, publishOnApproval } = options;
  const toText = (time?: number) => (time === undefined ? undefined : new Date(time).toISOString());
  const times = { publishAt: toText(publishAt), until: toText(until) };
  const timing = `${publishAt ? ` at ${clockTime(scenario, publishAt)}` : ''}${until ? ` until ${clockTime(scenario, until)}` : ''}`;
  const ids = await scenario.perform<{ id: string; hash: string }>(
    `open request ${model.requests.length}${timing}${publishOnApproval ? ' publishOnApproval' : ''}: ${description}`,
    [by, 'POST', '/v1/requests', { title: 'Change', publishOnApproval, ...times, ...input }],
    () => new ChangeRequest(model, by, items, options),
  );
  if (ids) scenario.requests.set(model.requests.at(-1)!, ids);
}

const clockTime = ({ startedAt }: Scenario, time: number): string =>
  `minute ${Math.floor((time - startedAt) / minuteMs)}`;

function someOptions({ random, model, scheduledShare }: Scenario): RequestOptions {
  const publishAt = random.happens(scheduledShare) ? slotAfter(model.now, random.between(1, 3)) : undefined;
  const until = random.happens(0.6) ? slotAfter(publishAt ?? model.now, random.between(1, 4)) : undefined;
  return { publishAt, until, publishOnApproval: random.happens(0.6) };
}

/** Acts on a recent change request, usually on one for which the action makes sense. */
function onRequest(
  weight: number,
  action: string,
  isSensible: (request: ChangeRequest) => boolean,
  apply: (request: ChangeRequest, intent: { by: Person; isEmergency: boolean }) => void,
): Operation {
  return {
    weight,
    async run(scenario) {
      const requests = scenario.model.requests.filter(({ project }) => !project.isDeleted);
      const request = chooseRecent(scenario, scenario.random.happens(0.05) ? requests : requests.filter(isSensible));
      if (!request) return;
      const { id, hash } = scenario.requests.get(request)!;
      const { intent, fields } = anIntent(scenario);
      const by = action === 'withdraw' ? request.author : intent.by;
      const input = action === 'expire' ? fields : { hash };
      await scenario.perform(`${action} ${request.name}`, [by, 'POST', `/v1/requests/${id}/${action}`, input], () =>
        apply(request, intent),
      );
    },
  };
}

interface Proposal {
  readonly items: readonly { projectId: string; key: string }[];
  readonly reverts?: number;
  readonly leftAlone?: readonly { projectId: string; key: string }[];
}

function namesOf(scenario: Scenario, items: Proposal['items'] = []): string[] {
  const configs = scenario.model.configs.filter(({ project, key }) =>
    items.some((item) => item.projectId === scenario.idOf(project) && item.key === key),
  );
  return configs.map(({ name }) => name).sort();
}

/** Sends the items that the node proposed as a changeset. */
async function applyProposal(
  scenario: Scenario,
  description: string,
  { items, reverts }: Proposal,
  writes: readonly Write[],
  undoes?: Intent['undoes'],
): Promise<void> {
  const expected = writes.map(({ config }) => config.name).sort();
  expectEqual(`The plan to ${description}`, namesOf(scenario, items), expected);
  if (items.length === 0) return;
  const { intent, fields } = anIntent(scenario);
  const input = { title: 'Change', items, reverts, ...fields };
  await scenario.perform(description, [intent.by, 'POST', '/v1/changesets', input], () =>
    scenario.model.commit(writes, { ...intent, undoes }),
  );
}

const aProject = (scenario: Scenario): Project => aConfig(scenario).project;

function toggleProtection(scenario: Scenario, project: Project): Promise<unknown> {
  const path = `${scenario.pathOf(project)}/protection`;
  const settings = { approvals: 1, undoHours: undoWindowMs / (60 * minuteMs), emergency: 'admin' };
  return scenario.perform(
    `${project.isProtected ? 'unprotect' : 'protect'} ${project.name}`,
    project.isProtected ? ['root', 'DELETE', path] : ['root', 'PUT', path, settings],
    () => Object.assign(project, { isProtected: !project.isProtected, protectedAt: scenario.model.now }),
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
        content: toDocument(after),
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
      const items = someItems(scenario, false);
      const { intent, fields } = anIntent(scenario);
      const input = { title: 'Change', items: items.map((item) => scenario.toItem(item)), ...fields };
      return scenario.perform(`changeset ${describeItems(items)}`, [intent.by, 'POST', '/v1/changesets', input], () =>
        scenario.model.commit(items, intent),
      );
    },
  },

  request: {
    weight: 18,
    run(scenario) {
      const items = someItems(scenario, true);
      const input = { items: items.map((item) => scenario.toItem(item)) };
      return openRequest(scenario, choose(scenario, people), describeItems(items), items, input, someOptions(scenario));
    },
  },

  approve: onRequest(
    25,
    'approve',
    ({ state }) => state === 'open',
    (request, { by }) => request.approve(by),
  ),
  publish: onRequest(
    20,
    'publish',
    ({ state, options }) => state === 'approved' && !options.publishAt,
    (request, { by }) => request.publish(by),
  ),
  withdraw: onRequest(
    1,
    'withdraw',
    ({ stage }) => stage === 'pending',
    (request) => request.withdraw(),
  ),
  expire: onRequest(
    4,
    'expire',
    ({ isLive }) => isLive,
    (request, intent) => request.expireNow(intent),
  ),

  wait: {
    weight: 8,
    async run(scenario) {
      const { model, node, steps } = scenario;
      model.now = slotAfter(model.now, choose(scenario, [1, 1, 1, 1, 2, 2, 3, 5, 13]));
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
      const { writes, leftAlone } = planUndo(model, change);
      const proposal = await scenario.call<Proposal>(
        'ann',
        'POST',
        `/v1/activity/${scenario.changes.get(change)!.index}/undo`,
      );
      const description = `undo change ${model.changes.indexOf(change)}`;
      const expected = leftAlone.map(({ name }) => name).sort();
      expectEqual(`What stays after ${description}`, namesOf(scenario, proposal.leftAlone), expected);
      const undoes = { change, isComplete: leftAlone.length === 0 };
      if (writes.length === 1 && proposal.items.length === 1 && random.happens(0.25)) {
        const input = { items: proposal.items, reverts: proposal.reverts };
        await openRequest(scenario, choose(scenario, people), description, writes, input, {
          publishOnApproval: true,
          undoes,
        });
      } else await applyProposal(scenario, description, proposal, writes, undoes);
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
          model.commit(inverses, { ...intent, undoes: { change, isComplete: true } });
        },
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
      const writes = project.configs.map((config) => {
        const { content, baseVersion } = config.versions.filter((version) => version.at <= at).at(-1)!;
        return { config, after: content, baseVersion };
      });
      const proposal = await scenario.call<Proposal>('ann', 'POST', `${scenario.pathOf(project)}/restorations`, {
        at: new Date(at).toISOString(),
      });
      const description = `roll back ${project.name} to the time of change ${scenario.model.changes.indexOf(change)}`;
      await applyProposal(scenario, description, proposal, writes.filter(hasEffect));
    },
  },

  promote: {
    weight: 8,
    async run(scenario) {
      const { model, random } = scenario;
      const [target, sibling] = random.shuffle(model.projects.filter(({ base }) => base));
      if (!target) return;
      const from = random.happens(0.25) ? sibling : undefined;
      const { writes, skipped } = planPromotion(target, from);
      const { intent, fields } = anIntent(scenario);
      const description = `promote ${target.name}${from ? ` from ${from.name}` : ''}`;
      const source = { from: from && scenario.idOf(from) };
      if (random.happens(0.25)) {
        const promotion = { projectId: scenario.idOf(target), ...source };
        await openRequest(scenario, intent.by, description, writes, { promotion }, someOptions(scenario));
        return;
      }
      const result = await scenario.perform<{ skipped: { key: string }[] }>(
        description,
        [intent.by, 'POST', `${scenario.pathOf(target)}/promotions`, { ...source, ...fields }],
        () => model.commit(writes, intent),
      );
      if (result) expectEqual('The list of skipped configs', result.skipped.map(({ key }) => key).sort(), skipped);
    },
  },

  replace: {
    weight: 2,
    async run(scenario) {
      const [find, replace] = scenario.random.shuffle(hosts);
      const project = aProject(scenario);
      const writes = project.configs
        .filter(({ content }) => content?.['/host'] === find)
        .map((config) => ({ config, after: withCells(config.content, { '/host': replace }) }));
      const proposal = await scenario.call<Proposal>('ann', 'POST', '/v1/replacements', {
        find,
        replace,
        projectIds: [scenario.idOf(project)],
      });
      await applyProposal(scenario, `replace ${find} in ${project.name}`, proposal, writes);
    },
  },

  import: {
    weight: 2,
    async run(scenario) {
      const item = aWholeItem(scenario, aConfig(scenario));
      const { config, after } = item;
      if (!after) return;
      const { intent } = anIntent(scenario);
      const { name } = scenario.schemas.get(after['schema'])!;
      const schema = after['schema'] === 'open' ? {} : boundedSchema(scenario.model.maxLimit);
      const file = {
        format: 1,
        schemas: { [name]: schema },
        configs: { [config.key]: { schema: name, content: toDocument(after) } },
      };
      const path = `${scenario.pathOf(config.project)}/import?onConflict=replace${intent.isEmergency ? '&emergency=Outage' : ''}`;
      await scenario.perform(`import ${describeItems([item])}`, [intent.by, 'POST', path, file], () =>
        scenario.model.commit([item], intent),
      );
    },
  },

  secret: {
    weight: 4,
    run(scenario) {
      const { model, random, steps } = scenario;
      const [project, name, by] = [aProject(scenario), choose(scenario, secretNames), choose(scenario, people)];
      const path = `${scenario.pathOf(project)}/secrets/${name}`;
      const value = `value-${steps.length}`;
      return random.happens(0.3)
        ? scenario.perform(`delete secret ${name} of ${project.name}`, [by, 'DELETE', path], () =>
            model.deleteSecret(project, name),
          )
        : scenario.perform(`rotate secret ${name} of ${project.name}`, [by, 'PUT', path, { value }], () =>
            model.putSecret(project, name, value),
          );
    },
  },

  schema: {
    weight: 2,
    async run(scenario) {
      const maxLimit = scenario.random.between(1, 3);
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
          project.isDeleted = !project.isDeleted;
        },
      );
    },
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
  }
}
