import { strictEqual } from 'node:assert';
import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as wait } from 'node:timers/promises';
import { NodeProcess } from '../support/node/node-process';
import { createBenchDirectory } from './bench-directory';
import { cpuTime } from './cpu-time';
import { call, password, prepareTarget } from './http-target';
import { median, printTable } from './load-run';

/**
 * Compares the node's CPU time for streams of an API key with patterns, and for streams that name the same configs.
 * Each stream connects, receives its configs and closes. `npm run bench -- limited-keys`
 */
const configCount = 6_000;
const streamCount = 500;
const warmUpRounds = 3;
const rounds = 15;
const maxRatio = 1.5;

const names = Array.from({ length: 6 }, (_, n) => `config-${n}`);
const prefixes = Array.from({ length: 6 }, (_, n) => `config-${100 + 90 * n}`);
const patterns = [...names, ...prefixes.map((prefix) => `${prefix}*`)];
const matchingKeys = Array.from({ length: configCount }, (_, n) => `config-${n}`).filter(
  (key) => names.includes(key) || prefixes.some((prefix) => key.startsWith(prefix)),
);

async function openStream(url: string, apiKey: string): Promise<IncomingMessage> {
  const request = get(url, { agent: false, headers: { 'X-API-Key': apiKey, 'Last-Event-ID': '0' } });
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  for await (const line of createInterface(response)) {
    if (!line.startsWith('data: ')) continue;
    strictEqual(JSON.parse(line.slice('data: '.length)).items.length, matchingKeys.length);
    return response;
  }
  throw new Error(`The stream ended with status ${response.statusCode} before it sent the configs.`);
}

async function measureCpuMs(node: NodeProcess, path: string, apiKey: string): Promise<number> {
  const before = cpuTime(node.pid).own;
  const streams = await Promise.all(Array.from({ length: streamCount }, () => openStream(node.url + path, apiKey)));
  for (const stream of streams) stream.destroy();
  // Closing these streams must not count toward the next measurement.
  await wait(500);
  return (cpuTime(node.pid).own - before) / 1_000;
}

async function compare(node: NodeProcess): Promise<void> {
  const target = await prepareTarget(node, configCount);
  const keysUrl = node.url + target.configs.replace(/configs$/, 'api-keys');
  const body = { name: 'limited', configs: patterns };
  const limited = await call<{ apiKey: string }>(keysUrl, 'POST', body, target.authorization);
  const results: { readonly namedMs: number; readonly patternsMs: number }[] = [];
  for (let round = 0; round < warmUpRounds + rounds; round++) {
    const namedMs = await measureCpuMs(node, `/v1/watch?keys=${matchingKeys.join()}`, target.apiKey);
    const patternsMs = await measureCpuMs(node, '/v1/watch', limited.apiKey);
    if (round >= warmUpRounds) results.push({ namedMs, patternsMs });
  }
  printTable(
    [`${streamCount} streams`, 'CPU ms'],
    [
      [`${matchingKeys.length} named configs`, String(median(results.map(({ namedMs }) => namedMs)))],
      [`${patterns.length} patterns`, String(median(results.map(({ patternsMs }) => patternsMs)))],
    ],
  );
  const ratio = median(results.map(({ namedMs, patternsMs }) => patternsMs / namedMs));
  process.stdout.write(`patterns / named: ${ratio.toFixed(2)} (target: at most ${maxRatio})\n`);
  process.exitCode = ratio <= maxRatio ? 0 : 1;
}

async function main(): Promise<void> {
  const node = await NodeProcess.on(join(createBenchDirectory(), 'node'), { ADMIN_PASSWORD: password });
  await node.start();
  try {
    await compare(node);
  } finally {
    await node.stop();
  }
}

void main();
