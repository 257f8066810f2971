// Compares the Python SDK with those of Unleash and LaunchDarkly, by CPU time and resident memory. It needs Linux.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { install } from '../interop/tools/install';
import { fakeNode } from './fake-node';

type Figures = Readonly<Record<string, number>>;

const runCount = 5;
/** Each value has about 400 bytes. */
const configs = Array.from({ length: 1_000 }, (_, n) => {
  const hosts = Array.from({ length: 12 }, (__, host) => `host-${host}.service-${n}.example`);
  return [`config-${n}`, JSON.stringify({ enabled: true, timeoutMs: n, hosts })] as const;
});

function medianOf(runs: readonly Figures[], name: string): number {
  const sorted = runs.map((figures) => figures[name] ?? NaN).sort((a, b) => a - b);
  return Number(sorted[Math.floor(sorted.length / 2)]?.toPrecision(3));
}

async function measure(cwd: string, args: readonly string[]): Promise<Figures> {
  const env = { PYTHONPATH: resolve('libs/python') };
  const runs: Figures[] = [];
  while (runs.length < runCount) {
    const { stdout } = await promisify(execFile)(join(cwd, 'venv/bin/python'), ['measure.py', ...args], { cwd, env });
    runs.push(JSON.parse(stdout) as Figures);
  }
  return Object.fromEntries(Object.keys(runs[0] ?? {}).map((name) => [name, medianOf(runs, name)]));
}

async function main(): Promise<void> {
  const script = 'python3 -m venv venv; venv/bin/pip install --quiet -r requirements.txt';
  const build = await install('python-sdk-bench', script, resolve('test/bench/python-sdk'));
  const directory = mkdtempSync(join(tmpdir(), 'python-sdk-bench-'));
  const server = createServer(fakeNode(configs)).listen(0, '127.0.0.1');
  try {
    await once(server, 'listening');
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const configsFile = join(directory, 'configs.json');
    writeFileSync(configsFile, JSON.stringify(configs));
    const results: Record<string, Figures> = {};
    for (const sdk of ['guardian', 'unleash', 'launchdarkly'])
      results[sdk] = await measure(build, [sdk, url, configsFile]);
    console.table(results);
  } finally {
    server.close();
    rmSync(directory, { recursive: true, force: true });
  }
}

void main();
