// Compares the node with the model after each step.
import { ok } from 'node:assert';
import { isDeepStrictEqual } from 'node:util';
import { changedCells, changedPaths, filterCells, isSame, isTag, tagsOf, toDocument, valueAt } from './content';
import { type Change, type Config, type Project, withOriginals, type Written } from './model';
import type { NodeView, Page } from './node-view';
import { undosOf, undoStateOf } from './plans';
import type { Scenario } from './scenario';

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
  // Several expiries can run in one step, and the later ones keep the order that an earlier one restored.
  for (const write of config.writes.filter(({ at }) => at === last.at).reverse()) {
    if (!write.after || cells.toSorted().join() !== tagsOf(write.after).sort().join()) return;
    const keepsList = tagsOf(write.before).join() === tagsOf(write.after).join();
    const after = {
      ...filterCells(write.after, (cell) => !isTag(cell)),
      ...Object.fromEntries(cells.map((cell) => [cell, true])),
    };
    const version = config.versions[write.version]!;
    const copied = config.copies.flatMap(({ versions }) => versions.filter(({ origin }) => origin === version));
    for (const each of [version, ...copied]) each.content = after;
    Object.assign(write, { after });
    Object.assign(config.writes.find(({ version }) => version === write.version + 1) ?? {}, { before: after });
    if (!keepsList) return;
  }
}

function checkReads({ reads }: NodeView, project: Project): void {
  expectEqual(`Whether services can read ${project.name}`, reads.get(project) !== undefined, !project.isDeleted);
  if (project.isDeleted) return;
  for (const config of project.configs) {
    const read = reads.get(project)!.find(({ key }) => key === config.key);
    if (read) adoptListOrder(config.source ?? config, read.content.tags);
    const { key, version, content } = config;
    expectEqual(
      config.name,
      read,
      content && { key, version, hasSecrets: true, content: toDocument(content, config.resolve) },
    );
  }
}

interface ConfigView {
  readonly schemaId: string;
  readonly until?: string;
  readonly source?: { readonly projectId: string; readonly version: number };
}

async function checkMetadata(scenario: Scenario, config: Config): Promise<void> {
  const { content, owned } = config;
  if (!content) return;
  const { schemaId, until, source } = await scenario.call<ConfigView>('cat', 'GET', scenario.pathOf(config));
  expectEqual(`The schema of ${config.name}`, schemaId, scenario.schemas.get(content['schema'])!.id);
  const expiries = owned.map(({ request }) => new Date(request.until!).toISOString()).sort();
  expectEqual(`The next expiry of ${config.name}`, until, expiries[0]);
  expectEqual(
    `The source of ${config.name}`,
    source && [source.projectId, source.version],
    config.source && [scenario.idOf(config.source.project), config.source.version],
  );
}

async function checkOverrides(scenario: Scenario, config: Config): Promise<void> {
  const { content, base, baseVersion } = config;
  if (!content || !base) return;
  const promoted = config.source ? content : base.versions[baseVersion]!.content;
  const overrides = await scenario.call<{ pointer: string }[]>('cat', 'GET', `${scenario.pathOf(config)}/overrides`);
  expectEqual(
    `The list of overrides of ${config.name}`,
    overrides.map(({ pointer }) => pointer.replace(/\/\$(secret|template)$/, '')).sort(),
    promoted
      ? changedPaths(promoted, content)
          .filter((path) => path !== 'schema')
          .sort()
      : [''],
  );
}

function checkRequests(scenario: Scenario, { requests }: NodeView): void {
  for (const [request, { id }] of scenario.requests) {
    const view = requests.get(id);
    const { state, isLive, projects, stage } = request;
    expectEqual(
      `The state of ${request.name}`,
      view && { state: view.state, isLive: view.isLive },
      projects.length > 0 ? { state, isLive } : undefined,
    );
    const rolloutState = stage === 'published' ? undefined : request.rollout?.state;
    if (view) expectEqual(`The rollout of ${request.name}`, view.rollout?.state, rolloutState);
    if (!view || stage !== 'pending') continue;
    const unapproved = view.projectApprovals.filter(({ missing }) => missing > 0).map(({ projectId }) => projectId);
    expectEqual(
      request.name,
      { isBehind: view.isBehind, approvals: view.approvals.length, unapproved: unapproved.sort() },
      {
        isBehind: request.isBehind,
        approvals: request.approvalCount,
        unapproved: request.unapprovedProjects.map((project) => scenario.idOf(project)).sort(),
      },
    );
  }
}

function checkRotations({ model }: Scenario, { requests }: NodeView): void {
  for (const { name, ids, state, rolloutState } of model.projects.flatMap(({ rotations }) => rotations)) {
    const view = requests.get(ids.id);
    expectEqual(`The state of ${name}`, [view?.state, view?.rollout?.state], [state, rolloutState]);
  }
}

/** Each attempt starts once, and is halted or finished at most once. */
async function checkRolloutEvents(scenario: Scenario): Promise<void> {
  for (const [{ name, attempts, projects }, { id }] of scenario.requests) {
    if (attempts.length === 0 || attempts.at(-1)!.project.isDeleted || projects.length === 0) continue;
    const { events } = await scenario.call<{ events: { type: string }[] }>('cat', 'GET', `/v1/rollouts/${id}`);
    expectEqual(
      `The history of the rollouts of ${name}`,
      events
        .map(({ type }) => type)
        .filter((type) => type !== 'paused' && type !== 'resumed')
        .sort(),
      attempts.flatMap(({ isActive, state }) => (isActive ? ['started'] : ['started', state])).sort(),
    );
  }
}

interface ActivityView {
  readonly index: number;
  readonly changesetId: string | null;
  readonly isUndone: boolean;
  readonly isPartlyUndone: boolean;
}

/** Whether the write set a temporary value to what a promotion had made its original. */
const writesPromotedOriginal = ({ config, after, baseBefore, taken }: Written, cell: string): boolean =>
  taken.some(({ originals, baseVersion }) => cell in originals && baseVersion !== baseBefore) &&
  valueAt(config.base?.versions[baseBefore]?.content, cell) === valueAt(after, cell);

/** Whether each value that the change wrote has been replaced since, unless it is the original of a temporary value. */
const hasBeenGone = ({ writes }: Change): boolean =>
  writes.every(
    ({ config, version, baseVersion, before, after, taken }, position) =>
      config.project.isDeleted ||
      // A later promotion may have brought the same values. One from another environment can go to an older base version.
      config.versions.slice(version).some((later) => later.baseVersion > baseVersion) ||
      config.writes.some(
        (later) => later.version > version && later.baseVersion < later.baseBefore && !later.reverses,
      ) ||
      changedCells(before, after).every(
        (cell) =>
          valueAt(withOriginals(before, taken), cell) === valueAt(after, cell) ||
          writesPromotedOriginal(writes[position]!, cell) ||
          config.versions
            .slice(version)
            .some(({ content }) =>
              cell === '' ? !isSame(content, after) : !content || content[cell] !== after?.[cell],
            ),
      ),
  );

/** Compares the node with the model. Each call reads only what can have changed since the last, unless `isFinal` is set. */
export class Comparison {
  #entryCount = 0;
  readonly #undoStates = new Map<Change, string>();

  constructor(
    private readonly scenario: Scenario,
    private readonly view: NodeView,
  ) {}

  /** A scheduled patch that is due by `time` may be guarded by a position in a list that this step has restored. */
  async adoptListOrdersBefore(time: number): Promise<void> {
    const { configs, requests, now } = this.scenario.model;
    const restored = configs.filter(({ writes }) => writes.at(-1)?.at === now && writes.at(-1)?.reverses);
    if (restored.length === 0 || !requests.some(({ dueAt = Infinity }) => dueAt <= time)) return;
    await this.view.refresh();
    for (const config of restored) {
      const read = this.view.reads.get(config.project)?.find(({ key }) => key === config.key);
      if (read?.version === config.version) adoptListOrder(config, read.content.tags);
    }
  }

  async check({ isFinal = false } = {}): Promise<void> {
    const { scenario, view } = this;
    const { allProjects, configs, activity } = scenario.model;
    for (const project of allProjects) checkReads(view, project);
    checkRequests(scenario, view);
    checkRotations(scenario, view);
    // Schemas, expiries, overrides and activity cannot change without a new version, which the reads would show.
    const entries = activity.slice(this.#entryCount);
    this.#entryCount = activity.length;
    const written = isFinal
      ? configs
      : configs.filter((config) =>
          entries.some(({ writes, projects }) =>
            writes.length > 0
              ? writes.some((write) => write.config === config || write.config === config.source)
              : projects.includes(config.project),
          ),
        );
    await Promise.all([
      ...written.flatMap((config) => [checkMetadata(scenario, config), checkOverrides(scenario, config)]),
      this.#checkActivity(isFinal),
    ]);
    await scenario.instances.check();
    if (isFinal) await checkRolloutEvents(scenario);
  }

  /** Reads back to the oldest entry that is new, or whose state has changed in the model. */
  async #checkActivity(isFinal: boolean): Promise<void> {
    const { scenario } = this;
    const { model, changes, steps } = scenario;
    const visible = model.activity.filter(({ projects }) => projects.some(({ isDeleted }) => !isDeleted));
    const first = visible.findIndex(
      (change) => isFinal || (change.writes.length > 0 && this.#undoStates.get(change) !== undoStateOf(model, change)),
    );
    if (first === -1) return;
    const expected = visible.slice(first).reverse();
    const path = `/v1/activity?limit=${expected.length + (isFinal ? 1 : 0)}`;
    const { items } = await scenario.call<Page<ActivityView>>('cat', 'GET', path);
    expectEqual('The number of activity entries', items.length, expected.length);
    for (const [position, change] of expected.entries()) {
      if (change.writes.length === 0) continue;
      const view = items[position]!;
      const name = `change ${model.changes.indexOf(change)}`;
      if (!changes.has(change)) steps.push(`${steps.pop()} [${name}]`);
      expectEqual(`The index of ${name}`, view.index, (changes.get(change) ?? view).index);
      changes.set(change, view);
      const state = view.isUndone ? 'undone' : view.isPartlyUndone ? 'partly' : 'standing';
      // The node may leave an ambiguous list alone, which makes the undo partial.
      if (state === 'partly' && undoStateOf(model, change) === 'undone')
        for (const { undoes } of undosOf(model, change)) if (undoes?.isAmbiguous) undoes.isComplete = false;
      expectEqual(`The undo state of ${name}`, state, undoStateOf(model, change));
      ok(!view.isUndone || hasBeenGone(change), `${name} is shown as undone, but some of its values never went away`);
      this.#undoStates.set(change, state);
    }
  }
}
