import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { eventually } from '../support/common/eventually';
import { freePort } from '../support/common/free-port';
import { createBenchDirectory } from './bench-directory';
import { cpuTime } from './cpu-time';
import { fakeNode } from './fake-node';
import { printTable } from './load-run';

/**
 * Measures the agent's CPU time for an OFREP request, for a flag with one allowed ID and with 20,000.
 *
 * npm run bench -- agent-flags            CG=dist/apps/cli/cg.js
 */
const cg = process.env['CG'] ?? join('dist', 'apps', 'cli', 'cg.js');
const idCounts = [1, 20_000];
const requestCount = 2_000;

async function measureMs(url: string, pid: number): Promise<number> {
  const before = cpuTime(pid).own;
  for (let n = 0; n < requestCount; n++) {
    const response = await fetch(url, { method: 'POST', body: '{"context":{"targetingKey":"user-0@example.com"}}' });
    const body = await response.text();
    if (!body.includes('"value":true')) throw new Error(`The flag is not on: ${body}`);
  }
  return (cpuTime(pid).own - before) / requestCount / 1_000;
}

async function measureAgent(idCount: number, keyFile: string): Promise<readonly string[]> {
  const allow = Array.from({ length: idCount }, (_, n) => `user-${n}@example.com`);
  const node = createServer(fakeNode([['beta', JSON.stringify({ $flag: { enabled: true, allow } })]]));
  await once(node.listen(0, '127.0.0.1'), 'listening');
  const nodeUrl = `http://127.0.0.1:${(node.address() as AddressInfo).port}`;
  const address = `127.0.0.1:${await freePort()}`;
  const options = ['--url', nodeUrl, '--api-key-file', keyFile, '--app', 'bench', '--listen', address];
  const agent = spawn(process.execPath, [cg, 'agent', ...options], { stdio: 'ignore' });
  try {
    const isReady = async (): Promise<boolean> => (await fetch(`http://${address}/health`)).ok;
    await eventually('the agent is ready', () => isReady().catch(() => false));
    const bulkUrl = `http://${address}/ofrep/v1/evaluate/flags`;
    const pid = agent.pid ?? 0;
    // The first run warms the agent up.
    await measureMs(`${bulkUrl}/beta`, pid);
    const times = [await measureMs(`${bulkUrl}/beta`, pid), await measureMs(bulkUrl, pid)];
    return [String(idCount), ...times.map((ms) => ms.toFixed(2))];
  } finally {
    agent.kill();
    node.close();
    node.closeAllConnections();
  }
}

async function main(): Promise<void> {
  const keyFile = join(createBenchDirectory(), 'key');
  writeFileSync(keyFile, 'cfg_bench');
  const rows = [];
  for (const idCount of idCounts) rows.push(await measureAgent(idCount, keyFile));
  printTable(['IDs', 'one flag, CPU ms', 'bulk, CPU ms'], rows);
}

void main();
