import * as fc from 'fast-check';
import { holdsChange, type Process } from '../../judging/process.rules';
import { maxRank, rolesOf } from './cuts.rules';
import type { AppProgress } from './progress.rules';
import { cutStage } from './stage-picks.rules';

const fleet = (app: string, count: number, fields: (n: number) => Partial<Process> = () => ({})): Process[] =>
  Array.from({ length: count }, (_, n) => ({
    app,
    instance: `pod-${n}`,
    client: '',
    group: '',
    startedAt: -3_600_000,
    lastSeenAt: 0,
    isConnected: true,
    hasLeft: false,
    ...fields(n),
  }));

function cut(previous: readonly AppProgress[], percent: number, processes: readonly Process[], rolloutId = 'r') {
  const participants = processes.filter(({ isConnected }) => isConnected);
  const ended = processes.filter(({ isConnected }) => !isConnected);
  const apps = cutStage(previous, { rolloutId, percent, participants, ended, bystanders: [], now: 0 });
  const roleOf = rolesOf({ rolloutId, percent, apps });
  return {
    apps,
    roles: participants.map((it) => roleOf(it)),
    holders: participants.filter((it) => holdsChange(roleOf(it))),
  };
}

describe('the cuts of a stage', () => {
  it('pick exactly the share of each app, rounded up, and keep earlier holders', async () => {
    const percent = fc.integer({ min: 1, max: 99 });
    await fc.assert(
      fc.property(fc.uuid(), fc.integer({ min: 2, max: 60 }), percent, percent, (id, count, one, other) => {
        const [low, high] = [Math.min(one, other), Math.max(one, other)];
        const names = fleet('shop', count, (n) => (n % 3 === 0 ? { startedAt: 0 } : {}));
        const first = cut([], low, names, id);
        const [early, later] = [first.holders, cut(first.apps, high, names, id).holders];
        expect([early.length, later.length]).toEqual([low, high].map((share) => Math.ceil((count * share) / 100)));
        expect(early.filter((holder) => !later.includes(holder))).toEqual([]);
      }),
    );
  });

  it('share the limit on apps among the owner and its consumers, whose apps may have the same names', () => {
    const consumers = ['a', 'b'].map((name) => ({ projectId: name, name, keys: ['kafka'] }));
    const appsOf = (prefix: string, count: number): Process[] =>
      Array.from({ length: count }, (_, n) => fleet(`${prefix}app-${n}`, 2)).flat();
    const participants = [...appsOf('a:', 300), ...appsOf('', 300), ...appsOf('b:', 2)];
    const apps = cutStage([], {
      rolloutId: 'r',
      percent: 10,
      participants,
      ended: [],
      bystanders: [],
      now: 0,
      consumers,
    });
    const counts = ['a:', 'app-', 'b:'].map((prefix) => apps.filter(({ app }) => app.startsWith(prefix)).length);
    expect(counts).toEqual([99, 99, 2]);
  });

  it('keep to the share when the fleet grows, also in a rollout that release 0.4.0 started', () => {
    const apps = [{ app: 'shop', cut: maxRank, reportCut: null, picked: [{ instance: 'pod-0', pickedAt: 0 }] }];
    const roleOf = rolesOf({ rolloutId: 'r', percent: 10, apps });
    const roles = fleet('shop', 1_000).map((name) => roleOf(name));
    expect(roles[0]).toBe('holder');
    expect(roles.filter(holdsChange).length / 1_000).toBeCloseTo(0.1, 1);
  });

  it('have controls in a rollout that release 0.4.0 started, unless the app is too large for all to report', () => {
    const roles = [20, 21].map((count) => {
      const picked = fleet('shop', count).map(({ instance }) => ({ instance, pickedAt: 0 }));
      const apps = [{ app: 'shop', cut: 0, reportCut: null, picked }];
      return rolesOf({ rolloutId: 'r', percent: 10, apps })({ app: 'shop', instance: 'other' });
    });
    expect(roles).toEqual(['control', 'none']);
  });

  it('pick young instances last', () => {
    const names = fleet('shop', 10, (n) => (n === 7 ? {} : { startedAt: -1_000 }));
    expect(cut([], 10, names).holders).toEqual([names[7]]);
  });

  it('pick one instance of each group that has two, for at most 20 groups', () => {
    const { holders } = cut(
      [],
      10,
      fleet('shop', 7, (n) => ({ group: 'aabbccd'.charAt(n) })),
    );
    expect(holders.map(({ group }) => group)).toEqual(['a', 'b', 'c']);
    expect(
      cut(
        [],
        1,
        fleet('shop', 100, (n) => ({ group: String(n % 50) })),
      ).holders,
    ).toHaveLength(20);
  });

  it('leave single instances for the last stage, unless each app has only one', () => {
    expect(cut([], 90, [...fleet('shop', 2), ...fleet('cron', 1)]).roles).toEqual(['holder', 'holder', 'control']);
    const names = ['a', 'b', 'c'].flatMap((app) => fleet(app, 1));
    const first = cut([], 10, names);
    expect(first.holders).toHaveLength(1);
    expect(cut(first.apps, 50, names).holders).toEqual(first.holders);
  });

  it('let at most 200 holders and 100 controls of an app report, and 2,000 holders in all', () => {
    const { roles, holders } = cut([], 50, fleet('shop', 1_000));
    expect(holders.length / 1_000).toBeCloseTo(0.5, 1);
    expect(['holder', 'control'].map((role) => roles.filter((it) => it === role).length)).toEqual([200, 100]);
    const { apps } = cut([], 100, Array.from({ length: 210 }, (_, n) => fleet(`app-${n}`, 11)).flat());
    expect([apps.length, apps.flatMap(({ picked }) => picked).length]).toEqual([200, 2_000]);
  });

  it('tell a crash loop from one redeployment', () => {
    const after = (ends: number): AppProgress | undefined =>
      cut(
        [],
        10,
        fleet('shop', 2 + ends, (n) => ({ startedAt: -60_000, isConnected: n < 2 })),
      ).apps[0];
    expect([after(2), after(6)]).toMatchObject([{ isShortLived: false }, { isShortLived: true }]);
  });
});
