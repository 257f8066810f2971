import { strictEqual } from 'node:assert';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { startConsul } from '../interop/tools/consul';
import { Program } from '../support/processes/program';
import { createBenchDirectory } from './bench-directory';
import { fakeNode } from './fake-node';
import { median, printTable } from './load-run';
import { closedLoop, generator, type ReadStats } from './read-load';

/**
 * Compares the agent's Consul port with Consul on the same 2,000 keys, in alternating rounds with 64 connections. Fails
 * if the median ratio of a load is below 1.5. Consul's development mode always indents its JSON, so both get `?pretty`
 * and send the same bodies.
 *
 * npm run bench -- consul [ROUNDS SECONDS]
 */
const [rounds = 5, seconds = 3] = process.argv.slice(2).map(Number);
const minRatio = 1.5;
const connections = 64;

const configs = Array.from({ length: 100 }, (_, n) => ({
  key: `service-${n}`,
  fields: Array.from({ length: 20 }, (__, field) => [`field-${field}`, `value ${field} of service ${n}`] as const),
}));
const loads = {
  'one key': '/v1/kv/service-42/field-7?pretty',
  'one key, raw': '/v1/kv/service-42/field-7?raw',
  'recurse, 20 keys': '/v1/kv/service-42/?recurse&pretty',
};

interface Server {
  readonly url: string;
  readonly program: Program;
}

async function startAgent(nodeUrl: string, folder: string): Promise<Server & { readonly ownUrl: string }> {
  writeFileSync(join(folder, 'key'), 'cfg_bench');
  const program = new Program(process.execPath, [
    join('dist', 'apps', 'cli', 'cg.js'),
    ...'agent --app bench --listen 127.0.0.1:0 --consul 127.0.0.1:0'.split(' '),
    `--url=${nodeUrl}`,
    `--api-key-file=${join(folder, 'key')}`,
  ]);
  await program.untilPrinted('Watching');
  const urlAfter = (words: string): string => `http://${new RegExp(`${words} (\\S+)\\.`).exec(program.output)?.[1]}`;
  return { program, url: urlAfter('Consul KV on'), ownUrl: urlAfter('Listening on') };
}

async function fill({ url }: Server): Promise<void> {
  for (const { key, fields } of configs) {
    const operations = fields.map(([name, value]) => ({
      KV: { Verb: 'set', Key: `${key}/${name}`, Value: btoa(value) },
    }));
    const response = await fetch(`${url}/v1/txn`, { method: 'PUT', body: JSON.stringify(operations) });
    strictEqual(response.status, 200, await response.text());
  }
}

const bodyOf = async ({ url }: Server, path: string): Promise<string> =>
  (await (await fetch(url + path)).text()).replace(/Index": \d+/g, '');

async function measure({ url, program }: Server, path: string, duration = seconds): Promise<ReadStats> {
  const stats = await closedLoop({ url: url + path, pids: [program.pid ?? 0] }, connections, duration);
  strictEqual(stats.errors, 0, `${url}${path} returned errors`);
  return stats;
}

const cellsOf = (runs: readonly ReadStats[]): readonly string[] =>
  (['perSecond', 'serverCpu'] as const).map((name) => median(runs.map((run) => run[name])).toFixed(0));

async function compare(agent: Server, consul: Server, path: string): Promise<readonly string[]> {
  strictEqual(await bodyOf(agent, path), await bodyOf(consul, path));
  // The first round is a warm-up.
  for (const server of [agent, consul]) await measure(server, path);
  const [ours, theirs]: [ReadStats[], ReadStats[]] = [[], []];
  for (let round = 0; round < rounds; round++) {
    ours.push(await measure(agent, path));
    theirs.push(await measure(consul, path));
  }
  const ratios = ours.map(({ perSecond }, round) => perSecond / (theirs[round]?.perSecond ?? NaN));
  const ratio = median(ratios);
  if (!(ratio >= minRatio)) process.exitCode = 1;
  const range = `${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)}`;
  return [...cellsOf(ours), ...cellsOf(theirs), ratio.toFixed(2), range];
}

async function main(): Promise<void> {
  const folder = createBenchDirectory();
  const contents = configs.map(({ key, fields }) => [key, JSON.stringify(Object.fromEntries(fields))] as const);
  const node = createServer(fakeNode(contents)).listen(0, '127.0.0.1');
  try {
    await once(node, 'listening');
    const agent = await startAgent(`http://127.0.0.1:${(node.address() as AddressInfo).port}`, folder);
    const consul = await startConsul();
    await fill(consul);
    const rows: (readonly string[])[] = [];
    for (const [name, path] of Object.entries(loads)) rows.push([name, ...(await compare(agent, consul, path))]);
    const ownPort: ReadStats[] = [];
    for (let round = 0; round < rounds; round++)
      ownPort.push(await measure({ ...agent, url: agent.ownUrl }, '/configs/service-42'));
    rows.push(['--listen, one config', ...cellsOf(ownPort), '', '', '', '']);
    printTable([generator, 'agent req/s', 'agent CPU µs', 'Consul req/s', 'Consul CPU µs', 'ratio', 'range'], rows);
    if (process.exitCode) console.error(`A ratio is below ${minRatio}.`);
  } finally {
    await Program.stopAll();
    node.close().closeAllConnections();
  }
}

void main();
