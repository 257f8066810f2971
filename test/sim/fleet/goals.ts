import { type AppEvent, type AppPlan, type Change, type Scenario, withLiveHolders, workFaults } from './scenario';
import { type Result, simulate } from './simulation';

interface SeededRun {
  readonly scenario: { readonly seed: number };
}

/** An upper limit for the share of runs that go wrong in one way. */
export interface Goal<Run extends SeededRun = Result> {
  readonly name: string;
  readonly selects: (scenario: Run['scenario']) => boolean;
  readonly maxPercent: number;
  readonly appliesTo?: (result: Run) => boolean;
  readonly isWrong: (result: Run) => boolean;
}

const is =
  (change: Change) =>
  (scenario: Scenario): boolean =>
    scenario.change === change;
const isGood = ({ change }: Scenario): boolean => change === 'good' || change === 'ambiguous';
const isHalted = ({ end }: Result): boolean => end === 'halted';
/** A halt that blames another app is luck. */
const isCaught = (result: Result): boolean => isHalted(result) && result.reason.includes('app-0');

const halts = (change: Change, maxPercent: number): Goal => ({
  name: `${change}: not halted`,
  selects: is(change),
  maxPercent,
  // A false halt for another app ends the trial early, so it shows neither a catch nor a miss.
  appliesTo: (result) => isCaught(result) || !isHalted(result),
  isWrong: (result) => !isCaught(result),
});

/** An app's only instance waits for the last stage. */
const haltsInFirstStage = (change: Change, maxPercent: number): Goal => ({
  name: `${change}: not halted in stage 1`,
  selects: is(change),
  maxPercent,
  appliesTo: ({ size }) => size > 1,
  isWrong: (result) => !isCaught(result) || result.stage > 1,
});

const haltsWithin = (change: Change, seconds: number, maxPercent: number): Goal => ({
  name: `${change}: not halted in ${seconds} s`,
  selects: is(change),
  maxPercent,
  isWrong: (result) => !isCaught(result) || result.exposureMs > seconds * 1_000,
});

const haltsLikeLiveHolders = (change: Change): Goal => ({
  name: `${change}: halted later than live`,
  selects: is(change),
  maxPercent: 1,
  isWrong: (result) => {
    const live = simulate(withLiveHolders(result.scenario));
    return isCaught(live) && (!isCaught(result) || result.exposureMs > live.exposureMs);
  },
});

const finishes = (change: Change, maxPercent: number): Goal => ({
  name: `${change}: not finished`,
  selects: is(change),
  maxPercent,
  isWrong: ({ end }) => end !== 'finished',
});

const neverStalls = (change: Change): Goal => ({
  name: `${change}: stuck`,
  selects: is(change),
  maxPercent: 0.5,
  isWrong: ({ end }) => end === 'stuck',
});

/** A rare kind of app could be blamed every time without exceeding the overall limits. */
const spares = (kind: string, maxPercent: number, matches: (app: AppPlan) => boolean, selects = is('good')): Goal => ({
  name: `good: blamed ${kind}`,
  selects: (scenario) => selects(scenario) && scenario.apps.some(matches),
  maxPercent,
  isWrong: ({ scenario, reason }) =>
    scenario.apps.some((app) => matches(app) && new RegExp(`${app.name}\\b`).test(reason)),
});

const has =
  (matches: (event: AppEvent) => boolean) =>
  ({ events }: AppPlan): boolean =>
    events.some(matches);

/** Controls exist in the first two stages, unless the app has a single instance. */
const hasWithControls =
  (matches: (event: AppEvent) => boolean) =>
  (app: AppPlan): boolean =>
    app.size > 1 && app.events.some((event) => event.at < 1_100_000 && matches(event));

export const goals: readonly Goal[] = [
  { name: 'good: halted', selects: is('good'), maxPercent: 1, isWrong: isHalted },
  { name: 'long-noise: halted', selects: is('long-noise'), maxPercent: 2, isWrong: isHalted },
  { name: 'ambiguous: halted', selects: is('ambiguous'), maxPercent: 6, isWrong: isHalted },
  { name: 'good: stuck', selects: isGood, maxPercent: 1, isWrong: ({ end }) => end === 'stuck' },
  {
    name: 'good: stage 1 reached half of a grown app',
    selects: (scenario) => isGood(scenario) && scenario.apps[0]!.events.some(({ kind }) => kind === 'scale-out'),
    maxPercent: 5,
    appliesTo: ({ grownShare }) => grownShare !== undefined,
    isWrong: ({ grownShare = 0 }) => grownShare > 0.5,
  },
  {
    name: 'good: halted for responses or stalls',
    selects: (scenario) => isGood(scenario) && !scenario.hasAmbiguousEvent,
    maxPercent: 0.2,
    isWrong: ({ reason }) => /responses failed|were stalled/.test(reason),
  },
  {
    name: 'good: suspected an app that warms up',
    selects: ({ change, apps: [app] }) => change === 'good' && app!.warmUpErrorShare > 0 && app!.events.length === 0,
    maxPercent: 10,
    isWrong: ({ wasSuspected }) => wasSuspected,
  },
  {
    name: 'good: halted for losing under a tenth',
    selects: (scenario) =>
      isGood(scenario) && !scenario.hasAmbiguousEvent && scenario.apps.some(({ size }) => size >= 10),
    maxPercent: 0.5,
    isWrong: ({ reason }) => {
      const [, lost, total] = /(\d+) of (\d+) processes/.exec(reason) ?? [];
      return Number(lost) * 10 < Number(total);
    },
  },
  spares('a cron job', 5, ({ name }) => name === 'cron', isGood),
  spares('an earlier crash loop', 5, ({ name }) => name === 'crashing', isGood),
  spares('another rollout', 5, ({ name }) => name === 'other-team', isGood),
  spares(
    'a redeployment',
    5,
    has(({ kind }) => kind === 'redeploy'),
  ),
  spares(
    'an incident, despite controls',
    10,
    // A longer incident may outlast the wait, and then halts the rollout by design. The goal "an incident" counts those.
    hasWithControls((event) => event.kind === 'incident' && event.durationMs >= 60_000 && event.durationMs < 600_000),
    isGood,
  ),
  spares(
    'a scale-in, despite controls',
    15,
    hasWithControls((event) => event.kind === 'scale-in' && !event.saysGoodbye),
    isGood,
  ),
  spares(
    'an incident',
    10,
    has((event) => event.kind === 'incident' && event.durationMs >= 60_000),
    isGood,
  ),
  halts('every-holder', 0.5),
  haltsInFirstStage('every-holder', 1),
  {
    name: 'every-holder: instant, not halted in 90 s',
    selects: ({ change, damage }) => change === 'every-holder' && damage?.delayMs === 0,
    maxPercent: 5,
    appliesTo: ({ size }) => size > 1,
    isWrong: ({ endedAt }) => endedAt > 90_000,
  },
  halts('group', 0.5),
  haltsInFirstStage('group', 1),
  {
    name: 'group: slow, not halted in stage 1',
    selects: ({ change, damage }) => change === 'group' && damage!.delayMs > 180_000,
    maxPercent: 5,
    isWrong: ({ stage }) => stage > 1,
  },
  halts('fifth', 5),
  { name: 'fifth: losses not named', selects: is('fifth'), maxPercent: 0, isWrong: ({ hidesLosses }) => hidesLosses },
  halts('responses', 1),
  haltsInFirstStage('responses', 5),
  halts('stalls', 1),
  haltsInFirstStage('stalls', 5),
  ...workFaults.flatMap((fault) =>
    fault === 'jobs' ? [halts(fault, 3), haltsInFirstStage(fault, 10)] : [halts(fault, 1), haltsInFirstStage(fault, 5)],
  ),
  finishes('pool-good', 2),
  halts('pool-errors', 1),
  haltsInFirstStage('pool-errors', 5),
  halts('pool-crash', 1),
  {
    name: 'startup-bad: passed a stage untried',
    selects: is('startup-bad'),
    maxPercent: 0,
    isWrong: ({ passedUntried }) => passedUntried,
  },
  halts('startup-bad', 1),
  haltsInFirstStage('startup-bad', 2),
  {
    name: 'startup-bad: picked a second instance',
    // A holder that is scaled in or reclaimed has to be replaced.
    selects: ({ change, apps: [app] }) => change === 'startup-bad' && app!.events.length === 0 && !app!.spotLifeMs,
    maxPercent: 0,
    isWrong: ({ pickedOlderInstance }) => pickedOlderInstance,
  },
  ...(['startup-good', 'startup-pool', 'rare-reads'] as const).flatMap((change) => [
    finishes(change, 3),
    neverStalls(change),
  ]),
  ...(['mixed', 'mixed-unreported'] as const).flatMap((change) => [halts(change, 1), haltsLikeLiveHolders(change)]),
  {
    name: 'lasting-crashes: called recovered',
    selects: is('lasting-crashes'),
    maxPercent: 0,
    appliesTo: ({ hidesCrashLoop }) => hidesCrashLoop !== undefined,
    isWrong: ({ hidesCrashLoop }) => hidesCrashLoop === true,
  },
  haltsWithin('outage', 30, 50),
  haltsWithin('timeouts', 60, 50),
  haltsWithin('one-stage', 35, 1),
  haltsWithin('one-stage-restart', 35, 1),
  {
    name: 'earlier-outage: finished',
    selects: is('earlier-outage'),
    maxPercent: 0,
    isWrong: ({ end }) => end === 'finished',
  },
  finishes('cold-starts', 2),
];

export interface Score {
  readonly isMet: boolean;
  readonly wrongCount: number;
  readonly line: string;
}

/** With `allowsChance`, a small sample may exceed the limit by two standard deviations. */
export function score<Run extends SeededRun>(goal: Goal<Run>, results: readonly Run[], allowsChance = false): Score {
  const { name, selects, maxPercent, appliesTo = () => true, isWrong } = goal;
  const relevant = results.filter((result) => selects(result.scenario) && appliesTo(result));
  const wrong = relevant.filter(isWrong).map(({ scenario }) => scenario.seed);
  const limit = (relevant.length * maxPercent) / 100;
  const share = `${((100 * wrong.length) / Math.max(1, relevant.length)).toFixed(2)}%`;
  const seeds = wrong.length > 0 ? `; seeds ${wrong.slice(0, 3).join(', ')}` : '';
  return {
    isMet: wrong.length <= limit + (allowsChance ? 2 * Math.sqrt(limit) : 0),
    wrongCount: wrong.length,
    line: `${name.padEnd(44)}${share.padStart(7)} (${wrong.length} of ${relevant.length}; limit ${maxPercent}%${seeds})`,
  };
}
