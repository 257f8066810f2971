/**
 * Usage: `run-mutants.ts [SEED [COUNT [FOLDER]]]`. Mutates the frozen code at random until COUNT mutants have changed a
 * stored result in new random logs, and in those captured in FOLDER. The recorded logs should detect nearly all,
 * and the fingerprints must detect the rest.
 */
import { hash } from 'node:crypto';
import { createContext, runInContext } from 'node:vm';
import { clusterVersionFloor } from '../../../apps/server/src/common/release';
import { explainChanges } from '../frozen/fingerprints';
import { readCapturedLogs, readRecordedLogs, type RecordedLog, releasesWithLogs } from './log-files';
import { describeSite, findSites, type Site } from './mutations';
import { type Build, loadBuild, loadProbedBuild } from './probed-build';
import { generateLogs } from './random-logs';
import { record } from './replay-log';
import { limitToVersion } from './vary-log';

// The recording was tuned on seed 1.
const [seed = '2', count = '100', folder] = process.argv.slice(2);
const seedCount = 200;
/** Variations of the logs with large contents would take most of the time. */
const maxExampleChars = 40_000;
/** New random logs find a few cases that the recording lacks. The fingerprints detect those mutants. */
const minDetectedShare = 0.95;
/** A mutant that runs this often in one log is in an endless loop, which may soon exhaust the memory. */
const maxEvaluations = 20_000_000;
/** Ends the endless loops that a mutant causes elsewhere. */
const logTimeoutMs = 60_000;

interface Mutant {
  readonly id: number;
  readonly site: Site;
  readonly replacement: string;
}

/** The order depends on the text of a mutant, so that changes elsewhere do not draw other ones. */
function shuffleMutants(sites: readonly Site[]): readonly Mutant[] {
  const mutants = sites.flatMap((site, id) =>
    site.replacements.map((replacement) => {
      const context = site.source.slice(Math.max(0, site.node.start - 40), site.node.end);
      return { id, site, replacement, rank: hash('sha256', JSON.stringify([seed, context, replacement])) };
    }),
  );
  return mutants.sort((one, other) => (one.rank < other.rank ? -1 : 1));
}

/** Returns a function that selects the logs which evaluate a site, because no other can tell its mutants apart. */
function indexBySite(sites: readonly Site[], logs: readonly RecordedLog[]): (id: number) => readonly RecordedLog[] {
  const evaluatedOnLoad = new Uint8Array(sites.length);
  let evaluated = evaluatedOnLoad;
  const build = loadProbedBuild(sites, (id) => void (evaluated[id] = 1));
  const evaluatedByLog = logs.map((log) => {
    evaluated = new Uint8Array(sites.length);
    build.findDifference(log);
    return evaluated;
  });
  return (id) => logs.filter((_log, position) => evaluatedOnLoad[id] || evaluatedByLog[position]![id]);
}

let evaluations = 0;

function countEvaluation(): void {
  if (++evaluations > maxEvaluations) throw new Error('endless loop');
}

function loadMutant({ site: { file, source, node }, replacement }: Mutant): Build {
  Object.assign(globalThis, { countEvaluation });
  const mutated = `${source.slice(0, node.start)}(countEvaluation(), (${replacement}))${source.slice(node.end)}`;
  return loadBuild(new Map([[file, mutated]]));
}

function changesFingerprint({ site: { source, node }, replacement }: Mutant): boolean {
  const mutated = `${source.slice(0, node.start)}(${replacement})${source.slice(node.end)}`;
  return explainChanges((original) => (original === source ? mutated : original)) !== '';
}

const timedContext = createContext();

function differs(build: Build, log: RecordedLog): boolean {
  evaluations = 0;
  timedContext.replay = () => build.findDifference(log);
  return runInContext('replay()', timedContext, { timeout: logTimeoutMs }) !== undefined;
}

/** Returns `fallback` if the mutant crashes. */
function attempt<Result>(run: () => Result, fallback: Result): Result {
  try {
    return run();
  } catch {
    return fallback;
  }
}

async function main(): Promise<void> {
  const explanation = explainChanges();
  if (explanation !== '') throw new Error(explanation);
  const recorded = releasesWithLogs.flatMap(readRecordedLogs);
  const examples = recorded.filter((log) => JSON.stringify(log).length <= maxExampleChars);
  const logs = folder === undefined ? [] : [...readCapturedLogs(folder)];
  for await (const log of generateLogs(1_000_000 * Number(seed), seedCount, examples)) logs.push(log);
  // No release has the commands above the floor, so they may still change.
  const independent = logs.map((log) => record(limitToVersion(log, clusterVersionFloor)));
  console.log(`${recorded.flat().length} recorded steps, ${independent.flat().length} new steps`);
  const sites = findSites();
  const [recordedLogsOf, independentLogsOf] = [indexBySite(sites, recorded), indexBySite(sites, independent)];

  const tally = { drawn: 0, changing: 0, detected: 0, byFingerprint: 0 };
  for (const mutant of shuffleMutants(sites)) {
    if (tally.changing === Number(count)) break;
    tally.drawn += 1;
    const candidates = independentLogsOf(mutant.id);
    const build = candidates.length > 0 && attempt(() => loadMutant(mutant), undefined);
    // A mutant that crashes first is too easy to detect, and does not count.
    if (!build || !attempt(() => candidates.some((log) => differs(build, log)), false)) continue;
    tally.changing += 1;
    if (attempt(() => recordedLogsOf(mutant.id).some((log) => differs(build, log)), true)) {
      tally.detected += 1;
      continue;
    }
    const isReported = changesFingerprint(mutant);
    if (isReported) tally.byFingerprint += 1;
    const edit = `${describeSite(mutant.site)} => ${mutant.replacement.replaceAll(/\s+/g, ' ')}`;
    console.log(`${isReported ? 'Only its fingerprint detects' : 'NOT DETECTED:'} ${edit}`);
  }
  const { drawn, changing, detected, byFingerprint } = tally;
  console.log(`${changing} of ${drawn} mutants changed a stored result.`);
  console.log(`The recorded logs detected ${detected}, and the fingerprints ${byFingerprint} more.`);
  if (detected < minDetectedShare * Number(count) || detected + byFingerprint < changing) process.exitCode = 1;
}

void main();
