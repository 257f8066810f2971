import fc from 'fast-check';
import { cutStage, holds, raiseCuts, rankOf, reports } from './cuts.rules';
import type { AppProgress, InstanceName } from './cuts.rules';

const fleet = (app: string, count: number, prefix = 'pod'): InstanceName[] =>
  Array.from({ length: count }, (_, n) => ({ app, instance: `${prefix}-${n}` }));

const cut = (
  previous: readonly AppProgress[],
  percent: number,
  participants: readonly InstanceName[],
  rolloutId = 'r',
) => cutStage(previous, { rolloutId, percent, participants, now: 0 });

const select = (rule: typeof holds, apps: readonly AppProgress[], names: readonly InstanceName[], rolloutId = 'r') =>
  names.filter((name) =>
    rule(
      apps.find(({ app }) => app === name.app),
      rankOf(rolloutId, name),
      false,
    ),
  );

describe('the cuts of a stage', () => {
  it('pick exactly the share of each app, rounded up, and keep earlier holders', () => {
    const percent = fc.integer({ min: 1, max: 99 });
    fc.assert(
      fc.property(fc.uuid(), fc.integer({ min: 2, max: 60 }), percent, percent, (id, count, one, other) => {
        const [low, high, names] = [Math.min(one, other), Math.max(one, other), fleet('shop', count)];
        const first = cut([], low, [...names, ...names, ...fleet('mail', 7)], id);
        const [early, later] = [first, cut(first, high, names, id)].map((apps) => select(holds, apps, names, id));
        expect([early?.length, later?.length]).toEqual([low, high].map((share) => Math.ceil((count * share) / 100)));
        expect(later).toEqual(expect.arrayContaining(early ?? []));
      }),
    );
  });

  it('never fall when the fleet changes', () => {
    const first = cut([], 50, fleet('shop', 2));
    const second = cut(
      first,
      51,
      fleet('shop', 2).concat(fleet('shop', 500, 'new').filter((name) => rankOf('r', name) < 2 ** 40)),
    );
    expect(second[0]?.cut).toBeGreaterThanOrEqual(first[0]?.cut ?? NaN);
  });

  it('leave single instances and new apps for the last stage', () => {
    const names = [...fleet('shop', 2), ...fleet('cron', 1), ...fleet('late', 9)];
    const second = cut(cut([], 10, names.slice(0, 3)), 90, names);
    expect(select(holds, second, names)).toEqual(fleet('shop', 2));
    expect(cut(second, 100, names).map(({ picked }) => picked.length)).toEqual([1, 2, 9]);
  });

  it('try one app if each has a single instance', () => {
    const names = ['a', 'b', 'c'].flatMap((app) => fleet(app, 1));
    const first = cut([], 10, names);
    expect(select(holds, first, names)).toHaveLength(1);
    expect(select(holds, cut(first, 50, names), names)).toEqual(select(holds, first, names));
  });

  it('let at most 200 instances of an app report, and 2,000 in all', () => {
    const names = fleet('shop', 1_000);
    const apps = cut([], 50, names);
    expect(select(holds, apps, names)).toHaveLength(500);
    expect(
      select(reports, apps, names)
        .map(({ instance }) => instance)
        .sort(),
    ).toEqual(apps[0]?.picked.map(({ instance }) => instance).sort());
    expect(apps[0]?.picked).toHaveLength(200);
    const many = cut([], 100, Array.from({ length: 300 }, (_, n) => fleet(`app-${n}`, 20)).flat());
    expect([many.length, many.flatMap(({ picked }) => picked).length]).toEqual([200, 2_000]);
  });

  it('are raised to the share of the remaining instances', () => {
    const names = fleet('shop', 10);
    const first = cut([], 10, names);
    const remaining = names.filter((name) => !select(holds, first, names).includes(name));
    const deserted = first.map((app) => ({ ...app, picked: [] }));
    const raised = raiseCuts(deserted, ['shop'], 1, { rolloutId: 'r', percent: 10, participants: remaining, now: 0 });
    expect(select(holds, raised, remaining)).toHaveLength(1);
    expect(raised).toMatchObject([{ raisedInStage: 1, picked: [{}] }]);
  });
});
