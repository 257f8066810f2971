import { createRequire } from 'node:module';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { Mutant } from '../sim/mutants';
import { drawPlan } from './operator';
import { checks } from './oracle/finding';
import { judgeDay } from './oracle/oracle';
import { defaultMinutes, playDay } from './player';
import { formatReport, isMet } from './report';
import type { DayFinding } from './report';
import { traceDay } from './trace';
import { setupNames } from './world';
import type { OpenWorld, Plan } from './world';

const usage = `npm run day -- [--days 2000] [--first 1000000] [--setup NAME] [--minutes ${defaultMinutes}] [--trace]
  --setup    one of ${setupNames.join(', ')}. Otherwise, the seeds take them in turn
  --trace    prints the timeline of each day. The default is then one day
npm run day -- --real --help  describes the day with real processes, and its replay
Tune the rules on seeds below 100000, so that the default ones remain a fair test.`;

const { load } = createRequire(__filename)('../sim/register.cjs') as {
  load(program: string, mutant: Mutant | null): { openVirtualWorld: OpenWorld };
};
const loadVirtualWorld = (mutant: Mutant | null): OpenWorld =>
  load(join(__dirname, 'virtual', 'virtual-world.ts'), mutant).openVirtualWorld;

/** Only a real day needs the cluster's harness, which takes seconds to load. */
const loadRealDay = (): typeof import('./real/real-day') => createRequire(__filename)('./real/real-day.ts');

interface Options {
  readonly minutes: number;
  readonly isTraced?: boolean | undefined;
}

async function runDay(openWorld: OpenWorld, plan: Plan, { minutes, isTraced }: Options): Promise<DayFinding[]> {
  const { seed, setup } = plan;
  const history = await playDay(openWorld, plan, minutes).catch((cause: unknown) => {
    throw new Error(`The day of seed ${seed} (${setup}) could not be played.`, { cause });
  });
  const findings = judgeDay(history);
  if (isTraced) console.log(traceDay(history, findings));
  return findings.map((finding) => ({ ...finding, seed, setup }));
}

async function checkInvariants(plans: readonly Plan[], options: Options): Promise<boolean> {
  const openWorld = loadVirtualWorld(null);
  const findings: DayFinding[] = [];
  for (const plan of plans) findings.push(...(await runDay(openWorld, plan, options)));
  console.log(formatReport(findings));
  return checks.every((check) => isMet(check, findings));
}

async function main(): Promise<number> {
  if (process.argv.some((argument) => /^--(real|replay)\b/.test(argument))) return loadRealDay().runRealDay();
  const [text, flag] = [{ type: 'string' }, { type: 'boolean' }] as const;
  const { values } = parseArgs({ options: { days: text, first: text, setup: text, minutes: text, trace: flag } });
  const days = Number(values.days ?? (values.trace ? 1 : 2_000));
  const first = Number(values.first ?? 1_000_000);
  const minutes = Number(values.minutes ?? defaultMinutes);
  const setup = setupNames.find((name) => name === values.setup);
  if (setup !== values.setup || ![days, first, minutes].every((number) => Number.isInteger(number) && number > 0)) {
    console.error(usage);
    return 2;
  }
  const plans = Array.from({ length: days }, (_, n) => drawPlan(first + n, setup));
  const isPassed = await checkInvariants(plans, { minutes, isTraced: values.trace });
  console.log(`${days} days, ${(process.cpuUsage().user / 1e6).toFixed(0)} s of CPU time`);
  return isPassed ? 0 : 1;
}

main().then(
  (exitCode) => (process.exitCode = exitCode),
  (error: unknown) => {
    console.error(error);
    process.exitCode = 1;
  },
);
