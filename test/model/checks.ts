// Compares the node with the model after each step.
import { ok } from 'node:assert';
import { isDeepStrictEqual } from 'node:util';
import { changedCells, changedPaths, filterCells, isSame, isTag, tagsOf, toDocument } from './content';
import type { MaybeContent } from './content';
import { roles, undoWindowMs } from './model';
import type { Change, Config, Model, Project } from './model';
import type { Scenario } from './scenario';

interface Page<Item> {
  readonly items: readonly Item[];
}

export function expectEqual(subject: string, node: unknown, model: unknown): void {
  ok(
    isDeepStrictEqual(node, model),
    `${subject} differs\n  node:  ${JSON.stringify(node)}\n  model: ${JSON.stringify(model)}`,
  );
}

/** The design does not say where a restored list entry goes, so the model takes the position from the node. */
function adoptListOrder(config: Config, tags: readonly string[]): void {
  const last = config.writes.at(-1);
  const cells = tags.map((tag) => `/tags/${tag}`);
  if (
    !config.content ||
    last?.version !== config.version ||
    !config.writes.some(({ at, reverses }) => at === last.at && reverses)
  )
    return;
  if ([...cells].sort().join() !== tagsOf(config.content).sort().join()) return;
  const content = {
    ...filterCells(config.content, (cell) => !isTag(cell)),
    ...Object.fromEntries(cells.map((cell) => [cell, true])),
  };
  config.versions.at(-1)!.content = content;
  Object.assign(last, { after: content });
}

async function checkReads(scenario: Scenario, project: Project): Promise<void> {
  const headers = { 'x-api-key': scenario.projects.get(project)!.apiKey };
  const { status, body } = await scenario.node.send<
    Page<{ key: string; version: number; content: { tags: string[] } }>
  >(headers, 'GET', '/v1/read');
  expectEqual(`Whether services can read ${project.name}`, status === 200, !project.isDeleted);
  if (project.isDeleted) return;
  for (const config of project.configs) {
    const read = body.items.find(({ key }) => key === config.key);
    if (read) adoptListOrder(config, read.content.tags);
    const { key, version, content } = config;
    expectEqual(config.name, read, content && { key, version, content: toDocument(content, project.secrets) });
  }
}

async function checkSchemaAndExpiry(scenario: Scenario, config: Config): Promise<void> {
  const { content, owned } = config;
  if (!content) return;
  const { schemaId, until } = await scenario.call<{ schemaId: string; until?: string }>(
    'cat',
    'GET',
    scenario.pathOf(config),
  );
  expectEqual(`The schema of ${config.name}`, schemaId, scenario.schemas.get(content['schema'])!.id);
  const expiries = owned.map(({ request }) => new Date(request.until!).toISOString()).sort();
  expectEqual(`The next expiry of ${config.name}`, until, expiries[0]);
}

async function checkOverrides(scenario: Scenario, config: Config): Promise<void> {
  const { content, base, baseVersion } = config;
  if (!content || !base) return;
  const promoted = base.versions[baseVersion]!.content;
  const overrides = await scenario.call<{ pointer: string }[]>('cat', 'GET', `${scenario.pathOf(config)}/overrides`);
  expectEqual(
    `The list of overrides of ${config.name}`,
    overrides.map(({ pointer }) => pointer.replace('/$secret', '')).sort(),
    promoted
      ? changedPaths(promoted, content)
          .filter((path) => path !== 'schema')
          .sort()
      : [''],
  );
}

interface RequestView {
  readonly id: string;
  readonly state: string;
  readonly isLive: boolean;
  readonly isBehind: boolean;
  readonly approvals: readonly unknown[];
}

async function checkRequests(scenario: Scenario): Promise<void> {
  const { items } = await scenario.call<Page<RequestView>>('cat', 'GET', '/v1/requests?limit=100');
  for (const [request, { id }] of scenario.requests) {
    const view = items.find((item) => item.id === id);
    const isPending = request.stage === 'pending';
    expectEqual(
      request.name,
      view && {
        state: view.state,
        isLive: view.isLive,
        ...(isPending && { isBehind: view.isBehind, approvals: view.approvals.length }),
      },
      request.project.isDeleted
        ? undefined
        : {
            state: request.state,
            isLive: request.isLive,
            ...(isPending && { isBehind: request.isBehind, approvals: request.approvers.size }),
          },
    );
  }
}

interface ActivityView {
  readonly index: number;
  readonly changesetId: string | null;
  readonly isUndone: boolean;
  readonly isPartlyUndone: boolean;
}

/** Whether each value that the change wrote has been replaced at some point since. */
const hasBeenGone = ({ writes }: Change): boolean =>
  writes.every(
    ({ config, version, before, after }) =>
      config.project.isDeleted ||
      changedCells(before, after).every((cell) =>
        config.versions
          .slice(version)
          .some(({ content }) => (cell === '' ? !isSame(content, after) : content?.[cell] !== after?.[cell])),
      ),
  );

async function checkActivity(scenario: Scenario): Promise<void> {
  const { model, changes, startedAt } = scenario;
  const { items } = await scenario.call<Page<ActivityView>>(
    'cat',
    'GET',
    `/v1/activity?limit=100&since=${new Date(startedAt).toISOString()}`,
  );
  const visible = model.activity.filter(({ projects }) => projects.some(({ isDeleted }) => !isDeleted));
  expectEqual('The number of activity entries', items.length, visible.length);
  for (const [position, change] of visible.entries()) {
    if (change.writes.length === 0) continue;
    const view = items.at(-1 - position)!;
    const name = `change ${model.changes.indexOf(change)}`;
    if (!changes.has(change)) scenario.steps.push(`${scenario.steps.pop()} [${name}]`);
    changes.set(change, view);
    const undosOf = (undone: Change): Change[] => model.activity.filter(({ undoes }) => undoes?.change === undone);
    const undos = undosOf(change).filter((undo) => undosOf(undo).length === 0);
    ok(
      view.isUndone || !undos.some(({ undoes }) => undoes?.isComplete),
      `${name} was undone completely, but is not shown as undone`,
    );
    ok(view.isUndone || view.isPartlyUndone || undos.length === 0, `${name} is not shown as partly undone`);
    ok(!view.isUndone || hasBeenGone(change), `${name} is shown as undone, but some of its values never went away`);
  }
}

export async function compareWithModel(scenario: Scenario): Promise<void> {
  const { allProjects, configs, activity } = scenario.model;
  // Schemas, expiries, overrides and activity cannot change without a new version, which the reads would show.
  const written = activity.slice(scenario.checkedEntryCount).flatMap(({ projects }) => projects);
  scenario.checkedEntryCount = activity.length;
  await Promise.all(allProjects.map((project) => checkReads(scenario, project)));
  await Promise.all([
    ...configs
      .filter(({ project }) => written.includes(project))
      .flatMap((config) => [checkSchemaAndExpiry(scenario, config), checkOverrides(scenario, config)]),
    checkRequests(scenario),
    written.length > 0 && checkActivity(scenario),
  ]);
}

interface Snapshot {
  readonly at: number;
  readonly content: MaybeContent;
  readonly permanent: MaybeContent;
}

/**
 * Checks the promise of protection on the states that both agree on, without the model's write policy. A mistake that the model
 * and the server share therefore still fails.
 */
export class ProtectionInvariant {
  readonly #history = new Map<Config, Snapshot[]>();
  #changeCount: number;

  constructor(private readonly model: Model) {
    this.#changeCount = model.changes.length;
    for (const config of model.configs)
      this.#history.set(config, [{ at: 0, content: config.content, permanent: config.content }]);
  }

  check(): void {
    const { model } = this;
    const changes = model.changes.slice(this.#changeCount);
    this.#changeCount = model.changes.length;
    for (const config of model.configs) {
      const history = this.#history.get(config)!;
      const [previous, last] = [history.at(-2), history.at(-1)!];
      const current = { at: model.now, content: config.content, permanent: config.permanent };
      const touching = changes.filter(({ writes }) => writes.some((write) => write.config === config));
      if (touching.length === 0) continue;
      this.#history.set(config, [last, current]);
      if (
        !config.project.isProtected ||
        touching.some(({ by, isEmergency }) => isEmergency && by && roles[by] === 'admin')
      )
        continue;
      const isApproved = touching.some(
        ({ request }) => request && [...request.approvers].some((person) => person !== request.author),
      );
      const isExpiry = touching.every(({ by }) => by === undefined);
      const differs = (one: Snapshot, other: Snapshot): boolean =>
        changedCells(one.permanent, other.permanent).length > 0;
      const isInWindow = model.now < last.at + undoWindowMs;
      ok(isApproved || isExpiry || isInWindow, `${config.name} changed without approval, outside the undo window`);
      // An old value may follow a promotion when it returns, so only the base project has one right answer.
      const madePermanent = changedCells(last.content, last.permanent).filter(
        (cell) =>
          cell !== '' &&
          current.permanent &&
          last.content?.[cell] === current.permanent[cell] &&
          previous?.permanent?.[cell] !== current.permanent[cell],
      );
      ok(
        isApproved || isExpiry || madePermanent.length === 0,
        `${config.name}: one person made ${madePermanent.join()} permanent`,
      );
      if (!config.base)
        ok(
          isApproved || !differs(current, last) || (previous && !differs(current, previous)),
          `${config.name} got values that nobody approved`,
        );
    }
  }
}
