import { createRequire } from 'node:module';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { groupBy } from '../../../apps/server/src/common/group-by';
import { goals, score } from './goals';
import { type FleetMutant, fleetMutants } from './mutants';
import {
  type AppEvent,
  drawHolderScenario,
  drawOutageScenario,
  drawPoolScenario,
  drawScenario,
  drawStartupScenario,
  type Scenario,
} from './scenario';
import { type Result, simulate } from './simulation';
import { checkTurnGoals } from './turns/goals';
import { drawTurns } from './turns/scenario';
import { checkUnstagedGoals } from './unstaged/goals';
import { checkRestartGoals, drawRestart } from './unstaged/restarts';
import { drawUnstaged } from './unstaged/scenario';

const usage = `npm run sim:fleet -- [--fleets 20000] [--first 3000000] [--changes NAME,...] [--unstaged | --ambiguous | --mutants [--only TEXT]]
  --fleets 1  also prints the scenario and its result
  --changes   runs only the fleets with these changes, such as good,outage
  --unstaged  runs only changes without stages. Otherwise, they are run for half of the seeds. Restarts are run for a fifth,
              and restarts in turns for a tenth
  --ambiguous runs only the good changes that meet an ambiguous event, and counts the halts by event and stage
  --mutants   removes each part of the rule in turn, and requires a goal to fail
Tune the rule on seeds below 2000000, so that the default ones remain a fair test.`;

const fullRun = 20_000;
const { load } = createRequire(__filename)('../register.cjs') as {
  load(program: string, mutant: FleetMutant): { simulate: typeof simulate };
};

function checkGoals(scenarios: readonly Scenario[]): boolean {
  const results = scenarios.map(simulate);
  if (results.length === 1) console.dir(results[0], { depth: null });
  const scores = goals.map((goal) => score(goal, results, results.length < fullRun));
  for (const { isMet, line } of scores) console.log(`${isMet ? 'met   ' : 'FAILED'} ${line}`);
  printMedians(results);
  printAmbiguous(results.filter(({ scenario }) => scenario.hasAmbiguousEvent));
  return scores.every(({ isMet }) => isMet);
}

function printMedians(results: readonly Result[]): void {
  const bad = results.filter(({ scenario }) => scenario.damage);
  for (const [change, own] of groupBy(bad, ({ scenario }) => scenario.change)) {
    const times = own.flatMap(({ end, exposureMs }) => (end === 'halted' ? exposureMs : [])).sort((a, b) => a - b);
    const medianMs = times[Math.floor(times.length / 2)];
    const median = medianMs === undefined ? '' : `, after a median of ${Math.round(medianMs / 1_000)} s`;
    console.log(`${change}: ${times.length} of ${own.length} halted${median}`);
  }
}

const isAmbiguous = (event: AppEvent): boolean =>
  event.kind === 'bad-pod' ||
  (event.kind === 'scale-in' && !event.saysGoodbye) ||
  (event.kind === 'incident' && event.durationMs >= 60_000);

function printAmbiguous(results: readonly Result[]): void {
  const byEvent = groupBy(results, ({ scenario }) => {
    const [first, second] = scenario.apps.flatMap(({ events, size }) =>
      events.filter(isAmbiguous).map(({ kind }) => `${kind}, ${size > 2 ? '3 or more' : '1 or 2'} instances`),
    );
    return second ? 'several events' : first!;
  });
  for (const [name, own] of [...byEvent, ['any ambiguous event', results] as const]) {
    const halted = own.filter(({ end }) => end !== 'finished');
    const byStage = [1, 2, 3].map((number) => halted.filter(({ stage }) => stage === number).length);
    console.log(`${name}: ${halted.length} of ${own.length} good changes halted; by stage ${byStage.join(', ')}`);
  }
}

/** Runs only the fleets of the mutant's goal, and stops once the remaining ones cannot save it. */
function isCaught(mutant: FleetMutant, scenarios: readonly Scenario[]): boolean {
  const goal = goals.find(({ name }) => name === mutant.goal)!;
  const mutated = load(join(__dirname, 'simulation.ts'), mutant);
  const selected = scenarios.filter(goal.selects);
  const results: Result[] = [];
  for (const scenario of selected) {
    results.push(mutated.simulate(scenario));
    if (score(goal, results).wrongCount * 100 > selected.length * goal.maxPercent) break;
  }
  const { isMet, line } = score(goal, results);
  console.log(`${isMet ? 'NOT CAUGHT' : 'caught'} without ${mutant.name}: ${line}`);
  return !isMet;
}

function main(): number {
  const [text, flag] = [{ type: 'string' }, { type: 'boolean' }] as const;
  const { values } = parseArgs({
    options: { fleets: text, first: text, changes: text, only: text, mutants: flag, ambiguous: flag, unstaged: flag },
  });
  const [count, first] = [Number(values.fleets ?? fullRun), Number(values.first ?? 3_000_000)];
  const mutants = fleetMutants.filter(({ name }) => name.includes(values.only ?? ''));
  if (![count, first, mutants.length].every((number) => Number.isInteger(number) && number > 0)) {
    console.error(usage);
    return 2;
  }
  const seeds = Array.from({ length: count }, (_, n) => first + n);
  const isSelected = (name: string): boolean => values.changes?.split(',').includes(name) ?? true;
  const poolSeeds = seeds.slice(0, values.changes ? count : count / 50);
  const startupSeeds = seeds.slice(0, values.changes ? count : count / 20);
  const scenarios = [
    ...seeds.map(drawScenario),
    ...poolSeeds.map(drawPoolScenario),
    ...startupSeeds.map(drawStartupScenario),
    ...startupSeeds.map(drawHolderScenario),
    ...startupSeeds.map(drawOutageScenario),
  ].filter(({ change }) => isSelected(change));
  const unstaged = seeds
    .slice(0, values.unstaged ? count : count / 2)
    .map(drawUnstaged)
    .filter(({ kind }) => isSelected(kind));
  const restarts = seeds
    .slice(0, values.changes ? count : count / 5)
    .map(drawRestart)
    .filter(({ kind }) => isSelected(kind));
  const turns = seeds
    .slice(0, values.changes ? count : count / 10)
    .map(drawTurns)
    .filter(({ kind }) => isSelected(kind));
  if (values.ambiguous) {
    printAmbiguous(scenarios.filter(({ hasAmbiguousEvent }) => hasAmbiguousEvent).map(simulate));
    return 0;
  }
  const outcomes = values.mutants
    ? mutants.map((mutant) => isCaught(mutant, scenarios))
    : [
        values.unstaged || checkGoals(scenarios),
        checkUnstagedGoals(unstaged, count < fullRun),
        checkRestartGoals(restarts, count < fullRun),
        checkTurnGoals(turns),
      ];
  console.log(`${count} fleets, ${(process.cpuUsage().user / 1e6).toFixed(0)} s of CPU time`);
  return outcomes.every(Boolean) ? 0 : 1;
}

process.exitCode = main();
