import * as fc from 'fast-check';
import { cases } from '../../../../../test/support/runner/cases';
import { addSchema, aConfigMachine, root } from '../../../../../test/support/content/config-machine';
import type { MachineWithLog } from '../../../../../test/support/storage/state-machine';
import { type ChangesetItem, commandByOperation } from '../changesets/changeset.rules';
import { applyChangeset } from '../changesets/commands/apply-changeset.command';
import type { ChangeInput } from '../changesets/change-input';
import { jsonText, type JsonValue } from '@config-guardian/values';
import type { ConfigVersions } from '../../content/configs/history/config-versions';
import type { ConfigRevisionEntity } from '../../content/configs/tables/config-revision.entity';
import { configRevisions, configs } from '../../content/configs/tables/configs.table';
import { createEnvironment } from './commands/create-environment.command';
import type { OverrideText } from './merge/merge-texts';
import { PromotedChanges } from './promoted-changes';
import { planPromotion } from './promotion-plan';

/** The model represents a config as a flat table that maps each of these paths to an optional value. */
const paths = ['a', 'b.c', 'b.d'] as const;
type Values = Readonly<Partial<Record<(typeof paths)[number], number>>>;

const contentOf = ({ a, 'b.c': c, 'b.d': d }: Values): string => JSON.stringify({ a, b: { c, d } });

const projects = ['parent', 'staging', 'live'] as const;
type Project = (typeof projects)[number];
const environments = ['staging', 'live'] as const;
const key = fc.constantFrom('one', 'two');

const step = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({
      kind: fc.constant('set' as const),
      project: fc.constantFrom(...projects),
      key,
      path: fc.constantFrom(...paths),
      value: fc.option(fc.integer({ min: 0, max: 2 }), { nil: undefined }),
    }),
  },
  {
    weight: 1,
    arbitrary: fc.record({ kind: fc.constant('delete' as const), project: fc.constantFrom(...projects), key }),
  },
  {
    weight: 2,
    arbitrary: fc.record({
      kind: fc.constant('rollback' as const),
      project: fc.constantFrom(...projects),
      key,
      back: fc.integer({ min: 1, max: 4 }),
    }),
  },
  {
    weight: 4,
    arbitrary: fc.record({
      kind: fc.constant('promote' as const),
      project: fc.constantFrom(...environments),
      isFromSibling: fc.boolean(),
      key: fc.option(key),
    }),
  },
);
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;

/** A config version: its values (null for a deletion) and its base version. */
interface Version {
  readonly values: Values | null;
  readonly base: number | null;
}

/** An override reported by a promotion, with parsed values. */
interface ReportedOverride {
  readonly key: string;
  readonly pointer: string;
  readonly value: unknown;
  readonly parentValue: unknown;
}
interface PromotionReport {
  readonly kept: readonly ReportedOverride[];
  readonly ended: readonly ReportedOverride[];
}
const parseOptional = (text: string | undefined): unknown => (text === undefined ? undefined : JSON.parse(text));

/** A reference implementation of promotion that works on individual values. */
class Model {
  readonly #versions = new Map<string, Version[]>();

  versions(project: Project, key: string): Version[] {
    const id = `${project} ${key}`;
    const versions = this.#versions.get(id) ?? [];
    this.#versions.set(id, versions);
    return versions;
  }

  latest = (project: Project, key: string): Version | undefined => this.versions(project, key).at(-1);

  /** Promotes one config and returns the overrides that should be reported. */
  promote(project: 'staging' | 'live', from: Project, key: string, isNamed: boolean): PromotionReport {
    const emptyReport = { kept: [], ended: [] };
    const source =
      from === 'parent' ? this.versions('parent', key).length || null : (this.latest(from, key)?.base ?? null);
    if (source === null) return emptyReport;
    const incoming = this.versions('parent', key)[source - 1]?.values ?? null;
    const current = this.latest(project, key);
    const before = current?.base ? (this.versions('parent', key)[current.base - 1]?.values ?? null) : null;
    const add = (values: Values | null): void => void this.versions(project, key).push({ values, base: source });
    if (!current?.values) {
      if (incoming && (before === null || isNamed)) add(incoming);
      return emptyReport;
    }
    const { values } = current;
    if (isSame(incoming, before)) return emptyReport;
    const wholeContentOverride = {
      key,
      pointer: '',
      value: parsedContentOf(values),
      parentValue: parsedContentOf(incoming),
    };
    if (incoming === null) {
      if (!isSame(values, before)) return { kept: [wholeContentOverride], ended: [] };
      add(null);
      return emptyReport;
    }
    if (before === null) {
      add(values);
      return isSame(values, incoming)
        ? { kept: [], ended: [wholeContentOverride] }
        : { kept: [wholeContentOverride], ended: [] };
    }
    const merged = paths.map((path) => [path, values[path] === before[path] ? incoming[path] : values[path]]);
    add(Object.fromEntries(merged.filter(([, value]) => value !== undefined)) as Values);
    const changed = paths.filter((path) => values[path] !== before[path] && incoming[path] !== before[path]);
    const findOverrides = (isEnded: boolean): readonly ReportedOverride[] =>
      changed
        .filter((path) => (values[path] === incoming[path]) === isEnded)
        .map((path) => ({
          key,
          pointer: `/${path.replace('.', '/')}`,
          value: values[path],
          parentValue: incoming[path],
        }));
    return { kept: findOverrides(false), ended: findOverrides(true) };
  }
}

const isSame = (one: Values | null, other: Values | null): boolean =>
  one === null || other === null ? one === other : paths.every((path) => one[path] === other[path]);
const parsedContentOf = (values: Values | null): unknown => (values ? parseOptional(contentOf(values)) : undefined);
const sortByPath = (report: readonly ReportedOverride[]): readonly ReportedOverride[] =>
  report.toSorted((a, b) => `${a.key}${a.pointer}`.localeCompare(`${b.key}${b.pointer}`));

/**
 * Runs the real promotion code on a real state machine, with an in-memory revision history in place of the database.
 */
class RealSystem {
  readonly machine: MachineWithLog = aConfigMachine();
  readonly #history: ConfigRevisionEntity[] = [];
  #changesets = 0;

  constructor() {
    addSchema(this.machine, 's');
    for (const environmentId of environments) {
      const environment = { projectId: 'p1', environmentId, name: environmentId, description: null };
      const apiKey = { apiKeyHash: environmentId, apiKeyHint: '' };
      this.machine.run(createEnvironment, { ...environment, ...apiKey }, root);
    }
  }

  static idOf = (project: Project): string => (project === 'parent' ? 'p1' : project);

  revision = (project: Project, key: string, version: number): ConfigRevisionEntity | undefined =>
    this.#history.find(
      (row) => row.projectId === RealSystem.idOf(project) && row.key === key && row.version === version,
    );

  change(inputs: readonly ChangeInput[]): void {
    const closure = [{ schemaId: 's', version: 1 }];
    const items = inputs.map(({ expectedVersion = null, ...item }) => ({
      ...item,
      expectedVersion,
      ifMatch: null,
      ...('content' in item && { content: jsonText(item.content), schemaId: 's', closure, namesSchema: false }),
    })) as unknown as readonly ChangesetItem[];
    expect(items.every(({ operation }) => operation in commandByOperation)).toBe(true);
    const changeset = { changesetId: `c${++this.#changesets}`, title: 'x', note: null, reverts: null, reads: ['p1'] };
    const { outcome, changes } = this.machine.append(applyChangeset, { ...changeset, items }, root);
    expect(outcome).toMatchObject({ status: 'applied' });
    for (const { table, after } of changes)
      if (table === configRevisions) this.#history.push(after as ConfigRevisionEntity);
  }

  async promote(project: 'staging' | 'live', from: Project, keys: readonly string[] | null) {
    const promotion = { environmentId: project, parentId: 'p1', fromId: RealSystem.idOf(from), keys };
    const plan = await planPromotion(this.machine.state, promotion);
    const read: ConfigVersions['read'] = async () => (key, version) =>
      version === null ? null : (this.revision('parent', key, version) ?? null);
    const changes = new PromotedChanges({ read } as ConfigVersions);
    const items: ChangeInput[] = [];
    const report: Record<keyof PromotionReport, ReportedOverride[]> = { kept: [], ended: [] };
    for await (const { key, change, keptOverrides, removedOverrides } of changes.compute(plan, promotion)) {
      if (change) items.push(change);
      const toReported = ({ pointer, value, parentValue }: OverrideText): ReportedOverride => ({
        key,
        pointer,
        value: parseOptional(value),
        parentValue: parseOptional(parentValue),
      });
      report.kept.push(...keptOverrides.map(toReported));
      report.ended.push(...removedOverrides.map(toReported));
    }
    if (items.length > 0) this.change(items);
    return { items, ...report };
  }
}

async function perform(system: RealSystem, model: Model, action: Step): Promise<void> {
  if (action.kind === 'promote') {
    const { project, isFromSibling, key } = action;
    const from = !isFromSibling ? 'parent' : project === 'live' ? 'staging' : 'live';
    const { kept, ended } = await system.promote(project, from, key === null ? null : [key]);
    const expected = (key === null ? ['one', 'two'] : [key]).map((configKey) =>
      model.promote(project, from, configKey, key !== null),
    );
    expect({ kept: sortByPath(kept), ended: sortByPath(ended) }).toEqual({
      kept: sortByPath(expected.flatMap((report) => report.kept)),
      ended: sortByPath(expected.flatMap((report) => report.ended)),
    });
    const repeatedPromotion = await system.promote(project, from, key === null ? null : [key]);
    expect(repeatedPromotion).toMatchObject({ items: [], ended: [] });
    return;
  }
  const { project, key, kind } = action;
  const [current, versions] = [model.latest(project, key), model.versions(project, key)];
  const configName = { projectId: RealSystem.idOf(project), key };
  const expectedVersion = versions.length;
  /** Compare the stored text: the same values in a different order are different content and create a version. */
  const stored = system.machine.state.of(configs).get(configName.projectId, key)?.content;
  if (kind === 'set') {
    const values = { ...current?.values, [action.path]: action.value };
    const content = JSON.parse(contentOf(values)) as JsonValue;
    if (current?.values) system.change([{ ...configName, operation: 'update', content, expectedVersion }]);
    else system.change([{ ...configName, operation: 'create', schemaId: 's', content }]);
    if (contentOf(values) !== stored) versions.push({ values, base: current?.base ?? null });
  } else if (current?.values && kind === 'delete') {
    system.change([{ ...configName, operation: 'delete', expectedVersion }]);
    versions.push({ values: null, base: current.base });
  } else if (current?.values && kind === 'rollback') {
    const target = versions[versions.length - action.back];
    if (!target?.values) return;
    const targetVersion = versions.length - action.back + 1;
    const { content, baseVersion = null } = system.revision(project, key, targetVersion) ?? {};
    const item = { ...configName, operation: 'rollback', targetVersion, expectedVersion, baseVersion };
    system.change([{ ...item, content: JSON.parse(content ?? 'null') } as unknown as ChangeInput]);
    if (content !== stored || target.base !== current.base) versions.push(target);
  }
}

/** Without `size`, fast-check generates at most ten steps, too few for most overrides to see a second promotion. */
const sequences = fc.array(step, { maxLength: 40, size: 'max' });

/** The property: after every update, deletion, rollback and promotion, the implementation agrees with the model. */
const matchesModel = () =>
  fc.property(sequences, async (steps) => {
    const [system, model] = [new RealSystem(), new Model()];
    for (const action of steps) {
      await perform(system, model, action);
      for (const project of projects) {
        for (const key of ['one', 'two']) {
          const stored = system.machine.state.of(configs).get(RealSystem.idOf(project), key);
          const expected = model.latest(project, key);
          const base = system.revision(project, key, model.versions(project, key).length)?.baseVersion ?? null;
          expect({ [`${project} ${key}`]: stored ? JSON.parse(stored.content) : null, base }).toEqual({
            [`${project} ${key}`]: expected?.values ? JSON.parse(contentOf(expected.values)) : null,
            base: expected?.base ?? null,
          });
        }
      }
    }
  });

describe('promotion', () => {
  it('matches the model after any sequence of updates, deletions, rollbacks and promotions', () =>
    fc.assert(matchesModel(), { numRuns: cases(20) }));
});
