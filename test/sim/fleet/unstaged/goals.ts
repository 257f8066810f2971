import { groupBy } from '../../../../apps/server/src/common/group-by';
import { type Goal, score } from '../goals';
import { faults, type Kind, type UnstagedScenario } from './scenario';
import { openingDelayMs, simulateUnstaged, type UnstagedResult } from './simulation';

type UnstagedGoal = Goal<UnstagedResult>;

const limit = (kind: Kind, wrong: string, maxPercent: number, isWrong: UnstagedGoal['isWrong']): UnstagedGoal => ({
  name: `unstaged ${kind}: ${wrong}`,
  selects: (scenario) => scenario.kind === kind,
  maxPercent,
  isWrong,
});

const hasAlarm = ({ alarm }: UnstagedResult): boolean => alarm !== undefined;
const isGreen = ({ health }: UnstagedResult): boolean => health?.state === 'no-harm-seen';

/** The time counts from the opening of the window, as that of a rollout does from its start. */
const foundInMedianOf = (kind: Kind, seconds: number): UnstagedGoal =>
  limit(
    kind,
    `not found in ${seconds} s`,
    50,
    ({ alarm, elapsedMs }) => !alarm || elapsedMs - openingDelayMs > seconds * 1_000,
  );

const goals: readonly UnstagedGoal[] = [
  // A node that fails forgets its losses, which can hide the loss of one group.
  ...faults.map((kind) => limit(kind, 'not found', kind === 'group' ? 5 : 1, (result) => !hasAlarm(result))),
  foundInMedianOf('outage', 20),
  foundInMedianOf('crash-loop', 30),
  foundInMedianOf('errors', 85),
  foundInMedianOf('slowness', 210),
  limit('good', 'worse', 0.5, hasAlarm),
  limit('incident', 'worse', 2, hasAlarm),
  limit('series', 'culprit not first', 20, ({ alarm, scenario }) => alarm?.failure.suspects[0] !== scenario.changedAt),
  // This allows each of the twenty changes half the rate of a single one.
  limit('good-series', 'any worse', 5, hasAlarm),
  limit('pool-good', 'worse', 1, hasAlarm),
  limit('pool-good', 'not no-harm-seen', 10, (result) => !isGreen(result)),
  {
    name: 'unstaged bad change: no-harm-seen',
    selects: ({ damage }) => damage !== undefined,
    maxPercent: 0.5,
    isWrong: isGreen,
  },
];

export function checkUnstagedGoals(scenarios: readonly UnstagedScenario[], allowsChance: boolean): boolean {
  const results = scenarios.map(simulateUnstaged);
  if (results.length === 1) console.dir(results[0], { depth: null });
  const scores = goals.map((goal) => score(goal, results, allowsChance));
  for (const { isMet, line } of scores) console.log(`${isMet ? 'met   ' : 'FAILED'} ${line}`);
  for (const [kind, own] of groupBy(results, ({ scenario }) => scenario.kind))
    console.log(`unstaged ${kind}: ${summarize(own)}`);
  return scores.every(({ isMet }) => isMet);
}

function summarize(results: readonly UnstagedResult[]): string {
  const byState = groupBy(results, ({ health }) => health?.state ?? 'unwatched');
  const states = Array.from(byState, ([state, own]) => `${own.length} ${state}`).join(', ');
  const found = results.filter(({ alarm, scenario }) => alarm && scenario.damage);
  const times = found.map(({ elapsedMs }) => elapsedMs).sort((a, b) => a - b);
  const medianMs = times[Math.floor(times.length / 2)];
  return medianMs === undefined ? states : `${states}; found after a median of ${medianMs / 1_000} s`;
}
