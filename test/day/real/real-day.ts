// `npm run day -- --real` and `npm run day -- --replay FILE`.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { inspect, parseArgs } from 'node:util';
import { groupBy } from '../../../apps/server/src/common/group-by';
import { formatTime, type History } from '../history';
import { drawPlan } from '../operator';
import { checks } from '../oracle/finding';
import { judgeDay } from '../oracle/oracle';
import { defaultMinutes, playDay } from '../player';
import { formatReport, isMet } from '../report';
import { traceDay } from '../trace';
import { type Plan, type SetupName, setupNames } from '../world';
import { engines, openRealWorld, type RealOptions, ruleCallsDirectoryOf } from './real-world';
import { readRecording, type Recording, writeRecording } from './recording';
import { loadRules, readRuleCallFiles, replayRuleCalls } from './rule-calls';

const usage = `npm run day -- --real [--first SEED] [--setup NAME] [--minutes ${defaultMinutes}] [--instances N] [--engine raft] [--out DIRECTORY] [--trace]
npm run day -- --replay FILE [--trace]
  --real       plays one day with real processes. The default seed is new each time
  --setup      one of ${setupNames.join(', ')}. Otherwise, the seed selects it
  --instances  the number of instances at the start. Otherwise, the seed selects it
  --engine     ${engines.join(' or ')}
  --out        a new directory for the recording, the timeline and the logs
  --replay     runs the current rules and the oracle over a recording
  --trace      prints the timeline`;

/** They are loaded now, so that the replay at the end of a day is not affected by edits during it. */
const rules = loadRules();
const timelineIntervalMs = 30_000;

/** The oracle's deadlines assume that a start takes the planned time, so that must be possible on a busy machine. */
const minStartMsOf = (setup: SetupName): number => (setup === 'starter' ? 25_000 : 3_000);

/** Returns the exit code. */
export async function runRealDay(): Promise<number> {
  const [text, flag] = [{ type: 'string' }, { type: 'boolean' }] as const;
  const { values } = parseArgs({
    options: {
      real: flag,
      replay: text,
      first: text,
      setup: text,
      minutes: text,
      instances: text,
      engine: text,
      out: text,
      trace: flag,
      help: flag,
    },
  });
  if (values.replay !== undefined) return judgeRecording(readRecording(values.replay), values.trace) ? 0 : 1;

  const seed = Number(values.first ?? Math.floor(Date.now() / 1_000));
  const minutes = Number(values.minutes ?? defaultMinutes);
  const setup = setupNames.find((name) => name === values.setup);
  const engine = engines.find((name) => name === (values.engine ?? 'raft'));
  const numbers = [seed, minutes, Number(values.instances ?? 1)];
  if (
    values.help ||
    setup !== values.setup ||
    !engine ||
    !numbers.every((number) => Number.isInteger(number) && number > 0)
  ) {
    console.error(usage);
    return 2;
  }
  const drawn = drawPlan(seed, setup);
  const plan = {
    ...drawn,
    instanceCount: Number(values.instances ?? drawn.instanceCount),
    startMs: Math.max(drawn.startMs, minStartMsOf(drawn.setup)),
    // The real services have a single probe, which always passes, and their supervisor has a fixed delay.
    warmUpMs: 0,
    hasProbeFaults: false,
    hasBackOff: false,
  };
  // An existing directory is rejected, because it could hold the rule calls of another day.
  if (values.out !== undefined) mkdirSync(values.out);
  const directory = resolve(values.out ?? mkdtempSync(join(tmpdir(), 'config-guardian-day-')));
  console.log(`Playing ${JSON.stringify(plan)} for ${minutes} minutes. The timeline and the logs are in ${directory}.`);

  execFileSync(process.execPath, ['scripts/build.mjs'], { stdio: 'inherit' });
  const { recording, isComplete } = await recordDay(plan, minutes, { directory, engine, signal: abortOnSignals() });
  const isPassed = judgeRecording(recording, values.trace);
  console.log(`To judge this day again, run: npm run day -- --replay ${join(directory, 'recording')}`);
  return isPassed && isComplete ? 0 : 1;
}

function abortOnSignals(): AbortSignal {
  const controller = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => controller.abort());
  return controller.signal;
}

/** A day that is interrupted, or whose world fails, is recorded up to that point. */
async function recordDay(
  plan: Plan,
  minutes: number,
  options: RealOptions,
): Promise<{ readonly recording: Recording; readonly isComplete: boolean }> {
  let progress: Omit<Recording, 'ruleCalls'> | undefined;
  const keepProgress = (history: History): void => {
    progress = { history, beganAt: progress?.beganAt ?? Date.now() - history.observations.at(-1)!.at };
  };
  const timelinePath = join(options.directory, 'timeline');
  // This timer also keeps the process alive while the world waits for its reapers.
  const timer = setInterval(
    () => progress && writeFileSync(timelinePath, traceDay(progress.history, [])),
    timelineIntervalMs,
  );
  let isComplete = true;
  try {
    await playDay(() => openRealWorld(plan, options), plan, minutes, keepProgress);
  } catch (error) {
    if (!progress) throw error;
    console.error('The day ended early:', options.signal.aborted ? 'it was interrupted.' : error);
    isComplete = false;
  } finally {
    clearInterval(timer);
  }
  const recording = { ...progress!, ruleCalls: readRuleCallFiles(ruleCallsDirectoryOf(options)) };
  writeRecording(join(options.directory, 'recording'), recording);
  rmSync(ruleCallsDirectoryOf(options), { recursive: true });
  writeFileSync(timelinePath, traceDay(recording.history, judgeDay(recording.history)));
  return { recording, isComplete };
}

/** The oracle judges what the product said on that day, even if the current rules would have said something else. */
function judgeRecording(recording: Recording, isTraced = false): boolean {
  const { history } = recording;
  const { seed, setup } = history.plan;
  const findings = judgeDay(history).map((finding) => ({ ...finding, seed, setup }));
  if (isTraced) console.log(traceDay(history, findings));
  console.log(formatReport(findings));
  const hasSameVerdicts = compareVerdicts(recording);
  return hasSameVerdicts && checks.every((check) => isMet(check, findings));
}

function compareVerdicts({ ruleCalls, beganAt }: Recording): boolean {
  const { callCounts, differences } = replayRuleCalls(ruleCalls, rules);
  const calls = [...callCounts].map(([rule, count]) => `${count} of ${rule}`).join(', ');
  console.log(`Replayed the calls of the rules (${calls || 'none'}): ${differences.length} have another verdict.`);
  const format = (value: unknown): string => inspect(value, { depth: 2, breakLength: Infinity });
  for (const [path, own] of groupBy(differences, (difference) => difference.path)) {
    const { at, recorded, replayed } = own[0]!;
    console.log(`  ${path}: ${own.length}, first at ${formatTime(at - beganAt)}`);
    console.log(`    recorded: ${format(recorded)}\n    replayed: ${format(replayed)}`);
  }
  return differences.length === 0;
}
