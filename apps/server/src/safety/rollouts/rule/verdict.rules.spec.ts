// The fleet simulator (test/sim/fleet) tests the thresholds. These are the cases and messages that it does not show.
import { joinAgents } from '../../judging/agents.rules';
import { splitByEnd } from '../../judging/pools.rules';
import { type HealthReport, mergeObserved, type ObservedProcess, type Role } from '../../judging/process.rules';
import type { CheckResult } from './check-results.rules';
import { newApp, rolesOf } from './cuts.rules';
import type { Evidence, StageTurns } from './evidence.rules';
import type { AppProgress, Progress } from './progress.rules';
import { describeUntested, describeUntried } from './untried.rules';
import { judge } from './verdict.rules';

/** The stage starts at time 0 and takes 600 seconds. The app has only the fields that release 0.4.0 wrote. */
const aRollout = (instances: string, fields: Partial<Progress> = {}, app: Partial<AppProgress> = {}): Progress => ({
  rolloutId: 'r',
  startedAt: 0,
  stage: 1,
  percent: 10,
  stageMs: 600_000,
  stageEndsAt: 600_000,
  isPaused: false,
  stateChangedAt: 0,
  checks: [],
  ignore: [],
  apps: [
    {
      app: 'shop',
      cut: 0,
      reportCut: null,
      picked: [...instances].map((instance) => ({ instance, pickedAt: 0 })),
      ...app,
    },
  ],
  ...fields,
});

/** A connected process that started at `from`, and was healthy until its last report at `to`. Times are in seconds. */
function alive(instance: string, from: number, to: number, report: Partial<HealthReport> = {}): ObservedProcess {
  const [startedAt, at, roleSince] = [from * 1_000, to * 1_000, Math.max(0, from * 1_000)];
  const { role = 'holder' } = report;
  return {
    app: 'shop',
    instance,
    client: `client-${from}`,
    group: '',
    startedAt,
    lastSeenAt: at,
    isConnected: true,
    hasLeft: false,
    role,
    roleSince,
    triesOtherChange: false,
    report: { role, status: 'healthy', isUsed: true, reason: null, at, healthySince: roleSince, ...report },
  };
}
const dead: typeof alive = (...parameters) => ({ ...alive(...parameters), isConnected: false });
const left: typeof alive = (...parameters) => ({ ...dead(...parameters), hasLeft: true });
const all = (instances: string, to: number, role: Role = 'holder'): ObservedProcess[] =>
  [...instances].map((instance) => alive(instance, -5, to, { role }));

const verdictAt = (
  seconds: number,
  rollout: Progress,
  processes: readonly ObservedProcess[],
  evidence: Partial<Evidence> = {},
) => judge(rollout, { now: seconds * 1_000, processes, gap: null, checkResults: new Map(), ...evidence }, []);

/** Returns the outcome as one line. */
function outcomeAt(...parameters: Parameters<typeof verdictAt>): string {
  const { outcome } = verdictAt(...parameters);
  if (outcome.kind === 'pass') return 'pass';
  return outcome.kind === 'halt' ? `halt ${outcome.reason}` : `wait ${outcome.waitingFor}`;
}

/** Returns the rollout after the leader has logged its verdict. */
const noted = (...parameters: Parameters<typeof verdictAt>): Progress => ({
  ...parameters[1],
  apps: verdictAt(...parameters).apps,
});

describe('a stage passes', () => {
  it('only on a report from after its end', () => {
    expect(outcomeAt(599, aRollout('a'), all('a', 599))).toMatch(/^wait .*full time/);
    expect(outcomeAt(603, aRollout('a'), all('a', 599))).toMatch(/^wait 1 of 1/);
    expect(outcomeAt(604, aRollout('a'), all('a', 604))).toBe('pass');
  });

  it('with one of ten holders hung, which the result names, but not with two', () => {
    const rollout = aRollout('abcdefghij', { percent: 100 });
    const { outcome, apps } = verdictAt(601, rollout, [...all('abcdefghi', 601), ...all('j', 1)]);
    expect([outcome.kind, describeUntried(apps)[0]?.message]).toEqual([
      'pass',
      expect.stringMatching(/^Crashed or went silent with the change: shop\/j\.$/),
    ]);
    expect(outcomeAt(601, rollout, [...all('abcdefghi', 601), ...all('j', 590)])).toMatch(/^wait 1 of 10/);
    expect(outcomeAt(31, rollout, [...all('abcdefgh', 31), ...all('ij', 1)])).toMatch(
      /^halt shop: 2 of 10 .*: i, j\.$/,
    );
  });

  it('with one of ten holders never healthy, which the result names', () => {
    const processes = [...all('abcdefghi', 601), alive('j', -5, 601, { status: 'starting' })];
    const { outcome, apps } = verdictAt(601, aRollout('abcdefghij', { percent: 100 }), processes);
    expect([outcome.kind, describeUntried(apps)[0]?.message]).toEqual(['pass', 'Did not prove healthy: shop/j.']);
  });

  it('only after a holder has used the candidate, and has been healthy for the length of the stage', () => {
    expect(outcomeAt(601, aRollout('a'), [alive('a', -5, 601, { healthySince: 20_000 })])).toMatch(/whole stage/);
    expect(outcomeAt(601, aRollout('a'), [alive('a', -5, 601, { isUsed: false })])).toMatch(/No instance has read/);
  });

  it('not while reports may be missing, and halts after waiting for an hour', () => {
    const gap = 'node-2 cannot be reached.';
    expect(outcomeAt(4_199, aRollout('a'), [], { gap })).toBe(`wait ${gap}`);
    expect(outcomeAt(4_200, aRollout('a'), all('a', 4_200), { gap })).toBe(`halt Waited for an hour. ${gap}`);
  });

  it('not while it is paused, though it still halts on evidence', () => {
    const paused = aRollout('a', { isPaused: true });
    expect(outcomeAt(9_000, paused, all('a', 9_000))).toBe('wait The rollout is paused.');
    expect(outcomeAt(9_000, paused, all('a', 8_000))).toMatch(/^halt/);
  });
});

describe('a goodbye', () => {
  it('is logged even while reports may be missing, so that it is no crash after its node has failed', () => {
    const rollout = noted(20, aRollout('a'), [left('a', -5, 19)], { gap: 'The leader is new.' });
    expect(outcomeAt(60, rollout, all('bc', 60, 'control'))).toMatch(/^wait/);
  });

  it('stays in the log for over three minutes only if no holder is left, so that a recovery waits for it', () => {
    const pickedAfter = (instances: string, others: readonly ObservedProcess[]) => {
      const processes = [left('a', -5, 19), ...others];
      return verdictAt(210, noted(20, aRollout(instances), processes), processes).apps[0]?.picked;
    };
    expect(pickedAfter('a', [])).toMatchObject([{ instance: 'a' }]);
    expect(pickedAfter('ab', all('b', 210))).toMatchObject([{ instance: 'b' }]);
  });
});

describe('a loss', () => {
  it.each([
    ['has exited', [left('a', 5, 8)]],
    ['runs on another instance', [alive('b', 35, 39, { role: 'control' })]],
  ])('is not replaced by a cron job that %s', (_case, jobs) => {
    expect(outcomeAt(40, aRollout('a'), [dead('a', -5, 10), ...all('b', 39, 'control'), ...jobs])).toMatch(/^halt/);
  });

  it('halts with its evidence, unless the controls are lost too', () => {
    expect(outcomeAt(40, aRollout('a'), [...all('a', 10), ...all('bc', 39, 'control')])).toBe(
      'halt shop: 1 of 1 processes crashed or went silent with the change, 0 of 2 without: a.',
    );
    expect(outcomeAt(40, aRollout('a'), [...all('a', 10), ...all('bc', 10, 'control')])).toMatch(/^wait/);
  });

  it('of a whole app holds the stage back, even if its controls died too and it reported no read', () => {
    const shop = [dead('a', -5, 1, { isUsed: false }), dead('b', -5, 1, { role: 'control' })];
    const processes = [...shop, { ...alive('a', -5, 700), app: 'mail' }];
    expect(outcomeAt(700, aRollout('a'), processes)).toMatch(/^wait Every instance of shop/);
  });

  it('counts for an instance that no node knows, or that has one hung process', () => {
    expect(outcomeAt(30, aRollout('a'), [])).toMatch(/^halt .*SIGTERM/);
    expect(outcomeAt(50, aRollout('a'), [alive('a', -5, 10), alive('a', -6, 49)])).toMatch(/^halt/);
  });

  it.each([
    [true, undefined],
    [false, true],
  ])('gets advice about SIGTERM (%s) unless the process handles that signal', (hasAdvice, handlesSigterm) => {
    const processes = [{ ...dead('a', -5, 1), handlesSigterm }];
    const { apps } = verdictAt(40, aRollout('a'), processes);
    const messages = [outcomeAt(40, aRollout('a'), processes), describeUntried(apps)[0]?.message ?? ''];
    expect(messages.map((message) => message.includes('SIGTERM'))).toEqual([hasAdvice, hasAdvice]);
  });

  it('is forgotten when the same process reports again', () => {
    const rollout = noted(50, aRollout('abc'), [...all('a', 10), ...all('bc', 50)]);
    expect(rollout.apps[0]?.picked[0]?.lostAt).toBe(10_000);
    expect(JSON.stringify(noted(60, rollout, all('abc', 60)))).not.toContain('lostAt');
  });

  it('that was replaced delays the stage, and halts if it repeats under another name', () => {
    const first = dead('a', -5, 590);
    expect(outcomeAt(630, aRollout('ab'), [first, alive('b', 591, 630)])).toMatch(/^wait .*not conclusive/);
    expect(outcomeAt(670, aRollout('abc'), [first, dead('b', 591, 630), alive('c', 631, 670)])).toMatch(/^halt/);
  });

  it('counts once for processes that share a name and end together', () => {
    const processes = [dead('a', -5, 1), dead('a', -6, 1), dead('a', -7, 1), alive('a', 2, 5), alive('a', 3, 5)];
    expect(outcomeAt(5, aRollout('a'), processes)).toMatch(/^wait shop: 1 of/);
  });

  it('is excused by another rollout only if the app has not read this change', () => {
    const processes = [{ ...dead('a', -5, 1, { isUsed: false }), triesOtherChange: true }];
    expect(outcomeAt(40, aRollout('a'), processes)).toMatch(/^wait/);
    expect(outcomeAt(40, aRollout('a', {}, { isRead: true }), processes)).toMatch(/^halt/);
  });

  it('is not seen in a process whose stream and reports reach different nodes', () => {
    const views = [
      dead('a', -5, 1, { role: 'control' }),
      { ...alive('a', -5, 601), report: null },
      dead('a', 3, 601, { healthySince: 0 }),
    ];
    for (const order of [views, views.toReversed()])
      expect(outcomeAt(601, aRollout('a'), [order.reduce(mergeObserved)])).toBe('pass');
  });

  it('is not blamed on instances that dropped the candidate during an outage', () => {
    const processes = [alive('a', -5, 80, { status: 'dropped' })];
    expect(outcomeAt(80, aRollout('a'), processes, { gap: 'The leader is new.' })).toMatch(/^halt An outage/);
  });
});

describe('holders that exit together', () => {
  const rollout = aRollout('abcd', { percent: 100 });
  const [early, late] = [dead('a', -5, 400), { ...dead('b', -5, 405), roleSince: 200_000 }];

  it('are a scale-in if they had the change for different times, and half of the app survives', () => {
    expect(outcomeAt(1_100, rollout, [early, late, ...all('cd', 1_100)])).toBe('pass');
    expect(outcomeAt(1_100, rollout, [early, dead('b', -5, 405), ...all('cd', 1_100)])).toMatch(/^halt/);
    expect(outcomeAt(1_100, rollout, [dead('a', -5, 300), late, ...all('cd', 1_100)])).toMatch(/^halt/);
    expect(outcomeAt(1_100, rollout, [early, late, dead('c', -5, 400), ...all('d', 1_100)])).toMatch(/^halt/);
  });

  it('are reported with their group, if they share one', () => {
    const lost = [early, dead('b', -5, 405)].map((process) => ({ ...process, group: 'eu' }));
    expect(outcomeAt(700, rollout, [...lost, ...all('cd', 700)])).toMatch(/^halt shop \(eu\): 2 of 2/);
  });
});

describe('a clean shutdown', () => {
  it('right after the change halts if the app stays away for three minutes, unless it is short-lived', () => {
    const at = (time: number, exitAt = 10) => [left('a', -900, exitAt), { ...alive('a', -5, time), app: 'mail' }];
    const rollout = aRollout('a', { percent: 100 });
    expect(outcomeAt(189, rollout, at(189))).toMatch(/^wait shop: every instance/);
    expect(outcomeAt(190, rollout, at(190))).toBe(
      'halt shop: every instance that took the change exited within a minute: a.',
    );
    expect(outcomeAt(700, rollout, at(700, 61))).toBe('pass');
    expect(outcomeAt(700, rollout, [...at(700), alive('a', 20, 700)])).toBe('pass');
    expect(outcomeAt(700, aRollout('a', { percent: 100 }, { isShortLived: true }), at(700))).toBe('pass');
  });

  it('right after the change halts no later if the next holder exits too', () => {
    const processes = [left('a', -900, 10), { ...left('b', -900, 140), roleSince: 130_000 }];
    expect(outcomeAt(190, aRollout('ab'), processes)).toMatch(/^halt shop: every instance/);
  });

  it('of the last holder picks an older instance after two minutes, once in a stage', () => {
    const processes = (at: number) => [left('a', -5, 10), ...all('b', at, 'control')];
    expect(noted(129, aRollout('a'), processes(129)).apps[0]?.picked).toHaveLength(1);
    expect(noted(130, aRollout('a'), processes(130)).apps).toMatchObject([
      { raisedInStage: 1, picked: [{}, { instance: 'b' }] },
    ]);
    expect(verdictAt(700, aRollout('a', {}, { raisedInStage: 1 }), processes(700))).toMatchObject({
      outcome: { waitingFor: expect.stringContaining('Every instance of shop') },
      apps: [{ picked: [{ instance: 'a' }] }],
    });
  });

  it('of the last holder picks a new instance immediately, but not one that has only started a cron job', () => {
    const processes = [left('a', -5, 10), ...all('b', 12, 'control'), alive('b', 11, 12, { role: 'control' })];
    const pickedWith = (...others: ObservedProcess[]) =>
      noted(12, aRollout('a'), [...processes, ...others]).apps[0]?.picked;
    expect(pickedWith()).toMatchObject([{ instance: 'a' }]);
    expect(pickedWith(alive('c', 11, 12, { role: 'control' }))).toMatchObject([{ instance: 'a' }, { instance: 'c' }]);
  });

  it('of a whole app that read the change holds back every stage but the last', () => {
    const processes = [left('a', -5, 10), { ...alive('a', -5, 700), app: 'mail' }];
    expect(outcomeAt(700, aRollout('a'), processes)).toMatch(/^wait Every instance of shop/);
    expect(outcomeAt(700, aRollout('a', { percent: 100 }), processes)).toBe('pass');
  });
});

describe('a holder that read the config at startup', () => {
  const pending = (instance: string, to: number, report: Partial<HealthReport> = {}): ObservedProcess =>
    alive(instance, -900, to, { isUsed: false, unreadKeys: ['web'], ...report });
  const mail = { ...alive('m', -900, 700), app: 'mail' };

  it('is named after a minute, with the ways to restart it', () => {
    expect(outcomeAt(59, aRollout('a'), [pending('a', 59)])).toMatch(/full time/);
    expect(outcomeAt(60, aRollout('a'), [pending('a', 60)])).toMatch(/^wait .*: shop\/a\. Restart .*--restart/);
    expect(outcomeAt(700, aRollout('a'), [pending('a', 700)])).not.toContain('--ignore');
  });

  it.each([
    ['under its name', 600_000, alive('a', 690, 700)],
    ['under its name, for minutes', 600_000, alive('a', 400, 700)],
    ['under its name, for longer than a short stage', 10_000, alive('a', 670, 700)],
    ['under another name', 600_000, alive('job', 400, 700)],
  ])('is not vouched for by a cron job %s', (_name, stageMs, job) => {
    expect(outcomeAt(700, aRollout('a', { stageMs }), [pending('a', 700), job])).toMatch(/^wait/);
  });

  it('lets the stage pass once another has been healthy for a whole stage since its restart', () => {
    const at = (time: number) => [pending('a', time), alive('b', 300, time)];
    expect(outcomeAt(899, aRollout('ab'), at(899))).toMatch(/whole stage since it read/);
    expect(outcomeAt(900, aRollout('ab'), at(900))).toBe('pass');
  });

  describe('and has stopped for its restart', () => {
    const stopped = { ...pending('a', 70), isConnected: false, hasLeft: true };
    const shortStage = { stageMs: 60_000, stageEndsAt: 60_000 };

    it('has two minutes to return, however short the stage', () => {
      const pickedAt = (time: number) =>
        noted(time, aRollout('a', shortStage), [stopped, ...all('b', time, 'control')]).apps[0]?.picked;
      expect([pickedAt(189)?.length, pickedAt(190)?.length]).toEqual([1, 2]);
    });

    it.each([
      ['it is away', []],
      ['it is still starting', [alive('a', 390, 400, { status: 'starting', isUsed: false })]],
    ])('keeps the rollout from asking for another restart while %s', (_name, successors) => {
      // A large stage passes with a tenth of its holders unproven.
      const others = [...'bcdefghij'].map((instance) => pending(instance, 400));
      const { outcome, apps } = verdictAt(400, aRollout('abcdefghij', shortStage), [stopped, ...successors, ...others]);
      const warning = expect.stringMatching(/^Not back from a restart with the change: shop\/a\. Restart no other/);
      expect(outcome).toMatchObject({ cause: 'health', waitingFor: warning });
      expect(apps).toMatchObject([{ restartingHolders: ['a'] }]);
    });

    it.each([
      ['counts as restarting if it is a young worker of a pool', 'gunicorn', ['a']],
      ['does not count as restarting if it is a young job', undefined, undefined],
    ])('%s', (_name, pool, restartingHolders) => {
      const young = { ...stopped, startedAt: stopped.lastSeenAt - 10_000, pool };
      const [app] = verdictAt(80, aRollout('a', shortStage), [young]).apps;
      expect(app?.restartingHolders).toEqual(restartingHolders);
    });

    it('is named again if it returns without the change', () => {
      const returned = { ...pending('a', 400), client: 'next' };
      expect(verdictAt(400, aRollout('a', shortStage), [stopped, returned]).outcome).toMatchObject({
        cause: 'restart',
      });
    });
  });

  it('passes no healthy time to a worker that uses the change', () => {
    const predecessor = { ...pending('a', 650), isConnected: false, hasLeft: true };
    const at = (time: number) => [predecessor, alive('a', 651, time)].map((worker) => ({ ...worker, pool: 'p' }));
    expect(outcomeAt(700, aRollout('a'), at(700))).toMatch(/whole stage/);
    expect(outcomeAt(1_251, aRollout('a'), at(1_251))).toBe('pass');
  });

  it('is waited for even if it uses a part of each config', () => {
    const partlyLive = pending('a', 700, { isUsed: true, areAllUnread: true });
    expect(verdictAt(700, aRollout('a', { percent: 100 }), [partlyLive]).outcome).toMatchObject({ cause: 'restart' });
  });

  it('does not make its instance pending if an older process uses the change', () => {
    const processes = [alive('a', -1_000, 700), pending('a', 700)];
    expect(verdictAt(700, aRollout('a'), processes)).toMatchObject({
      outcome: { kind: 'pass' },
      apps: [{ pendingHolders: undefined }],
    });
  });

  it.each([
    ['another app reads the change', [pending('a', 700), mail]],
    ['it reads another config of the change', [pending('a', 700, { isUsed: true })]],
  ])('leaves the change untested if %s, and blocks a rollout that requires work', (_name, processes) => {
    const { outcome, apps } = verdictAt(700, aRollout('a', { percent: 100 }), processes);
    expect([outcome.kind, describeUntested(apps, { reason: null })]).toEqual([
      'pass',
      'Instances of shop will use the change only after a restart.',
    ]);
    expect(verdictAt(700, aRollout('a', { requireWork: true }), processes).outcome).toMatchObject({ cause: 'restart' });
  });
});

it('names the consumers that did no work with a shared config, apart from those that took no part', () => {
  const consumers = ['busy', 'idle', 'unread', 'absent'].map((name) => ({ projectId: name, name, keys: ['web'] }));
  const anApp = (app: string, hasWorked: boolean, isRead = true): AppProgress => ({
    ...newApp(app),
    hasWorked,
    isRead,
  });
  const apps = [
    anApp('own', false),
    anApp('busy:web', true),
    anApp('busy:cron', false),
    anApp('idle:web', false),
    anApp('unread:web', true, false),
  ];
  expect(describeUntried(apps, consumers).slice(-2)).toMatchObject([
    { code: 'idle-consumers', apps: ['idle:web', 'unread:web'], message: expect.stringMatching(/: idle, unread\.$/) },
    { code: 'absent-consumers', message: expect.stringMatching(/: absent\.$/) },
  ]);
});

describe('controls', () => {
  it('are thinned out when an app grows', () => {
    const controls = Array.from({ length: 300 }, (_, n) => alive(`pod-${n}`, 1, 2, { role: 'control' }));
    const roleOf = rolesOf(noted(2, aRollout('a', {}, { controlCut: 0 }), [...all('a', 2), ...controls]));
    expect(controls.filter((name) => roleOf(name) === 'control')).toHaveLength(101);
  });
});

describe('checks', () => {
  const rollout = aRollout('a', { checks: [{ name: 'errors', query: 'q', max: 1 }] });
  const outcomeWith = (...outcomes: CheckResult['outcome'][]): string => {
    const results = outcomes.map((outcome) => ({ outcome, value: null, detail: `It is ${outcome}.`, at: '' }));
    return outcomeAt(601, rollout, all('a', 601), { checkResults: new Map([['errors', results]]) });
  };

  it('need their last three results good', () => {
    expect(outcomeWith('bad', 'bad', 'good', 'good', 'good')).toBe('pass');
    expect(outcomeWith('good', 'good')).toMatch(/^wait/);
    expect(outcomeWith('good', 'good', 'good', 'unknown')).toMatch(/^wait .*It is unknown\.$/);
  });

  it('halt on three bad results in a stage, in a row or not', () => {
    expect(outcomeWith('bad', 'good', 'bad', 'unknown', 'bad')).toBe(
      'halt The check "errors" failed 3 times: It is bad.',
    );
  });
});

describe('a worker pool', () => {
  const inPool = (pool: string, ...workers: ObservedProcess[]): ObservedProcess[] =>
    workers.map((worker) => ({ ...worker, pool }));

  it('passes on healthy time within a pool, but not across restarts of its supervisor', () => {
    const earlier = inPool('p', left('a', -5, 200), left('a', -4, 300), left('a', 201, 500));
    const current = [alive('a', 301, 604), alive('a', 501, 604)];
    expect(outcomeAt(604, aRollout('a'), [...earlier, ...inPool('p', ...current)])).toBe('pass');
    expect(outcomeAt(604, aRollout('a'), [...earlier, ...inPool('q', ...current)])).toMatch(/^wait .*whole stage/);
  });

  it('is not halted for its clean exits while it is between two workers', () => {
    const workers = inPool('p', left('a', -200, 50), left('a', 51, 100), left('a', 250, 300));
    expect(outcomeAt(301, aRollout('a'), workers)).toMatch(/^wait /);
  });

  it('halts a crash loop of its workers, after a grace for late goodbyes', () => {
    const workers = inPool('p', dead('a', -5, 2), dead('a', 3, 4), alive('a', 5, 6));
    expect(outcomeAt(6, aRollout('a'), workers)).toMatch(/^wait /);
    expect(outcomeAt(10, aRollout('a'), workers)).toMatch(/^halt .*crashed/);
  });

  it('ends once, when it has no worker left', () => {
    const stopped = inPool('old', left('a', 0, 10), left('a', 1, 20), left('a', 11, 20));
    const current = inPool('new', left('a', 21, 30), left('a', 22, 40), alive('a', 31, 50));
    expect(splitByEnd([...stopped, ...current])).toMatchObject({
      running: [{ pool: 'new', startedAt: 21_000 }],
      ended: [{ pool: 'old' }],
    });
  });
});

describe('holders that restart in turns', () => {
  const pending = { unreadKeys: ['env'] };
  const taking = (process: ObservedProcess): ObservedProcess => ({ ...process, takesTurns: true });
  const withTurns = (turns: Partial<StageTurns>): Partial<Evidence> => ({
    turns: new Map([['shop', { restarting: [], ...turns }]]),
  });
  const oneWaiting = (to: number): ObservedProcess[] => [alive('a', -5, to), alive('b', -5, to, pending)].map(taking);

  it('hold up the stage until all have restarted, for an hour after the last turn', () => {
    const turns = withTurns({ lastFinishedAt: 3_000_000 });
    expect(outcomeAt(6_599, aRollout('ab'), oneWaiting(6_599), turns)).toBe(
      'wait The picked instances of shop restart in turns. Not done yet: b.',
    );
    expect(outcomeAt(6_600, aRollout('ab'), oneWaiting(6_600), turns)).toMatch(/^halt Waited for an hour/);
  });

  it('halt the rollout if one reports a failed start, but not if one is gone', () => {
    const outcomeOf = (cause: string, isFailure: boolean): string =>
      outcomeAt(20, aRollout('ab'), oneWaiting(20), withTurns({ stop: { instance: 'c', cause, isFailure } }));
    expect(outcomeOf('failed to start', true)).toBe('halt shop/c failed to start when it restarted with the change.');
    expect(outcomeOf('has not come back', false)).toMatch(
      /^wait The restarts of shop have stopped: c has not come back/,
    );
  });

  it.each([false, true])('may exit in a short stage, without a finding or another pick (agent: %s)', (isAgent) => {
    const rollout = aRollout('a', { stageMs: 10_000, stageEndsAt: 10_000 });
    const processes = joinAgents([
      { ...taking(left('a', -900, 10, pending)), isAgent },
      alive('b', -900, 189, { role: 'control' }),
    ]);
    const { outcome, apps } = verdictAt(189, rollout, processes, withTurns({ restarting: ['a'] }));
    expect(outcome).toMatchObject({ waitingFor: 'The picked instances of shop restart in turns. Not done yet: a.' });
    expect(apps[0]?.picked.map(({ instance }) => instance)).toEqual(['a']);
  });
});
