// Plays steady traffic through the ledger and the verdict. The fleet simulator tests the same rule under noise.
import type { Count, Counters } from '../../instances/counters.rules';
import type { ObservedProcess } from '../../judging/process.rules';
import { countSuccesses } from '../../judging/work.rules';
import { hideOutcomeName } from './hidden-outcomes.rules';
import { type Ledger, openLedger, stepLedger } from './ledger.rules';
import type { Progress } from './progress.rules';
import { describeUntested, describeUntried } from './untried.rules';
import { judge } from './verdict.rules';

interface Pod extends Partial<Pick<ObservedProcess, 'role' | 'group' | 'roleSince' | 'pool'>> {
  /** The bad share, or the mean latency, in the five seconds up to a time. Null means that there was no work. */
  readonly shareAt: (seconds: number) => number | null;
  readonly earlierShare?: number;
  readonly earlierCount?: number;
  readonly unmeasuredAt?: number;
  readonly isUnread?: true;
  readonly isPending?: true;
  readonly client?: 'unmeasured';
  /** When it starts and ends, in seconds. By default, it has long been running. */
  readonly life?: readonly [from: number, to: number];
}

interface Story extends Partial<Progress> {
  readonly signal?: string;
  readonly newLeaderAt?: number;
  readonly recoveredApps?: ReadonlySet<string>;
}

const well: Pod = { shareAt: () => 0 };
const failing = (from = 0, to = Infinity, share = 1): Pod => ({ shareAt: (at) => (at > from && at <= to ? share : 0) });
const control = (pod = well): Pod => ({ ...pod, role: 'control' });

/** Starts with the change, and fails everything for the first seconds of its work. */
const cold = (startsAt: number, failingSeconds: number, bootSeconds = 0): Pod => ({
  life: [startsAt, Infinity],
  shareAt: (at) => (at > startsAt + bootSeconds ? Number(at <= startsAt + bootSeconds + failingSeconds) : null),
});

/** A pod handles ten events a second. */
function countBetween({ shareAt }: Pod, from: number, to: number): Count {
  const count = { all: 0, bad: 0 };
  for (let at = Math.max(0, from) + 5; at <= to; at += 5) {
    count.all += shareAt(at) === null ? 0 : 50;
    count.bad += 50 * (shareAt(at) ?? 0);
  }
  return count;
}

function observe(pod: Pod, instance: string, signal: string, seconds: number): ObservedProcess {
  const { role = 'holder', group = '', pool, life, earlierShare = 0, earlierCount = life ? 0 : 6_000 } = pod;
  const startedAt = (life?.[0] ?? -900) * 1_000;
  const { roleSince = Math.max(0, startedAt) } = pod;
  const at = seconds * 1_000;
  const past = { all: earlierCount, bad: earlierCount * earlierShare };
  const toCounters = (count: Count, length: number): Counters => ({ seconds: length, counts: { [signal]: count } });
  const total = countBetween(pod, life?.[0] ?? 0, seconds);
  const measurements = {
    current: { counters: { before: toCounters(past, 600), since: toCounters(total, seconds) } },
    unmeasured: {},
  }[seconds === pod.unmeasuredAt ? 'unmeasured' : (pod.client ?? 'current')];
  return {
    app: 'shop',
    instance,
    client: '',
    group,
    pool,
    startedAt,
    lastSeenAt: at,
    isConnected: true,
    hasLeft: false,
    role,
    roleSince,
    triesOtherChange: false,
    report: {
      role,
      status: 'healthy',
      isUsed: !pod.isUnread,
      unreadKeys: pod.isPending && ['web'],
      reason: null,
      at,
      healthySince: Math.max(0, startedAt),
      ...measurements,
    },
  };
}

const isRunning = ({ life }: Pod, at: number): boolean => !life || (life[0] < at && at <= life[1]);

const aRollout = ({ stageMs = 600_000, ...fields }: Partial<Progress>, size: number): Progress => ({
  rolloutId: 'r',
  startedAt: 0,
  stage: 1,
  percent: 100,
  stageMs,
  stageEndsAt: stageMs,
  isPaused: false,
  stateChangedAt: 0,
  checks: [],
  ignore: [],
  apps: [{ app: 'shop', cut: 0, reportCut: null, picked: [], size }],
  ...fields,
});

/** Runs a last stage until it ends. Times are in seconds. */
function play(
  pods: readonly Pod[],
  { signal = 'responses', newLeaderAt = Infinity, recoveredApps, ...fields }: Story = {},
) {
  let rollout = aRollout(fields, pods.length);
  let ledger = openLedger(rollout, 0);
  let announced: number | undefined;
  let waitedFor: string | undefined;
  const logged = new Set<string>();
  for (let at = 5; at < 5_000; at += 5) {
    const processes = pods.flatMap((pod, n) =>
      isRunning(pod, at) ? { ...observe(pod, pod.pool ?? `pod-${n}`, signal, at), client: `${n}` } : [],
    );
    const leaderChangedAt = at >= newLeaderAt ? newLeaderAt * 1_000 : undefined;
    const evidence = { now: at * 1_000, leaderChangedAt, recoveredApps, processes, gap: null, checkResults: new Map() };
    ledger = at === newLeaderAt ? openLedger(rollout, evidence.now) : stepLedger(ledger, rollout, evidence);
    const { outcome, apps } = judge(rollout, evidence, ledger.scorecards);
    if (outcome.kind !== 'wait') {
      const untried = describeUntried(apps).map(({ code }) => code);
      const untested = describeUntested(apps, { reason: null });
      return { ...outcome, at, announced, waitedFor, untried, untested, logEntries: logged.size };
    }
    announced = outcome.haltsAt && outcome.haltsAt / 1_000;
    waitedFor = outcome.waitingFor;
    logged.add(JSON.stringify(apps));
    rollout = { ...rollout, apps };
  }
  throw new Error('The stage did not end.');
}

describe('failing holders', () => {
  it.each([
    ['early, while the controls are well', [failing(), control()], 20, 200],
    ['early, in the only instance', [failing()], 20, 200],
    ['early, along with the controls', [failing(), control(failing())], 320, 320],
    ['early, without controls', [failing(), failing()], 20, 320],
    ['early, while the controls are idle', [failing(), control({ shareAt: () => null })], 20, 320],
    ['later, without controls', [failing(100), failing(100)], 720, 720],
    ['later, while the controls are well', [failing(100), control()], 240, 720],
    ['later, along with the controls', [failing(100), control(failing(100))], 720, 720],
  ])('halt after the wait for a failure that began %s', (_name, pods, fast, slow) => {
    expect(play(pods)).toMatchObject({ kind: 'halt', at: fast });
    expect(play(pods, { signal: 'calls' })).toMatchObject({ kind: 'halt', at: slow, announced: slow });
  });

  it('get 30 seconds to warm up if much of their work succeeds', () => {
    expect(play([failing(0, 60, 0.5), control()]).kind).toBe('pass');
    expect(play([failing(0, Infinity, 0.5), control()])).toMatchObject({ kind: 'halt', at: 75 });
  });

  it('halt sooner in a short stage only for a fast signal', () => {
    const pods = [failing(), control(failing())];
    expect(play(pods, { stageMs: 5_000 })).toMatchObject({ kind: 'halt', at: 45 });
    expect(play(pods, { stageMs: 5_000, signal: 'calls' })).toMatchObject({ kind: 'halt', at: 320 });
  });

  it('halt with their counts, and name the flag that ignores the signal', () => {
    expect(play([failing(), control()])).toMatchObject({
      reason: 'shop: 200 of 200 responses failed with the change, 0 of 200 without.',
    });
    expect(play([{ shareAt: () => 400, earlierShare: 20 }], { signal: 'latency' })).toMatchObject({
      reason: expect.stringMatching(
        /^shop: 400 ms per response with the change, 20 ms before\. .* --ignore latency\.$/,
      ),
    });
    expect(play([failing()], { signal: 'outcomes:mail' })).toMatchObject({
      reason: expect.stringMatching(/^shop: 200 of 200 "mail" outcomes failed .* --ignore outcomes\.$/),
    });
  });

  it("halt with the number of a consumer's outcome, which stays the same", () => {
    const [invoices, mails] = ['invoices', 'mails'].map((name) => `outcomes:${hideOutcomeName(name)}`) as [
      string,
      string,
    ];
    const apps = [{ app: 'shop', cut: 0, reportCut: null, picked: [], hiddenOutcomes: [invoices] }];
    expect(play([failing()], { signal: mails, apps })).toMatchObject({
      reason: expect.stringMatching(/ "job 2" outcomes failed /),
    });
  });

  it('pass only if their own signal is ignored', () => {
    expect(play([failing(0, Infinity, 0.7)], { signal: 'outcomes:mail', ignore: ['outcomes'] }).kind).toBe('pass');
    expect(play([failing()], { signal: 'refusals', ignore: ['latency', 'reads'] }).kind).toBe('halt');
  });

  it('do not count in an app that has not read the change', () => {
    const pods: Pod[] = [{ ...failing(), isUnread: true }];
    expect(play(pods)).toMatchObject({ isTimeout: true, reason: expect.stringContaining('--ignore reads') });
    expect(play(pods, { ignore: ['reads'] })).toMatchObject({ kind: 'pass', untried: ['unread'] });
  });

  it('halt in a short-lived app only if nearly all work fails', () => {
    const apps = [{ app: 'shop', cut: 0, reportCut: null, picked: [], isShortLived: true }];
    expect(play([failing(0, Infinity, 0.5)], { apps }).untried).toContain('short-lived');
    expect(play([failing(0, Infinity, 0.5)], { apps }).kind).toBe('pass');
    expect(play([failing()], { apps }).kind).toBe('halt');
  });

  it('are counted once if a report in between has no counters', () => {
    expect(play([{ ...failing(), unmeasuredAt: 15 }])).toMatchObject({
      at: 30,
      reason: expect.stringContaining('300 of 300'),
    });
  });

  it('are not excused by an outage that began during the rollout, before they were picked', () => {
    const apps = [
      { app: 'shop', cut: 0, reportCut: null, picked: [], earlierShares: { responses: 0 }, earlierRates: {} },
    ];
    expect(play([{ ...failing(), earlierShare: 1 }], { apps }).kind).toBe('halt');
  });

  it('are not excused by an outage before the rollout from which the controls have recovered', () => {
    const afterOutage = (pod: Pod): Pod => ({ ...pod, earlierShare: 0.7 });
    expect(play([failing(), control()].map(afterOutage))).toMatchObject({ kind: 'halt', at: 25 });
  });

  it('are not excused without controls either, if change health has confirmed the recovery', () => {
    const story = { recoveredApps: new Set(['shop']) };
    expect(play([{ ...failing(), earlierShare: 0.7 }], story)).toMatchObject({ kind: 'halt', at: 25 });
  });

  it('are reported with the only failing group', () => {
    const pods = [failing(), control(), well, control()].map((pod, n) => ({ ...pod, group: n < 2 ? 'eu' : 'us' }));
    expect(play(pods)).toMatchObject({ reason: expect.stringMatching(/^shop \(eu\): 200 of 200/) });
  });

  it('add one entry to the log, however long they fail', () => {
    expect(play([failing(100), failing(100)]).logEntries).toBe(play([well, well]).logEntries + 1);
  });
});

describe('an outage that is not blamed on the change', () => {
  const afterOutage = (pod: Pod): Pod => ({ ...pod, earlierShare: 1 });

  it.each<[string, Pod[], Story]>([
    ['began before the rollout', [failing(), control(failing())].map(afterOutage), {}],
    ['returns late in the stage', [afterOutage(failing(580))], {}],
    ['is in an ignored signal', [failing()], { signal: 'outcomes:mail', ignore: ['outcomes'] }],
    ['is in a holder that uses a part of the change', [afterOutage({ ...failing(), isPending: true })], {}],
    [
      'is in the only restarted holder',
      [failing(), { ...failing(0, Infinity, 0.1), isPending: true } as const].map(afterOutage),
      {},
    ],
  ])('holds the stage if it %s', (_name, pods, story) => {
    expect(play(pods, story)).toMatchObject({
      isTimeout: true,
      waitedFor: expect.stringContaining('No stage passes while most work fails.'),
    });
  });

  it('says that the change does not end it', () => {
    const waitedFor = expect.stringMatching(/^shop: (\S+) of \1 responses .* The change does not end the failure\./);
    expect(play([afterOutage(failing())])).toMatchObject({ waitedFor });
    expect(play([failing(), control(failing())])).toMatchObject({ waitedFor, announced: 320 });
  });

  it("holds the stage after its end, until under three quarters of the stage's work have failed", () => {
    expect(play([afterOutage(failing(0, 560))])).toMatchObject({ kind: 'pass', at: 750 });
  });

  it('is not diluted by the good work of a holder before its restart', () => {
    const beforeRestart: Pod = { ...failing(0, Infinity, 0.1), isPending: true, life: [0, 100], earlierCount: 6_000 };
    const restarted: Pod = { ...failing(100, 750), life: [100, Infinity] };
    expect(play([beforeRestart, restarted].map(afterOutage))).toMatchObject({ kind: 'pass', at: 970 });
  });

  it('holds a short stage whose last reports the ledger has not counted yet', () => {
    const rollout = aRollout({ stageMs: 10_000 }, 1);
    const evidenceAt = (seconds: number, reportedAt: number) => {
      const processes = [observe(afterOutage(failing(5)), 'a', 'responses', reportedAt)];
      return { now: seconds * 1_000, processes, gap: null, checkResults: new Map() };
    };
    const ledger = stepLedger(openLedger(rollout, 0), rollout, evidenceAt(9, 5));
    expect(judge(rollout, evidenceAt(10, 10), ledger.scorecards).outcome.kind).toBe('wait');
  });
});

describe('holders that start with the change', () => {
  it.each([0, 60])('halt 25 s after their first request if they keep failing, and took %s s to boot', (bootSeconds) => {
    const pods = [cold(0, Infinity, bootSeconds), cold(0, Infinity, bootSeconds)];
    expect(play(pods)).toMatchObject({ kind: 'halt', at: bootSeconds + 25 });
  });

  it.each([0, 60])('may fail everything for 15 s one after another, after a boot of %s s', (bootSeconds) => {
    const pods = [0, 15, 30, 45, 60, 75, 90, 105].map((at) => cold(at, 15, bootSeconds));
    expect(play([...pods, control()])).toMatchObject({ kind: 'pass', at: 600 });
  });

  it('hold a short stage only until they work', () => {
    expect(play([cold(0, 15)], { stageMs: 10_000 })).toMatchObject({ kind: 'pass', at: 25 });
  });

  it('get one warm-up for all workers of a pool', () => {
    const workers = [0, 10, 20, 30].map((at): Pod => ({ ...failing(), pool: 'p', life: [at, at + 10] }));
    expect(play(workers)).toMatchObject({ kind: 'halt', at: 25 });
  });
});

describe('a new leader', () => {
  it('halts without a wait if the holders have never worked with the change', () => {
    expect(play([failing(), failing()], { newLeaderAt: 15 })).toMatchObject({ kind: 'halt', at: 40 });
  });

  it('halts without a wait if it saw the holders get the change, even if their totals include earlier work', () => {
    const restarted: Pod = { ...failing(50), life: [30, Infinity] };
    expect(play([restarted, control()], { newLeaderAt: 15 })).toMatchObject({ kind: 'halt', at: 70 });
  });

  it('also halts without a wait if the only holders are pending', () => {
    const pending: Pod = { ...failing(), isPending: true };
    expect(play([pending, pending], { newLeaderAt: 15 })).toMatchObject({ kind: 'halt', at: 40 });
  });

  it('holds a stage for an outage that ended under the previous leader', () => {
    const pods = [{ ...failing(0, 560), earlierShare: 1 }];
    expect(play(pods, { newLeaderAt: 570 })).toMatchObject({ kind: 'pass', at: 750 });
  });

  it('keeps the time since which the holders have been failing', () => {
    expect(play([failing(100), control()], { newLeaderAt: 150 })).toMatchObject({ kind: 'halt', at: 240 });
  });

  it('does not pass a stage that a smaller debt held back, and treats the failure as a later one', () => {
    expect(play([failing(590), control()], { newLeaderAt: 605 })).toMatchObject({ kind: 'halt', at: 750 });
  });

  it('does not take failing controls for healthy ones before it has watched them', () => {
    expect(play([failing(100, 500), control(failing(100, 500))], { newLeaderAt: 400 }).kind).toBe('pass');
  });
});

describe('one bad pod', () => {
  it('is excused and named if it did well at first', () => {
    expect(play([failing(400), well, well])).toMatchObject({ kind: 'pass', untried: ['unhealthy', 'no-stall-data'] });
    expect(play([failing(), well, well]).kind).toBe('halt');
  });

  it('does not excuse a second one', () => {
    expect(play([failing(200), failing(500), well]).kind).toBe('halt');
  });

  it('is not excused until another holder has had the change for as long', () => {
    const { at } = play([failing(400), well]);
    expect(play([failing(400), { ...well, roleSince: 300_000 }])).toMatchObject({ kind: 'pass', at: at + 300 });
  });
});

describe('the result names an app', () => {
  it('whose refusals have no past to compare with', () => {
    expect(play([{ ...failing(), earlierCount: 19 }], { signal: 'refusals' }).untried).toContain('no-baseline');
    expect(play([well], { signal: 'refusals' }).untried).not.toContain('no-baseline');
  });

  it.each<[string, Pod, string[]]>([
    ['whose work stopped', { shareAt: (at) => (at < 100 ? 0 : null) }, ['no-stall-data', 'stopped-working']],
    [
      'that was failing before',
      { ...failing(0, Infinity, 0.7), earlierShare: 0.9 },
      ['no-stall-data', 'failing-before'],
    ],
    ['that has stopped sending counts', { ...well, unmeasuredAt: 600 }, ['not-measured']],
    ['that sends no counts', { ...well, client: 'unmeasured' }, ['not-measured']],
  ])('%s', (_name, pod, untried) => {
    expect(play([pod])).toMatchObject({ kind: 'pass', untried });
  });
});

describe('holders that wait for a restart', () => {
  const pending: Pod = { ...well, isUnread: true, isPending: true };
  const manyPending = Array.from({ length: 30 }, () => pending);

  it('do not dilute the failures of one that has restarted', () => {
    expect(play([failing(), ...manyPending, control()])).toMatchObject({ kind: 'halt', at: 20 });
  });

  it('get five minutes to restart with a fix if they may have been failing before', () => {
    const failingPending = (earlierShare: number): Pod => ({ ...failing(), isPending: true, earlierShare });
    expect(play([failingPending(0.2), failingPending(0.2)])).toMatchObject({ kind: 'halt', at: 320 });
    expect(play([failingPending(0), failingPending(0)])).toMatchObject({ kind: 'halt', at: 20 });
    expect(play([failing(), pending].map((pod) => ({ ...pod, earlierShare: 0.2 })))).toMatchObject({ at: 20 });
  });

  it.each<[string, Pod]>([
    ['before the rollout', { ...pending, earlierShare: 0.9 }],
    ['while they waited', { ...pending, ...failing(100, 280) }],
  ])('do not excuse its outage with a failure that ended %s', (_name, pod) => {
    const restartedLater: Pod = { shareAt: (at) => (at > 300 ? 1 : null) };
    expect(play([restartedLater, pod])).toMatchObject({ kind: 'halt', at: 320 });
  });

  it('do not make its failure look late with a cold start just before', () => {
    const restartedLater: Pod = { shareAt: (at) => (at > 300 ? 1 : null) };
    expect(play([restartedLater, { ...pending, ...failing(285, 300) }])).toMatchObject({ kind: 'halt', at: 305 });
  });

  it('do not make its failure look late, or isolated', () => {
    const restartedLater: Pod = { shareAt: (at) => (at > 300 ? 1 : null) };
    expect(play([restartedLater, pending, control()])).toMatchObject({ kind: 'halt', at: 320 });
    expect(play([restartedLater, { ...well, isPending: true }, control()])).toMatchObject({ kind: 'halt', at: 320 });
    const withBlip = { ...pending, ...failing(290, 295, 0.5) };
    expect(play([restartedLater, withBlip])).toMatchObject({ kind: 'halt', at: 320 });
    expect(play([failing(400), pending, pending, control()])).toMatchObject({ kind: 'halt' });
  });

  it.each([
    ['report a read', { isPending: true }],
    ['report no read, as the Spring starter of 0.8.0 does', { isPending: true, isUnread: true }],
  ] as const)('halt as fast as live ones if they fail themselves, and %s', (_name, reported) => {
    for (const pod of [failing(), failing(100), failing(0, Infinity, 0.5)]) {
      const live = play([pod, control()]);
      expect(play([{ ...pod, ...reported }, control()])).toMatchObject({ kind: 'halt', at: live.at });
    }
  });
});

describe('work with the change', () => {
  const idle: Pod = { shareAt: () => null };

  it.each([
    ['requests', well, 'responses'],
    ['jobs', well, 'outcomes:mail'],
  ])('can be %s', (_name, pod, signal) => {
    expect(play([pod], { signal, requireWork: true })).toMatchObject({ kind: 'pass', at: 600, untested: null });
  });

  it.each([
    ['no traffic', [idle], 'responses'],
    ['no counts', [{ ...well, client: 'unmeasured' }], 'responses'],
    ['other signals', [well], 'calls'],
    ['the work of controls', [idle, control()], 'responses'],
    ['the work of pending holders', [idle, { ...well, isPending: true }], 'responses'],
  ] as const)('is missing with %s', (_name, pods, signal) => {
    expect(play(pods, { signal })).toMatchObject({ kind: 'pass', untested: expect.any(String) });
    expect(play(pods, { signal, requireWork: true })).toMatchObject({
      kind: 'halt',
      reason: expect.stringMatching(/^Waited for an hour\. The stage needs 20 .* has 0\./),
    });
  });

  it('does not include failed or refused requests', () => {
    const counts = { responses: { all: 100, bad: 10 }, refusals: { all: 90, bad: 85 } };
    expect(countSuccesses([{ seconds: 5, counts }])).toBe(5);
  });

  it('is counted again in each stage', () => {
    const countAfter = (ledger: Ledger, stage: number, seconds: number): Ledger => {
      const processes = [observe(well, 'a', 'responses', seconds)];
      const evidence = { now: seconds * 1_000, processes, gap: null, checkResults: new Map() };
      return stepLedger(ledger, aRollout({ stage }, 1), evidence);
    };
    const first = countAfter(countAfter(openLedger(aRollout({}, 1), 0), 1, 5), 1, 10);
    const second = countAfter(countAfter(first, 2, 15), 2, 20);
    expect([first, second].map(({ scorecards }) => scorecards[0]?.stageWorkCount)).toEqual([100, 50]);
  });
});
