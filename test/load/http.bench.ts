import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { NodeProcess } from '../support/node-process';
import { connections, HttpLoads } from './http-loads';
import { password, prepare } from './http-target';
import type { Figures } from './load-run';
import { load, printFigures, quantilesOf } from './load-run';
import { answerOf, rawServer } from './raw';

/**
 * Benchmarks a node over HTTP with everything enabled: authentication, validation, fsync, persistence and logging. The
 * baselines are the same Nest stack returning a constant, and raw node:http. All loads are interleaved in one run. `npm
 * run bench:http [-- rounds seconds [name filters]]`
 */
const [rounds = '10', seconds = '3', ...words] = process.argv.slice(2);

const updated = 'config update (PUT)';
const constant = 'same PUT, constant response';
const bareConstant = 'constant (GET /health)';
const read = 'read by API key';
const raw = 'raw node:http, same bytes';

type Rounds = Readonly<Record<string, readonly Figures[]>>;

const median = (values: readonly number[]): number => quantilesOf(values)(0.5);

const medianOf = (all: readonly Figures[]): Figures =>
  [...all].sort((a, b) => a.perSecond - b.perSecond)[Math.floor(all.length / 2)] as Figures;

async function measure(loads: Readonly<Record<string, () => Promise<Figures>>>): Promise<Rounds> {
  const chosen = Object.entries(loads).filter(
    ([name]) => words.length === 0 || words.some((word) => name.includes(word)),
  );
  const results: Record<string, Figures[]> = {};
  for (const [, run] of chosen) await run(); // warm-up
  for (let round = 0; round < Number(rounds); round++) {
    for (const [name, run] of chosen) (results[name] ??= []).push(await run());
  }
  return results;
}

/**
 * Prints the ratio by throughput and by server CPU time. Takes the median of the per-round ratios, because background
 * load affects both sides of a round equally.
 */
function printRatio(results: Rounds, a: string, b: string): void {
  const [ones, others] = [results[a], results[b]];
  if (!ones || !others) return;
  const over = (value: (one: Figures, other: Figures) => number): string =>
    median(ones.flatMap((one, round) => (others[round] ? [value(one, others[round])] : []))).toFixed(2);
  const rate = over((one, other) => one.perSecond / other.perSecond);
  const cpu = over((one, other) => other.cpu / one.cpu);
  process.stdout.write(`${a} / ${b}: ${rate} by rate, ${cpu} by CPU time\n`);
}

async function main(): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'config-guardian-bench-'));
  const { LOG_LEVEL = 'info', NODE_OPTIONS = '' } = process.env;
  const variables = { ADMIN_PASSWORD: password, ACCESS_TOKEN_TTL: '1d', LOG_LEVEL, NODE_OPTIONS };
  const node = await NodeProcess.on(join(directory, 'node'), variables);
  const constantNode = await NodeProcess.on(
    join(directory, 'constant'),
    variables,
    join(__dirname, 'constant-node.js'),
  );
  await Promise.all([node.start(), constantNode.start()]);
  const target = await prepare(node, connections);
  const constantTarget = await prepare(constantNode, connections);
  const path = `/v1/read/${target.apiKey}/config-1`;
  const same = await rawServer(await answerOf(`${node.url}${path}`));
  const loads = new HttpLoads(target, Number(seconds));
  const constantLoads = new HttpLoads(constantTarget, Number(seconds));
  const results = await measure({
    [constant]: () => constantLoads.updates(),
    [updated]: () => loads.updates(),
    [bareConstant]: () => loads.get('/health'),
    'mixed admin, a quarter PUT': () => loads.mixed(),
    [read]: () => loads.get(path),
    [raw]: () => load({ url: same.url, pid: same.pid, connections, duration: Number(seconds) }),
  });
  printFigures(Object.fromEntries(Object.entries(results).map(([name, all]) => [name, medianOf(all)])));
  printRatio(results, updated, constant);
  printRatio(results, updated, bareConstant);
  printRatio(results, read, raw);
  same.close();
  await Promise.all([node.stop(), constantNode.stop()]);
  rmSync(directory, { recursive: true, force: true });
}

main().catch((error: unknown) => {
  process.stderr.write(`${error instanceof Error ? error.stack : String(error)}\n`);
  process.exit(1);
});
