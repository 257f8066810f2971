import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { createBenchDirectory } from './bench-directory';
import { clientConfigCount, flagServer } from './client-flag-server';
import type { ClientFigures, ClientName } from './client-probe';
import { median, printTable } from './load-run';
import { measureClient } from './measure-client';

/**
 * Measures what a client library costs a service: lookup time, startup time, and memory for 10,000 values of 400 bytes.
 * The competing libraries hold the same values as flags. Each is installed with npm and runs in its own process, in
 * turn. All use one loopback server that responds immediately, and send nothing else.
 *
 * npm run bench -- client            RUNS=5
 */
const runs = Number(process.env['RUNS'] ?? 5);
const competitors = ['unleash-client@6.12.2', '@launchdarkly/node-server-sdk@9.13.7'];
const names: Readonly<Record<ClientName, string>> = {
  ours: '@config-guardian/client',
  unleash: competitors[0] ?? '',
  launchdarkly: competitors[1] ?? '',
  none: 'the parsed values in a Map',
};

/** `--install-links` installs a copy of the package, as from the registry, instead of a link into this checkout. */
const install = ['install', '--ignore-scripts', '--install-links', '--no-audit', '--no-fund', '--silent', '--prefix'];

async function main(): Promise<void> {
  const folder = createBenchDirectory();
  const server = createServer(flagServer()).listen(0, '127.0.0.1');
  await once(server, 'listening');
  try {
    execFileSync('npm', [...install, folder, ...competitors, join(process.cwd(), 'dist', 'libs', 'client')]);
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const figures = new Map<ClientName, ClientFigures[]>();
    for (let run = 0; run < runs; run += 1)
      for (const name of Object.keys(names) as ClientName[])
        figures.set(name, [...(figures.get(name) ?? []), await measureClient(name, url, folder)]);
    const columns = ['lookUpNs', 'startMs', 'startCpuMs', 'startedMb', 'readMb'] as const;
    const rows = [...figures].map(([name, all]) => [
      names[name],
      ...columns.map((column) => median(all.map((one) => one[column])).toFixed(column === 'lookUpNs' ? 0 : 1)),
    ]);
    const heads = ['look-up ns', 'start ms', 'start, CPU ms', 'MB', 'MB, all read'];
    printTable([`${clientConfigCount} values`, ...heads], rows);
  } finally {
    server.close();
    server.closeAllConnections();
  }
}

void main();
