import { join } from 'node:path';
import { NodeProcess } from '../support/node/node-process';
import { createBenchDirectory } from './bench-directory';
import { connections, HttpLoads } from './http-loads';
import { password, prepareTarget } from './http-target';
import { type LoadStats, median, printStats, runLoad } from './load-run';
import { captureResponse, startRawServer } from './raw-baseline';

/**
 * Benchmarks a node over HTTP with everything enabled: authentication, validation, fsync, persistence and logging. The
 * baselines are the same Nest stack returning a constant, and raw node:http. All loads are interleaved in one run.
 * `npm run bench -- http [rounds seconds [name filters]]`
 */
const [rounds = '10', seconds = '3', ...filters] = process.argv.slice(2);

const updateLoad = 'config update (PUT)';
const constantLoad = 'same PUT, constant response';
const healthLoad = 'constant (GET /health)';
const readLoad = 'read by API key';
const rawLoad = 'raw node:http, same bytes';

type Rounds = Readonly<Record<string, readonly LoadStats[]>>;

const medianRun = (all: readonly LoadStats[]): LoadStats =>
  [...all].sort((a, b) => a.perSecond - b.perSecond)[Math.floor(all.length / 2)] as LoadStats;

async function measure(loads: Readonly<Record<string, () => Promise<LoadStats>>>): Promise<Rounds> {
  const selected = Object.entries(loads).filter(
    ([name]) => filters.length === 0 || filters.some((word) => name.includes(word)),
  );
  const results: Record<string, LoadStats[]> = {};
  for (const [, run] of selected) await run(); // warm-up
  for (let round = 0; round < Number(rounds); round++) {
    for (const [name, run] of selected) (results[name] ??= []).push(await run());
  }
  return results;
}

/**
 * Prints the ratio by throughput and by server CPU time. Takes the median of the per-round ratios, because background
 * load affects both sides of a round equally.
 */
function printRatio(results: Rounds, a: string, b: string): void {
  const [first, second] = [results[a], results[b]];
  if (!first || !second) return;
  const medianRatio = (value: (one: LoadStats, other: LoadStats) => number): string =>
    median(first.flatMap((one, round) => (second[round] ? [value(one, second[round])] : []))).toFixed(2);
  const rate = medianRatio((one, other) => one.perSecond / other.perSecond);
  const cpu = medianRatio((one, other) => other.cpu / one.cpu);
  process.stdout.write(`${a} / ${b}: ${rate} by rate, ${cpu} by CPU time\n`);
}

async function main(): Promise<void> {
  const directory = createBenchDirectory();
  const { LOG_LEVEL = 'info', NODE_OPTIONS = '' } = process.env;
  const variables = { ADMIN_PASSWORD: password, ACCESS_TOKEN_TTL: '1d', LOG_LEVEL, NODE_OPTIONS };
  const node = await NodeProcess.on(join(directory, 'node'), variables);
  const constantNode = await NodeProcess.on(
    join(directory, 'constant'),
    variables,
    join(__dirname, 'constant-node.js'),
  );
  await Promise.all([node.start(), constantNode.start()]);
  const target = await prepareTarget(node, connections);
  const constantTarget = await prepareTarget(constantNode, connections);
  const path = `/v1/read/${target.apiKey}/config-1`;
  const rawBaseline = await startRawServer(await captureResponse(`${node.url}${path}`));
  const loads = new HttpLoads(target, Number(seconds));
  const constantLoads = new HttpLoads(constantTarget, Number(seconds));
  const results = await measure({
    [constantLoad]: () => constantLoads.updates(),
    [updateLoad]: () => loads.updates(),
    [healthLoad]: () => loads.get('/health'),
    'mixed admin, a quarter PUT': () => loads.mixed(),
    [readLoad]: () => loads.get(path),
    [rawLoad]: () => runLoad({ url: rawBaseline.url, pid: rawBaseline.pid, connections, duration: Number(seconds) }),
  });
  printStats(Object.fromEntries(Object.entries(results).map(([name, all]) => [name, medianRun(all)])));
  printRatio(results, updateLoad, constantLoad);
  printRatio(results, updateLoad, healthLoad);
  printRatio(results, readLoad, rawLoad);
  rawBaseline.close();
  await Promise.all([node.stop(), constantNode.stop()]);
}

void main();
