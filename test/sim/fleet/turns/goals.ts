import { type Goal, score } from '../goals';
import { isBad, isStaged, type TurnScenario } from './scenario';
import { simulateTurns, type TurnResult } from './simulation';

type TurnGoal = Goal<TurnResult>;

const never = (wrong: string, selects: TurnGoal['selects'], isWrong: TurnGoal['isWrong']): TurnGoal => ({
  name: `turns: ${wrong}`,
  selects,
  maxPercent: 0,
  isWrong,
});

const isAny = (): boolean => true;
const isHarmless = (scenario: TurnScenario): boolean => !isBad(scenario);

/** It does not use the server's own function, which could be wrong in the same way. */
function limitOf({ maxUnavailable, size }: TurnScenario): number {
  const limits: Readonly<Record<string, number>> = { '25%': size / 4, '10%': size / 10 };
  return Math.max(1, Math.floor(limits[maxUnavailable] ?? Number(maxUnavailable)));
}

const goals: readonly TurnGoal[] = [
  never('more instances down than the limit', isAny, ({ maxDown, scenario }) => maxDown > limitOf(scenario)),
  never('an instance left without the latest values', isAny, ({ isComplete }) => !isComplete),
  never('a harmless change stops or halts', isHarmless, ({ hasStopped, hasHalted }) => hasStopped || hasHalted),
  never(
    'one harmless change does not restart each instance once',
    (scenario) => isHarmless(scenario) && scenario.kind !== 'turns-series',
    ({ restartCount, scenario }) => restartCount !== scenario.size,
  ),
  never('a broken start, or its undo, reaches a second instance', isBad, ({ restartCount }) => restartCount !== 1),
  never(
    'a broken start does not halt its rollout',
    (scenario) => isBad(scenario) && isStaged(scenario),
    ({ hasHalted }) => !hasHalted,
  ),
];

export function checkTurnGoals(scenarios: readonly TurnScenario[]): boolean {
  const results = scenarios.map(simulateTurns);
  if (results.length === 1) console.dir(results[0], { depth: null });
  const scores = goals.map((goal) => score(goal, results));
  for (const { isMet, line } of scores) console.log(`${isMet ? 'met   ' : 'FAILED'} ${line}`);
  return scores.every(({ isMet }) => isMet);
}
