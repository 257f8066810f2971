import fc from 'fast-check';
import { cases } from '../../../../test/support/cases';
import { addSchema, aConfigMachine, root } from '../../../../test/support/config-machine';
import type { MachineWithLog } from '../../../../test/support/state-machine';
import { commandOf } from '../changesets/changeset.rules';
import type { ChangesetItem } from '../changesets/changeset.rules';
import { applyChangeset } from '../changesets/commands/apply-changeset.command';
import type { WantedChange } from '../changesets/wanted-change';
import { jsonText } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import type { ConfigVersions } from '../configs/config-versions';
import type { ConfigRevisionEntity } from '../configs/config-revision.entity';
import { configRevisions, configs } from '../configs/configs.table';
import { createEnvironment } from './commands/create-environment.command';
import { mergeTexts } from './merge/merge-texts';
import type { OverrideText } from './merge/merge-texts';
import { PromotedChanges } from './promoted-changes';
import { planPromotion } from './promotion-plan';

/** The model represents a config as a flat table that maps each of these paths to an optional value. */
const places = ['a', 'b.c', 'b.d'] as const;
type Values = Readonly<Partial<Record<(typeof places)[number], number>>>;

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
      place: fc.constantFrom(...places),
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
const parsed = (text: string | undefined): unknown => (text === undefined ? undefined : JSON.parse(text));

/** A reference implementation of promotion that works on individual values. */
class Model {
  readonly #versions = new Map<string, Version[]>();

  versions(project: Project, name: string): Version[] {
    const id = `${project} ${name}`;
    const versions = this.#versions.get(id) ?? [];
    this.#versions.set(id, versions);
    return versions;
  }

  now = (project: Project, name: string): Version | undefined => this.versions(project, name).at(-1);

  /** Promotes one config and returns the overrides that should be reported. */
  promote(project: 'staging' | 'live', from: Project, name: string, isNamed: boolean): PromotionReport {
    const nothing = { kept: [], ended: [] };
    const source =
      from === 'parent' ? this.versions('parent', name).length || null : (this.now(from, name)?.base ?? null);
    if (source === null) return nothing;
    const brought = this.versions('parent', name)[source - 1]?.values ?? null;
    const own = this.now(project, name);
    const before = own?.base ? (this.versions('parent', name)[own.base - 1]?.values ?? null) : null;
    const add = (values: Values | null): void => void this.versions(project, name).push({ values, base: source });
    if (!own?.values) {
      if (brought && (before === null || isNamed)) add(brought);
      return nothing;
    }
    const { values } = own;
    if (isSame(brought, before)) return nothing;
    const whole = { key: name, pointer: '', value: wholeOf(values), parentValue: wholeOf(brought) };
    if (brought === null) {
      if (!isSame(values, before)) return { kept: [whole], ended: [] };
      add(null);
      return nothing;
    }
    if (before === null) {
      add(values);
      return isSame(values, brought) ? { kept: [], ended: [whole] } : { kept: [whole], ended: [] };
    }
    const merged = places.map((place) => [place, values[place] === before[place] ? brought[place] : values[place]]);
    add(Object.fromEntries(merged.filter(([, value]) => value !== undefined)) as Values);
    const changed = places.filter((place) => values[place] !== before[place] && brought[place] !== before[place]);
    const findOverrides = (isEnded: boolean): readonly ReportedOverride[] =>
      changed
        .filter((place) => (values[place] === brought[place]) === isEnded)
        .map((place) => ({
          ...{ key: name, pointer: `/${place.replace('.', '/')}` },
          ...{ value: values[place], parentValue: brought[place] },
        }));
    return { kept: findOverrides(false), ended: findOverrides(true) };
  }
}

const isSame = (one: Values | null, other: Values | null): boolean =>
  one === null || other === null ? one === other : places.every((place) => one[place] === other[place]);
const wholeOf = (values: Values | null): unknown => (values ? parsed(contentOf(values)) : undefined);
const inOrder = (told: readonly ReportedOverride[]): readonly ReportedOverride[] =>
  told.toSorted((a, b) => `${a.key}${a.pointer}`.localeCompare(`${b.key}${b.pointer}`));

/**
 * Runs the real promotion code on a real state machine, with an in-memory revision history in place of the database.
 */
class Guardian {
  readonly machine: MachineWithLog = aConfigMachine();
  readonly #history: ConfigRevisionEntity[] = [];
  #changesets = 0;

  constructor(private readonly merge: typeof mergeTexts) {
    addSchema(this.machine, 's');
    for (const environmentId of environments) {
      const named = { projectId: 'p1', environmentId, name: environmentId, description: null };
      const apiKey = { apiKeyHash: environmentId, apiKeyHint: '' };
      this.machine.run(createEnvironment, { ...named, ...apiKey }, root);
    }
  }

  static idOf = (project: Project): string => (project === 'parent' ? 'p1' : project);

  revision = (project: Project, name: string, version: number): ConfigRevisionEntity | undefined =>
    this.#history.find(
      (row) => row.projectId === Guardian.idOf(project) && row.key === name && row.version === version,
    );

  change(wanted: readonly WantedChange[]): void {
    const closure = [{ schemaId: 's', version: 1 }];
    const items = wanted.map(({ expectedVersion = null, ...item }) => ({
      ...{ ...item, expectedVersion, ifMatch: null },
      ...('content' in item && { content: jsonText(item.content), schemaId: 's', closure, namesSchema: false }),
    })) as unknown as readonly ChangesetItem[];
    expect(items.every(({ operation }) => operation in commandOf)).toBe(true);
    const about = { changesetId: `c${++this.#changesets}`, title: 'x', note: null, reverts: null, reads: ['p1'] };
    const { outcome, changes } = this.machine.append(applyChangeset, { ...about, items }, root);
    expect(outcome).toMatchObject({ status: 'applied' });
    for (const { table, after } of changes)
      if (table === configRevisions) this.#history.push(after as ConfigRevisionEntity);
  }

  async promote(project: 'staging' | 'live', from: Project, keys: readonly string[] | null) {
    const wanted = { environmentId: project, parentId: 'p1', fromId: Guardian.idOf(from), keys };
    const plan = await planPromotion(this.machine.state, wanted);
    const read: ConfigVersions['read'] = async () => (name, version) =>
      version === null ? null : (this.revision('parent', name, version) ?? null);
    const merge = async (request: Parameters<typeof mergeTexts>[0]) => this.merge(request);
    const changes = new PromotedChanges({ read } as ConfigVersions, { merge } as never);
    const items: WantedChange[] = [];
    const told: Record<keyof PromotionReport, ReportedOverride[]> = { kept: [], ended: [] };
    for await (const { key: name, change, kept, ended } of changes.of(plan, wanted)) {
      if (change) items.push(change);
      const tell = ({ pointer, value, parentValue }: OverrideText): ReportedOverride => ({
        ...{ key: name, pointer, value: parsed(value), parentValue: parsed(parentValue) },
      });
      told.kept.push(...kept.map(tell));
      told.ended.push(...ended.map(tell));
    }
    if (items.length > 0) this.change(items);
    return { items, ...told };
  }
}

async function perform(guardian: Guardian, model: Model, taken: Step): Promise<void> {
  if (taken.kind === 'promote') {
    const { project, isFromSibling, key: name } = taken;
    const from = !isFromSibling ? 'parent' : project === 'live' ? 'staging' : 'live';
    const { kept, ended } = await guardian.promote(project, from, name === null ? null : [name]);
    const wanted = (name === null ? ['one', 'two'] : [name]).map((each) =>
      model.promote(project, from, each, name !== null),
    );
    expect({ kept: inOrder(kept), ended: inOrder(ended) }).toEqual({
      kept: inOrder(wanted.flatMap((told) => told.kept)),
      ended: inOrder(wanted.flatMap((told) => told.ended)),
    });
    const again = await guardian.promote(project, from, name === null ? null : [name]);
    expect(again).toMatchObject({ items: [], ended: [] });
    return;
  }
  const { project, key: name, kind } = taken;
  const [own, versions] = [model.now(project, name), model.versions(project, name)];
  const at = { projectId: Guardian.idOf(project), key: name };
  const expectedVersion = versions.length;
  /** Compare the stored text: the same values in a different order are different content and create a version. */
  const held = guardian.machine.state.of(configs).get(at.projectId, name)?.content;
  if (kind === 'set') {
    const values = { ...own?.values, [taken.place]: taken.value };
    const content = JSON.parse(contentOf(values)) as JsonValue;
    if (own?.values) guardian.change([{ ...at, operation: 'update', content, expectedVersion }]);
    else guardian.change([{ ...at, operation: 'create', schemaId: 's', content }]);
    if (contentOf(values) !== held) versions.push({ values, base: own?.base ?? null });
  } else if (own?.values && kind === 'delete') {
    guardian.change([{ ...at, operation: 'delete', expectedVersion }]);
    versions.push({ values: null, base: own.base });
  } else if (own?.values && kind === 'rollback') {
    const target = versions[versions.length - taken.back];
    if (!target?.values) return;
    const targetVersion = versions.length - taken.back + 1;
    const { content, baseVersion = null } = guardian.revision(project, name, targetVersion) ?? {};
    const item = { ...at, operation: 'rollback', targetVersion, expectedVersion, baseVersion };
    guardian.change([{ ...item, content: JSON.parse(content ?? 'null') } as unknown as WantedChange]);
    if (content !== held || target.base !== own.base) versions.push(target);
  }
}

/** Without `size`, fast-check generates at most ten steps, too few for most overrides to see a second promotion. */
const sequences = fc.array(step, { maxLength: 40, size: 'max' });

/** The property: after every update, deletion, rollback and promotion, the implementation agrees with the model. */
const agreement = (merge: typeof mergeTexts) =>
  fc.asyncProperty(sequences, async (steps) => {
    const [guardian, model] = [new Guardian(merge), new Model()];
    for (const taken of steps) {
      await perform(guardian, model, taken);
      for (const project of projects) {
        for (const name of ['one', 'two']) {
          const held = guardian.machine.state.of(configs).get(Guardian.idOf(project), name);
          const wanted = model.now(project, name);
          const base = guardian.revision(project, name, model.versions(project, name).length)?.baseVersion ?? null;
          expect({ [`${project} ${name}`]: held ? JSON.parse(held.content) : null, base }).toEqual({
            [`${project} ${name}`]: wanted?.values ? JSON.parse(contentOf(wanted.values)) : null,
            base: wanted?.base ?? null,
          });
        }
      }
    }
  });

describe('promotion', () => {
  it('matches the model after any sequence of updates, deletions, rollbacks and promotions', () =>
    fc.assert(agreement(mergeTexts), { numRuns: cases(100) }));

  it.each<[string, typeof mergeTexts]>([
    [
      'overwrites overrides with the base value',
      (request) => ({ ...mergeTexts(request), content: request.parent ?? null }),
    ],
    [
      'treats the whole document as one value',
      (request) => {
        const { base, parent = null, own } = request;
        return { ...mergeTexts(request), content: own === base ? parent : own };
      },
    ],
    [
      'restores fields that the environment removed',
      (request) => {
        const told = mergeTexts(request);
        const [parent, merged] = [request.parent, told.content].map(
          (text) => JSON.parse(text ?? 'null') as object | null,
        );
        return { ...told, content: merged ? JSON.stringify({ ...parent, ...merged }) : null };
      },
    ],
    ['does not report kept overrides', (request) => ({ ...mergeTexts(request), kept: [] })],
    ['does not report ended overrides', (request) => ({ ...mergeTexts(request), ended: [] })],
  ])('detects a faulty merge that %s', async (_what, planted) => {
    const { failed, errorInstance } = await fc.check(agreement(planted), { numRuns: 1_000, endOnFailure: true });
    expect([failed, String(errorInstance)]).toEqual([true, expect.stringContaining('expect(')]);
  });
});
