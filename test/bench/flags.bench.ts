import { execFile, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { install } from '../interop/tools/install';
import { createBenchDirectory } from './bench-directory';
import { median, printTable } from './load-run';

/**
 * Measures the CPU time of evaluating a flag with one allowed ID and 10% of the users, for 10,000 e-mail addresses in
 * turn. Each SDK runs in its own process, in alternating rounds, and contacts only one loopback server.
 *
 * npm run bench -- flags            RUNS=5
 */
const runs = Number(process.env['RUNS'] ?? 5);
const sdks = ['guardian', 'unleash', 'launchdarkly'];
const name = 'new-checkout';

const ourFlags = { [name]: { $flag: { enabled: true, allow: ['acme'], percent: 10 } } };
const unleashFlag = {
  name,
  enabled: true,
  strategies: [
    { name: 'userWithId', parameters: { userIds: 'acme' }, constraints: [] },
    { name: 'flexibleRollout', parameters: { rollout: '10', stickiness: 'userId', groupId: name }, constraints: [] },
  ],
};
const weights = [
  { variation: 0, weight: 10_000 },
  { variation: 1, weight: 90_000 },
];
const launchDarklyFlag = {
  key: name,
  version: 1,
  on: true,
  salt: name,
  targets: [{ variation: 0, values: ['acme'] }],
  rules: [],
  prerequisites: [],
  fallthrough: { rollout: { variations: weights } },
  offVariation: 1,
  variations: [true, false],
};
const bodies: Readonly<Record<string, object>> = {
  '/v1/read': { index: 10, items: [{ key: 'flags', version: 1, content: ourFlags }] },
  '/api/client/features': { version: 2, features: [unleashFlag] },
  '/sdk/latest-all': { flags: { [name]: launchDarklyFlag }, segments: {} },
};

const serveFlags: RequestListener = ({ url = '' }, response) => {
  if (url.startsWith('/v1/watch/')) return void response.writeHead(204).end();
  if (url.startsWith('/v1/watch')) return void response.writeHead(200).write('age: 0\nid: 10\n\n');
  const body = bodies[url.replace(/\?.*/, '')];
  response.writeHead(body ? 200 : 404, { 'Content-Type': 'application/json', 'X-Config-Index': 10 });
  response.end(JSON.stringify(body));
};

interface Probe {
  readonly language: string;
  readonly sdks: readonly string[];
  /** It takes the SDK and the server's URL, and prints the nanoseconds and the share of users who got the feature. */
  readonly command: readonly [program: string, ...args: string[]];
}

async function buildProbes(folder: string): Promise<readonly Probe[]> {
  const packages = 'unleash-client@6.12.2 @launchdarkly/node-server-sdk@9.13.7';
  const node = await install('flags-bench', `npm install --prefix . --ignore-scripts --no-audit --no-fund ${packages}`);
  const pip = 'python3 -m venv venv; venv/bin/pip install --quiet -r requirements.txt';
  const python = await install('python-sdk-bench', pip, resolve('test/bench/python-sdk'));
  execFileSync('go', ['build', '-o', join(folder, 'probe'), './flags'], { cwd: 'test/bench/go-sdk' });
  const maven = 'mvn -q -B dependency:copy -Dartifact=org.jspecify:jspecify:1.0.1 -DoutputDirectory=.';
  const annotations = await install('jspecify', maven);
  const javaPaths = ['-cp', `${annotations}/*`, '-d', folder, '-sourcepath', 'libs/java/src/main/java'];
  execFileSync('javac', [...javaPaths, 'test/bench/flags/Probe.java']);
  const nodeArgs = [resolve('test/bench/flags/probe.cjs'), resolve('dist/libs/client'), node];
  return [
    { language: 'Node', sdks, command: [process.execPath, ...nodeArgs] },
    {
      language: 'Python',
      sdks,
      command: [join(python, 'venv/bin/python'), '-B', resolve('test/bench/flags/probe.py')],
    },
    { language: 'Go', sdks, command: [join(folder, 'probe')] },
    { language: 'Java', sdks: ['guardian'], command: ['java', '-cp', folder, 'Probe'] },
  ];
}

async function measure({ language, command }: Probe, sdk: string, url: string, cwd: string): Promise<number> {
  const [program, ...args] = command;
  const env = { PATH: process.env['PATH'], PYTHONPATH: resolve('libs/python') };
  const { stdout } = await promisify(execFile)(program, [...args, sdk, url], { cwd, env });
  const [nanoseconds = NaN, share = NaN] = stdout.trim().split(' ').map(Number);
  if (!(Math.abs(share - 0.1) < 0.02))
    throw new Error(`${sdk} in ${language} did not pick 10% of the users: ${stdout}`);
  return nanoseconds;
}

async function main(): Promise<void> {
  const folder = createBenchDirectory();
  const probes = await buildProbes(folder);
  const server = createServer(serveFlags).listen(0, '127.0.0.1');
  await once(server, 'listening');
  try {
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const rows = [];
    for (const probe of probes) {
      const times = new Map(probe.sdks.map((sdk) => [sdk, [] as number[]]));
      for (let run = 0; run < runs; run += 1)
        for (const [sdk, all] of times) all.push(await measure(probe, sdk, url, folder));
      const medians = [...times.values()].map((all) => median(all).toFixed(0));
      rows.push([probe.language, ...sdks.map((_sdk, column) => medians[column] ?? '')]);
    }
    printTable(['CPU ns', ...sdks], rows);
  } finally {
    server.close();
    server.closeAllConnections();
  }
}

void main();
