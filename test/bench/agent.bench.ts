import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { eventually } from '../support/common/eventually';
import { cpuTime } from './cpu-time';
import { fakeNode } from './fake-node';
import { printTable } from './load-run';

/**
 * Measures the idle cost of `cg agent`: memory and CPU time per hour, with 1 and 1,000 configs of 400 bytes. The agent
 * writes one file and watches a loopback server that sends heartbeats like a node. An idle Node.js process is the
 * baseline. Two more agents read a metrics page of 1 MB: one of histograms, and one in which every line counts.
 *
 * npm run bench -- agent            SECONDS=60 NODE=node
 */
const seconds = Number(process.env['SECONDS'] ?? 60);
const node = process.env['NODE'] ?? process.execPath;
const settleMs = 5_000;

interface AgentFigures {
  /** Total resident memory, and the part that is not shared with other Node.js processes. */
  readonly residentMb: number;
  readonly privateMb: number;
  readonly cpuSecondsPerHour: number;
}

const keyOf = (n: number): string => `service-${n % 97}.config-${n}`;

/** About 400 bytes. */
function contentOf(n: number): string {
  const endpoints = Array.from({ length: 5 }, (_, at) => ({ host: `node-${n}-${at}.example.com`, port: 8_000 + at }));
  return JSON.stringify({ name: keyOf(n), endpoints, isBeta: n % 2 === 0, note: `the value ${n}`.repeat(5) });
}

/** Linux only. */
function readMemoryMb(pid: number, name: 'VmRSS' | 'RssAnon'): number {
  return (
    Number(new RegExp(`^${name}:\\s+(\\d+) kB$`, 'm').exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024
  );
}

async function measureProcess({ pid = 0 }: ChildProcess): Promise<AgentFigures> {
  await wait(settleMs);
  const before = cpuTime(pid).own;
  await wait(seconds * 1_000);
  const cpuSecondsPerHour = ((cpuTime(pid).own - before) / 1e6) * (3_600 / seconds);
  return { residentMb: readMemoryMb(pid, 'VmRSS'), privateMb: readMemoryMb(pid, 'RssAnon'), cpuSecondsPerHour };
}

/** Repeats the matching request series of a recorded page, for more and more routes. */
function metricsPage(file: string, series: RegExp): string {
  const lines = readFileSync(join('test', 'metrics-pages', file), 'utf8').split('\n');
  const template = lines.filter((line) => series.test(line)).join('\n');
  let page = '';
  for (let n = 0; page.length < 1e6; n++) page += `${template.replaceAll('="/', `="/v${n}/`)}\n`;
  return page;
}

async function measureAgent(configs: number, folder: string, page?: string): Promise<AgentFigures> {
  const contents = Array.from({ length: configs }, (_, n) => [keyOf(n), contentOf(n)] as const);
  const serveConfigs = fakeNode(contents);
  const server = createServer((request, response) =>
    request.url === '/metrics' ? void response.end(page) : serveConfigs(request, response),
  ).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const outputFile = join(mkdtempSync(join(folder, 'agent-')), 'config.json');
  const options = [
    '--url',
    url,
    '--api-key-file',
    join(folder, 'key'),
    '--app',
    'bench',
    '--write',
    `${keyOf(0)}=${outputFile}`,
    ...(page === undefined ? [] : ['--metrics', `${url}/metrics`]),
  ];
  const agent = spawn(node, [join('dist', 'apps', 'cli', 'cg.js'), 'agent', ...options], { stdio: 'ignore' });
  try {
    await eventually('the file exists', () => existsSync(outputFile));
    return await measureProcess(agent);
  } finally {
    agent.kill();
    server.close();
    server.closeAllConnections();
  }
}

async function idleBaseline(): Promise<AgentFigures> {
  const idle = spawn(node, ['-e', 'setInterval(() => undefined, 1e6)'], { stdio: 'ignore' });
  try {
    return await measureProcess(idle);
  } finally {
    idle.kill();
  }
}

async function main(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'agent-bench-'));
  writeFileSync(join(folder, 'key'), 'cfg_bench');
  try {
    const all = await Promise.all([
      measureAgent(1, folder),
      measureAgent(1_000, folder),
      measureAgent(1, folder, metricsPage('flask-3workers-multiproc.txt', /^flask_http_request_duration/)),
      measureAgent(1, folder, metricsPage('spring.txt', /^http_server_requests_seconds_(count|sum)/)),
      idleBaseline(),
    ]);
    const names = [
      '1 config',
      '1,000 configs',
      '1 config, 1 MB of histograms',
      '1 config, 1 MB of counts',
      'idle Node.js',
    ];
    const rows = all.map(({ residentMb, privateMb, cpuSecondsPerHour }, n) => [
      names[n] ?? '',
      ...[residentMb, privateMb, cpuSecondsPerHour].map((figure) => figure.toFixed(1)),
    ]);
    printTable(['cg agent', 'MB', 'private MB', 'CPU s per hour'], rows);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

void main();
