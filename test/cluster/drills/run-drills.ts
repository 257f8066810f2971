/**
 * Rolls out or publishes bad and good changes to supervised services, and prints the results as a Markdown table.
 * Usage: `npm run drills -- [NAME…] [--runs N]`. With `--mutants [NAME…]`, it removes each halt rule in turn from a copy
 * of the build, and requires the rule's drill to fail.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { writeMutatedBuild } from '../builds/build-mutations';
import { type App, apps } from './apps';
import { badChangeDrills } from './bad-changes';
import { Deployment } from './deployment';
import { type Drill, type DrillResult, formatSeconds, printProgress } from './drill';
import { drillMutations } from './drill-mutations';
import { fleetEventDrills } from './fleet-events';
import { goodChangeDrill } from './good-change';
import { lostWorkDrills } from './lost-work';
import { nodeFailureDrills } from './node-failures';
import { noisyTrafficDrills } from './noisy-traffic';
import { partialFailureDrills } from './partial-failures';
import { publishedChangeDrills } from './published-changes';
import { globalModules } from './supervised-service';

/** Drills that share a cluster. */
interface Batch {
  readonly nodeCount: number;
  readonly drills: readonly Drill[];
}

const interrupted = new Promise<never>((_, reject) => {
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => reject(new Error(`Interrupted by ${signal}.`)));
});

function printTable(header: readonly string[], rows: readonly (readonly string[])[]): void {
  for (const cells of [header, header.map(() => '---'), ...rows])
    process.stdout.write(`| ${cells.map((cell) => cell.replaceAll('|', '\\|').replaceAll('\n', ' ')).join(' | ')} |\n`);
}

function select<Item extends { readonly name: string }>(all: readonly Item[], names: readonly string[]) {
  const unknown = names.find((name) => !all.some((item) => item.name === name));
  if (unknown) throw new Error(`Unknown name "${unknown}". Valid names: ${all.map(({ name }) => name).join(', ')}.`);
  return all.filter(({ name }) => names.length === 0 || names.includes(name));
}

/** Each drill starts when the earlier drills on its apps have ended. */
function runOverlapping(deployment: Deployment, drills: readonly Drill[]): Promise<readonly DrillResult[]> {
  const lastDrillOf = new Map<App, Promise<unknown>>();
  const run = async (drill: Drill): Promise<DrillResult> => {
    await Promise.all(drill.apps.flatMap((app) => lastDrillOf.get(app) ?? []));
    const result = await deployment
      .untilSettled(drill.apps)
      .then(() => drill.run(deployment))
      .catch((error: unknown) => ({ touched: NaN, summary: '', failures: [String(error)] }));
    printProgress(`${drill.name}: ${result.failures.join('; ') || result.summary}`);
    return result;
  };
  return Promise.all(
    drills.map((drill) => {
      const result = run(drill);
      for (const app of drill.apps) lastDrillOf.set(app, result);
      return result;
    }),
  );
}

/** Keeps the logs unless `isExpected` accepts every result. */
async function deployAndRun(
  dist: string,
  { nodeCount, drills }: Batch,
  isExpected: (result: DrillResult) => boolean,
): Promise<readonly DrillResult[]> {
  const selectedApps = [...new Set(drills.flatMap((drill) => drill.apps))];
  const deployment = await Deployment.create(dist, nodeCount);
  let keepLogs = true;
  try {
    await Promise.race([deployment.start(selectedApps), interrupted]);
    printProgress(`the cluster and ${deployment.servicesOf(selectedApps).length} services are up`);
    const results = await Promise.race([runOverlapping(deployment, drills), interrupted]);
    keepLogs = !results.every(isExpected);
    return results;
  } finally {
    await deployment.close({ keepLogs });
    if (keepLogs) printProgress(`the logs are in ${deployment.cluster.directory}/logs`);
  }
}

async function runDrills(batches: readonly Batch[]): Promise<boolean> {
  const hasPassed = ({ failures }: DrillResult): boolean => failures.length === 0;
  const loads: number[] = [];
  setInterval(() => loads.push(loadavg()[0] ?? 0), 1_000);
  const drills = batches.flatMap((batch) => batch.drills);
  const results: DrillResult[] = [];
  for (const batch of batches)
    if (batch.drills.length > 0) results.push(...(await deployAndRun(join(process.cwd(), 'dist'), batch, hasPassed)));
  const rows = results.map((result, n) => {
    const { name, description, apps: drillApps } = drills[n]!;
    const { touched, total = drillApps[0] && apps[drillApps[0]].size, haltMs, recoveryMs, summary, failures } = result;
    return [
      `\`${name}\``,
      description,
      Number.isNaN(touched) ? '' : `${touched} of ${total}`,
      ...[haltMs, recoveryMs].map((ms) => (ms === undefined ? '' : formatSeconds(ms))),
      hasPassed(result) ? summary : `FAILED: ${failures.join('; ')}`,
    ];
  });
  printTable(['Drill', 'The change', 'Instances touched', 'Halted after', 'All healthy after', 'Result'], rows);
  const load = `${Math.min(...loads).toFixed(1)} to ${Math.max(...loads).toFixed(1)}`;
  process.stdout.write(`\nNode ${process.version}, ${availableParallelism()} cores, load average ${load}.\n`);
  return results.every(hasPassed);
}

async function runMutants(names: readonly string[]): Promise<boolean> {
  const rows: string[][] = [];
  let areAllDetected = true;
  for (const mutation of select(drillMutations, names)) {
    const directory = mkdtempSync(join(tmpdir(), 'config-guardian-mutant-'));
    try {
      writeMutatedBuild(directory, mutation);
      const batch = { nodeCount: 1, drills: select(badChangeDrills, [mutation.drill]) };
      const isDetected = ({ failures }: DrillResult): boolean => failures.some((text) => mutation.failure.test(text));
      for (const result of await deployAndRun(join(directory, mutation.name, 'dist'), batch, isDetected)) {
        areAllDetected &&= isDetected(result);
        const verdict = isDetected(result) ? 'detected' : 'NOT DETECTED';
        rows.push([mutation.name, mutation.drill, verdict, result.failures.join('; ')]);
      }
    } finally {
      rmSync(directory, { recursive: true, force: true });
    }
  }
  printTable(['Mutant', 'Drill', 'Result', 'Failures'], rows);
  return areAllDetected;
}

async function main(): Promise<boolean> {
  const { values, positionals: names } = parseArgs({
    allowPositionals: true,
    options: { mutants: { type: 'boolean' }, runs: { type: 'string', default: '1' } },
  });
  if (!/^[1-9]\d*$/.test(values.runs)) throw new Error('--runs needs a positive integer.');
  const missing = ['haproxy', 'nginx', 'prometheus', 'python3', 'redis-server'].filter(
    (tool) => spawnSync('sh', ['-c', `PATH=$PATH:/usr/sbin command -v ${tool}`]).status !== 0,
  );
  missing.push(...['fastify', '@grpc/grpc-js'].filter((name) => !existsSync(join(globalModules, name))));
  if (missing.length > 0) throw new Error(`The drills need ${missing.join(', ')}. Run .ci/install drills.`);
  if (values.mutants) return runMutants(names);
  const batches: readonly Batch[] = [
    { nodeCount: 3, drills: [...badChangeDrills, goodChangeDrill(Number(values.runs))] },
    { nodeCount: 3, drills: [...partialFailureDrills, ...fleetEventDrills] },
    // A new leader waits longer before it halts, so an election on a busy machine would distort these times.
    { nodeCount: 1, drills: [...lostWorkDrills, ...noisyTrafficDrills] },
    { nodeCount: 3, drills: nodeFailureDrills },
    { nodeCount: 1, drills: publishedChangeDrills },
  ];
  const allDrills = batches.flatMap((batch) => batch.drills);
  const selected = select(allDrills, names);
  const isIncluded = (drill: Drill): boolean => selected.includes(drill);
  return runDrills(batches.map((batch) => ({ ...batch, drills: batch.drills.filter(isIncluded) })));
}

// Waiting for a reaper does not keep the event loop alive, so the process could otherwise end before its verdict.
setInterval(() => undefined, 60_000);
main().then(
  (hasPassed) => process.exit(hasPassed ? 0 : 1),
  (error: unknown) => {
    process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
    process.exit(2);
  },
);
