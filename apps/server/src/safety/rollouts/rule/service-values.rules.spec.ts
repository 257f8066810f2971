// Plays a stage of 100% on instances that their agents restart with the change. Times are in seconds.
import type { Counters } from '../../instances/counters.rules';
import { joinAgents } from '../../judging/agents.rules';
import { summarizeEarlierEnds } from '../../judging/earlier-ends.rules';
import type { HealthReport, Load, ObservedProcess } from '../../judging/process.rules';
import { openLedger, stepLedger } from './ledger.rules';
import type { Progress } from './progress.rules';
import { withServiceValues } from './service-values.rules';
import { describeUntested } from './untried.rules';
import { judge } from './verdict.rules';

interface Story {
  /** The process that counts the requests: an SDK in the service, or the agent with `--metrics`. */
  readonly counter: 'sdk' | 'agent';
  readonly restartTimes?: readonly number[];
  readonly failsWithOldValues?: boolean;
  /** Whether a request fails at this time after the restart. Undefined if there is none. */
  readonly failsAt: (age: number) => boolean | undefined;
  /** Changes what the agent reports. */
  readonly editLoads?: (loads: readonly Load[]) => readonly Load[] | undefined;
}

const attempt = 9;
const longAgo = -900;

const toCounters = (seconds: number, all: number, bad: number): Counters => ({
  seconds,
  counts: { responses: { all, bad } },
});

function aProcess(
  instance: string,
  client: string,
  from: number,
  to: number,
  report: Partial<HealthReport>,
): ObservedProcess {
  const [at, roleSince] = [to * 1_000, Math.max(0, from * 1_000)];
  return {
    app: 'shop',
    instance,
    client,
    group: '',
    startedAt: from * 1_000,
    lastSeenAt: at,
    isConnected: true,
    hasLeft: false,
    role: 'holder',
    roleSince,
    triesOtherChange: false,
    report: { role: 'holder', status: 'healthy', isUsed: false, reason: null, at, healthySince: roleSince, ...report },
  };
}

/** An instance handles ten requests a second. Its old service ends without a goodbye, a second before the restart. */
function observe(story: Story, restartAt: number, now: number): readonly ObservedProcess[] {
  const { counter, failsWithOldValues = false, failsAt, editLoads = (loads) => loads } = story;
  function count(from: number, to: number): HealthReport['counters'] {
    const times = Array.from({ length: to - Math.max(0, from) }, (_, n) => to - n);
    const results = times.flatMap((at) => (at <= restartAt ? failsWithOldValues : (failsAt(at - restartAt) ?? [])));
    const before = from < 0 ? toCounters(600, 6_000, 0) : toCounters(0, 0, 0);
    return { before, since: toCounters(times.length, 10 * results.length, 10 * results.filter(Boolean).length) };
  }
  const instance = `pod-${restartAt}`;
  const hasRestarted = now > restartAt;
  const stoppedAt = restartAt - 1;
  const old: Load = { index: 7, candidates: [], at: longAgo * 1_000 };
  const restarted: Load = { index: 9, candidates: [{ key: 'env', rollout: 'r', attempt }], at: restartAt * 1_000 };
  const report = {
    isUsed: true,
    unreadKeys: hasRestarted ? undefined : ['env'],
    counters: counter === 'agent' ? count(longAgo, now) : undefined,
  };
  const loads = editLoads(hasRestarted ? [{ ...old, stoppedAt: stoppedAt * 1_000 }, restarted] : [old]);
  const agent = {
    ...aProcess(instance, 'agent', longAgo, now, report),
    isAgent: true,
    takesTurns: true,
    loads,
  } as const;
  if (counter === 'agent') return [agent];
  const service = (from: number, to: number) => aProcess(instance, `${from}`, from, to, { counters: count(from, to) });
  if (!hasRestarted) return [agent, service(longAgo, now)];
  return [agent, { ...service(longAgo, stoppedAt), isConnected: false, hasLeft: !loads }, service(restartAt, now)];
}

function play(story: Story) {
  const { restartTimes = [42, 102, 162] } = story;
  let rollout: Progress = {
    rolloutId: 'r',
    startedAt: 0,
    stage: 1,
    percent: 100,
    stageMs: 600_000,
    stageEndsAt: 600_000,
    isPaused: false,
    stateChangedAt: 0,
    checks: [],
    ignore: [],
    apps: [{ app: 'shop', cut: 0, reportCut: null, picked: [], size: restartTimes.length }],
  };
  let ledger = openLedger(rollout, 0);
  for (let at = 5; ; at += 5) {
    const observed = restartTimes.flatMap((restartAt) => observe(story, restartAt, at));
    const processes = withServiceValues(joinAgents(observed), attempt);
    const evidence = { now: at * 1_000, processes, gap: null, checkResults: new Map() };
    ledger = stepLedger(ledger, rollout, evidence);
    const { outcome, apps } = judge(rollout, evidence, ledger.scorecards);
    if (outcome.kind !== 'wait' || at >= 900)
      return { ...outcome, at, untested: describeUntested(apps, { reason: null }) };
    rollout = { ...rollout, apps };
  }
}

describe.each(['sdk', 'agent'] as const)('a service whose requests the %s counts', (counter) => {
  it('halts an outage within 35 s of the first restart', () => {
    expect(play({ counter, failsAt: () => true })).toMatchObject({ kind: 'halt', at: 65 });
  });

  it('halts a partial failure, which the instances with the old values do not dilute', () => {
    const story = { counter, restartTimes: [42, 502, 562], failsAt: (age: number) => age % 5 < 2 };
    expect(play(story)).toMatchObject({
      kind: 'halt',
      reason: expect.stringMatching(/with the change, 0 of .* without/),
    });
  });

  it('may fail for 15 s after each restart and a slow boot', () => {
    const failsAt = (age: number) => (age <= 30 ? undefined : age <= 45);
    expect(play({ counter, restartTimes: [42, 57, 72, 87, 102], failsAt })).toMatchObject({ kind: 'pass' });
  });

  it('does not halt a fix for the failures with the old values', () => {
    expect(play({ counter, failsWithOldValues: true, failsAt: () => false })).toMatchObject({ kind: 'pass' });
  });

  it('gets no credit for work before or across its restart', () => {
    expect(play({ counter, failsAt: () => undefined })).toMatchObject({ untested: expect.any(String) });
  });

  it('gets no credit for work with unknown values', () => {
    const editLoads = (loads: readonly Load[]) => loads.map((load) => ({ ...load, index: 0, candidates: [] }));
    expect(play({ counter, failsAt: () => false, editLoads })).toMatchObject({ untested: expect.any(String) });
  });

  it.each([
    ['reports no loads', () => undefined],
    [
      'has nothing to load for the change',
      (loads: readonly Load[]) => loads.map((load) => ({ ...load, candidates: [] })),
    ],
  ])('passes if its agent %s', (_name, editLoads) => {
    expect(play({ counter, failsAt: () => false, editLoads })).toMatchObject({ kind: 'pass', untested: null });
  });
});

it('does not take an app for short-lived if an agent has restarted it, even for other configs', () => {
  const starts = [-300, -200, -100, 0];
  const loads = starts.map((at) => ({ index: 7, candidates: [], at: at * 1_000, stoppedAt: (at + 99) * 1_000 }));
  const agent = { ...aProcess('a', 'agent', -300, 50, {}), isAgent: true, loads };
  const ended = starts.slice(0, -1).map((at) => ({ ...aProcess('a', `${at}`, at, at + 99, {}), isConnected: false }));
  const running = [aProcess('a', 'current', 0, 50, {})];
  expect(summarizeEarlierEnds(ended, running, 50_000)).toMatchObject({ isShortLived: true });
  expect(summarizeEarlierEnds(joinAgents(ended, [agent]), running, 50_000)).toEqual({});
});

it('does not take an app for short-lived because cron jobs ran alongside its service', () => {
  const ended = (client: string, from: number, to: number): ObservedProcess => ({
    ...aProcess('a', client, from, to, {}),
    isConnected: false,
    hasLeft: true,
  });
  const jobs = [-250, -190, -130].map((at) => ended(`${at}`, at, at + 2));
  const running = [aProcess('a', 'current', 0, 50, {})];
  expect(summarizeEarlierEnds([ended('old', -300, 0), ...jobs], running, 50_000)).toMatchObject({
    isShortLived: false,
  });
});

it('takes the work of a service as without the change if its agent skips the rollout', () => {
  const agent = {
    ...aProcess('a', 'agent', -5, 50, {}),
    isAgent: true,
    loads: [{ index: 7, candidates: [], at: -4_000 }],
  };
  const joined = joinAgents([aProcess('a', 'worker', -3, 50, {})], [agent]);
  expect(withServiceValues(joined, 9, [agent])).toMatchObject([{ serviceValues: 'old' }]);
});
