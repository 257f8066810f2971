import { mkdirSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { Mutant } from '../sim/mutants';
import { type DayMutant, dayMutants } from './mutants';
import { drawPlan } from './operator';
import { checks, toleratedShares } from './oracle/finding';
import { judgeDay } from './oracle/oracle';
import { defaultMinutes, playDay } from './player';
import { type DayFinding, formatReport, isMet } from './report';
import { loadDays, saveDay } from './saved-days';
import { traceDay } from './trace';
import { type OpenWorld, type Plan, setupNames } from './world';

const maxMutantDays = 60;

const usage = `npm run day -- [--days 2000] [--first 2000000] [--setup NAME,...] [--minutes ${defaultMinutes}] [--trace] [--out DIR] [--save FILE]
       npm run day -- --report FILE
       npm run day -- --mutants [--only TEXT]
  --setup    some of ${setupNames.join(', ')}. The seeds take them in turn. The default is all
  --trace    prints the timeline of each day. The default is then one day
  --out      saves the timeline of each day that violates an invariant in this directory
  --save     appends the findings of each day to this file, which several runs can share
  --report   prints one report for all days in that file
  --mutants  removes each rule in turn, and plays days until an invariant fails, ${maxMutantDays} at most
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
  readonly outDirectory?: string | undefined;
  readonly savePath?: string | undefined;
}

async function runDay(openWorld: OpenWorld, plan: Plan, options: Options): Promise<DayFinding[]> {
  const { minutes, isTraced, outDirectory } = options;
  const { seed, setup } = plan;
  const history = await playDay(openWorld, plan, minutes).catch((cause: unknown) => {
    throw new Error(`The day of seed ${seed} (${setup}) could not be played.`, { cause });
  });
  const findings = judgeDay(history);
  if (isTraced) console.log(traceDay(history, findings));
  if (outDirectory && findings.some(({ violation }) => violation !== undefined)) {
    mkdirSync(outDirectory, { recursive: true });
    writeFileSync(join(outDirectory, `${seed}-${setup}.txt`), `${traceDay(history, findings)}\n`);
  }
  return findings.map((finding) => ({ ...finding, seed, setup }));
}

async function checkInvariants(plans: readonly Plan[], options: Options): Promise<boolean> {
  const openWorld = loadVirtualWorld(null);
  const findings: DayFinding[] = [];
  for (const plan of plans) {
    const dayFindings = await runDay(openWorld, plan, options);
    if (options.savePath) saveDay(options.savePath, { seed: plan.seed, setup: plan.setup, findings: dayFindings });
    findings.push(...dayFindings);
  }
  return printReport(findings);
}

/** Returns whether all checks are met. */
function printReport(findings: readonly DayFinding[]): boolean {
  console.log(formatReport(findings));
  return checks.every((check) => isMet(check, findings));
}

function reportSavedDays(path: string): boolean {
  const days = loadDays(path);
  const violatingDays = days.filter(({ findings }) => findings.some(isStrictViolation));
  console.log(`${days.length} days, of which ${violatingDays.length} violate a check that tolerates no violation`);
  return printReport(days.flatMap(({ findings }) => findings)) && days.length > 0;
}

const isStrictViolation = ({ check, violation, exemption }: DayFinding): boolean =>
  violation !== undefined && exemption === undefined && !(check in toleratedShares);

/** A violation counts only if the same day keeps that invariant with the rule. */
async function isCaught(mutant: DayMutant, options: Options): Promise<boolean> {
  const [original, mutated] = [loadVirtualWorld(null), loadVirtualWorld(mutant)];
  const findViolations = async (openWorld: OpenWorld, seed: number): Promise<readonly DayFinding[]> => {
    const findings = await runDay(openWorld, drawPlan(seed, mutant.setup), options);
    return findings.filter(({ check, violation }) => violation !== undefined && !(check in toleratedShares));
  };
  for (let seed = mutant.firstSeed; seed < mutant.firstSeed + maxMutantDays; seed++) {
    const violations = await findViolations(mutated, seed);
    const known = violations.length > 0 ? await findViolations(original, seed) : [];
    const caught = violations.find(({ check }) => known.every((other) => other.check !== check));
    if (!caught) continue;
    console.log(`caught without ${mutant.name}: seed ${seed}, ${mutant.setup}, ${caught.check}: ${caught.violation}`);
    return true;
  }
  console.log(`NOT CAUGHT without ${mutant.name}`);
  return false;
}

async function main(): Promise<number> {
  if (process.argv.some((argument) => /^--(real|replay)\b/.test(argument))) return loadRealDay().runRealDay();
  const [text, flag] = [{ type: 'string' }, { type: 'boolean' }] as const;
  const { values } = parseArgs({
    options: {
      days: text,
      first: text,
      setup: text,
      minutes: text,
      only: text,
      out: text,
      save: text,
      report: text,
      trace: flag,
      mutants: flag,
    },
  });
  if (values.report) return reportSavedDays(values.report) ? 0 : 1;
  const days = Number(values.days ?? (values.trace ? 1 : 2_000));
  const first = Number(values.first ?? 2_000_000);
  const minutes = Number(values.minutes ?? defaultMinutes);
  const requestedSetups: readonly string[] = values.setup?.split(',') ?? setupNames;
  const setups = setupNames.filter((name) => requestedSetups.includes(name));
  const mutants = dayMutants.filter(({ name }) => name.includes(values.only ?? ''));
  const areNumbersValid = [days, first, minutes, mutants.length].every(
    (number) => Number.isInteger(number) && number > 0,
  );
  if (setups.length !== requestedSetups.length || !areNumbersValid) {
    console.error(usage);
    return 2;
  }
  const seeds = Array.from({ length: days }, (_, n) => first + n);
  const options = { minutes, isTraced: values.trace, outDirectory: values.out, savePath: values.save };
  const results: boolean[] = [];
  if (values.mutants) for (const mutant of mutants) results.push(await isCaught(mutant, options));
  else
    results.push(
      await checkInvariants(
        seeds.map((seed) => drawPlan(seed, setups[seed % setups.length])),
        options,
      ),
    );
  const { user, system } = process.cpuUsage();
  console.log(`${((user + system) / 1e6).toFixed(0)} s of CPU time`);
  return results.every(Boolean) ? 0 : 1;
}

main().then(
  (exitCode) => (process.exitCode = exitCode),
  (error: unknown) => {
    console.error(error);
    process.exitCode = 1;
  },
);
