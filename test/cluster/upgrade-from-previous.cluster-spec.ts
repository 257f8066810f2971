import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { newestClusterVersion } from '../../apps/server/src/common/release';
import type { ActivityDto } from '../../apps/server/src/views/activity/activity.dto';
import type { connect } from '../../libs/client/src';
import { waitForExit } from '../support/cli/command-line';
import { eventually } from '../support/common/eventually';
import { freePort } from '../support/common/free-port';
import { secretsKeys } from '../support/content/secret-services';
import { fastDirectory } from '../support/postgres/postgres-directory';
import { withoutHaproxy } from '../support/processes/haproxy';
import { describeUnless } from '../support/runner/skip-reasons';
import { buildRelease, previousRelease, releasedBuilds, withoutRelease } from './builds/released-build';
import type { TestedProject } from './clients/config-client';
import { isAmbiguous, isRetryable, replyText, send } from './clients/request';
import { type RetryingWriter, startWriters, stopAndVerify } from './clients/retrying-writer';
import { createProject } from './clients/workload';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';
import { type RestartedProject, withRestartedProject } from './restarts/restarted-project';
import { upgradeWithStops } from './restarts/upgraded-stops';
import { engines } from './rollouts/engines';
import { upgrade, waitForVersion } from './rollouts/mixed-builds';
import { hangTimeoutMs } from './timeout';

interface Counter {
  readonly n: number;
}

const password = 'hunter2';
const serviceSource = `
fs.appendFileSync('output', process.env.STEP + ' ' + process.env.PASSWORD + '\\n');
http.createServer((request, response) => response.end()).listen(Number(process.argv[1]), '127.0.0.1');`;

let directory: string;
let releasedServer: string;
let stops: (() => Promise<unknown>)[] = [];
const releasedFile = (path: string): string => join(directory, previousRelease, 'dist', path);
const urlsOf = ({ nodes }: ClusterOfProcesses): string[] => nodes.map(({ url }) => url);
const textOf = (file: string): string => (existsSync(file) ? readFileSync(file, 'utf8') : '');

/** Reads the writer's config from the nodes in turn. Each response must have the latest acknowledged write. */
function startReader(cluster: ClusterOfProcesses, { apiKey }: TestedProject, writer: RetryingWriter) {
  const reader = { count: 0, failures: [] as string[] };
  let isStopped = false;
  const run = async (): Promise<void> => {
    const request = { method: 'GET', path: `/v1/read/${apiKey}/${writer.key}`, timeoutMs: 5_000 };
    for (;;)
      for (const url of urlsOf(cluster)) {
        if (isStopped) return;
        const { acknowledged } = writer;
        const reply = await send(url, request);
        if (reply.type === 'response' && reply.status === 200) {
          const { n } = reply.body['content'] as Counter;
          if (n < acknowledged) reader.failures.push(`${url} returned ${n} after ${acknowledged} was acknowledged`);
          reader.count += 1;
        } else if (!isRetryable(reply) && !isAmbiguous(reply)) reader.failures.push(`${url}: ${replyText(reply)}`);
        await wait(50);
      }
  };
  const running = run();
  stops.push(() => ((isStopped = true), running));
  return reader;
}

/** Returns the numbers that a listener of the released SDK has received. */
async function startSdk(cluster: ClusterOfProcesses, { apiKey }: TestedProject, key: string): Promise<number[]> {
  const sdk = createRequire(__filename)(releasedFile('libs/client')) as { connect: typeof connect };
  const options = { urls: urlsOf(cluster), apiKey, app: 'sdk', waitMs: hangTimeoutMs, warn: () => undefined };
  const config = await sdk.connect<Record<string, Counter>>(options);
  stops.push(() => config.close());
  const received = [config.get(key).n];
  config.on(key, ({ after }) => received.push(after!.n));
  return received;
}

/** Starts a released agent, and returns a function that reads the file that it or its service writes. */
function startAgent(cluster: ClusterOfProcesses, { apiKey }: TestedProject, app: string, args: readonly string[]) {
  const cwd = mkdtempSync(join(cluster.directory, 'agent-'));
  writeFileSync(join(cwd, 'key'), apiKey, { mode: 0o600 });
  const flags = ['--url', urlsOf(cluster).join(), '--api-key-file', 'key', '--app', app];
  const agent = spawn(process.execPath, [releasedFile('apps/cli/cg.js'), 'agent', ...flags, ...args], { cwd });
  const exited = waitForExit(agent);
  stops.push(() => (agent.kill(), exited));
  return async (): Promise<string> => {
    if (agent.exitCode !== null) throw new Error(`the agent exited: ${JSON.stringify(await exited)}`);
    return textOf(join(cwd, 'output'));
  };
}

async function expectRiskRefusedWithUpgradeStep(cluster: ClusterOfProcesses, { projectId, schemaId }: TestedProject) {
  const { admin } = cluster;
  const configs = `/v1/projects/${projectId}/configs`;
  await admin.do('POST', configs, { key: 'oven', schemaId, content: { celsius: 220 } });
  const { accessToken } = await admin.newTokens();
  const env = { HOME: cluster.directory, CG_URL: urlsOf(cluster)[0], CG_TOKEN: accessToken, CG_PROJECT: 'upgrade' };
  const set = (value: string) =>
    waitForExit(spawn(process.execPath, [releasedFile('apps/cli/cg.js'), 'set', 'oven', value], { env }));

  expect(await set('{"celsius": 240}')).toMatchObject({ code: 0 });
  const refused = await set('{}');
  expect(refused.code).not.toBe(0);
  expect(refused.err).toMatch(/upgrade.*\bcg\b|\bcg\b.*upgrade/i);
  expect(await admin.do('GET', `${configs}/oven`)).toMatchObject({ version: 2 });
}

async function upgradeWithClients(cluster: ClusterOfProcesses): Promise<void> {
  const { admin } = cluster;
  await waitForVersion(cluster, releasedBuilds[previousRelease].clusterVersion);
  const project = await createProject(admin, 'upgrade', ['counter']);
  const path = `/v1/projects/${project.projectId}`;
  const variablesAt = (step: string) => ({ STEP: step, PASSWORD: { $secret: 'db' } });
  const steps = ['released'];
  await admin.do('PUT', `${path}/secrets/db`, { value: password });
  await admin.do('POST', `${path}/configs`, {
    key: 'env',
    schemaId: project.schemaId,
    content: variablesAt('released'),
  });

  const [writer] = (await startWriters(admin, project, () => urlsOf(cluster), { paceMs: 100 })) as [RetryingWriter];
  stops.push(() => writer.pause());
  const reader = startReader(cluster, project, writer);
  const received = await startSdk(cluster, project, 'counter');
  const readFile = startAgent(cluster, project, 'files', ['--write', 'counter=output:json']);
  const port = String(await freePort());
  const service = [process.execPath, '-e', serviceSource, port];
  const turns = ['--keys', 'env', '--restart', '--max-unavailable', '1', '--health', `http://127.0.0.1:${port}`];
  const readStarts = startAgent(cluster, project, 'restarts', [...turns, '--', ...service]);

  const expectClientsToFollow = async (): Promise<void> => {
    const readCount = reader.count;
    await writer.next();
    const { acknowledged } = writer;
    await eventually('the reader has read', () => reader.count > readCount);
    await eventually('the SDK has the write', (seen) => seen(received.at(-1)!) >= acknowledged);
    const isInFile = (text: string): boolean => text !== '' && (JSON.parse(text) as Counter).n >= acknowledged;
    await eventually('the file has the write', async (seen) => isInFile(seen(await readFile())));
    const starts = steps.map((step) => `${step} ${password}\n`).join('');
    await eventually(
      'the service has started once for each change',
      async (seen) => seen(await readStarts()) === starts,
    );
  };
  const changeVariables = async (step: string): Promise<void> => {
    await admin.do('PUT', `${path}/configs/env`, { content: variablesAt(step), expectedVersion: steps.length });
    steps.push(step);
  };

  await expectClientsToFollow();
  // The leader goes second, so that it can be succeeded by a node of either build.
  const leader = await cluster.leader();
  const [first, last] = cluster.nodes.filter((node) => node !== leader);
  for (const node of [first!, leader, last!]) {
    await upgrade(node);
    await changeVariables(node.id);
    await expectClientsToFollow();
  }
  await waitForVersion(cluster, newestClusterVersion);
  await changeVariables('raised');
  await expectClientsToFollow();

  expect(await stopAndVerify([writer])).toEqual([]);
  expect(reader.failures).toEqual([]);
  expect(received.filter((n, position) => position > 0 && n <= received[position - 1]!)).toEqual([]);
  await cluster.waitForConvergence();
  await expectRiskRefusedWithUpgradeStep(cluster, project);
}

async function restartWithReleasedClients(cluster: ClusterOfProcesses, project: RestartedProject): Promise<void> {
  const { app } = project;
  const traffic = await project.startTraffic();
  const index = await project.publish('hi');
  await app.waitUntilAllServe('hi');
  await project.waitUntilSettled();

  const stages = [50, 100].map((percent) => ({ percent, seconds: 20 }));
  expect(await project.rollOut('hey', stages)).toMatchObject({ state: 'finished' });
  await app.waitUntilAllServe('hey');
  await project.waitUntilSettled();
  expect(app.listStarts()).toHaveLength(8);
  expect([app.fewestServing, (await traffic.takeCounts()).failed]).toEqual([3, 0]);
  const { items } = await cluster.admin.do('GET', `/v1/activity?index=${index}`);
  expect((items as ActivityDto[])[0]?.health?.state).toBe('watching');

  // This shows that the node did see the requests, and so could have halted the harmless rollout.
  const longStages = [25, 100].map((percent) => ({ percent, seconds: 120 }));
  const failing = await project.rollOut('failing', longStages);
  expect(failing).toMatchObject({ state: 'halted', reason: expect.stringContaining('responses failed') });
  await app.waitUntilAllServe('hey');
}

describeUnless(withoutRelease(previousRelease), `a rolling upgrade from ${previousRelease}`, () => {
  beforeAll(() => {
    directory = mkdtempSync(join(fastDirectory(), 'config-guardian-builds-'));
    releasedServer = buildRelease(previousRelease, directory);
  });
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  it.each(Object.entries(engines))(
    'with %s loses no write and no read of its SDK and agents, and tells its cg to upgrade for a risk',
    (_engine, withEngine) =>
      withEngine(
        async (cluster) => {
          try {
            await upgradeWithClients(cluster);
          } finally {
            await Promise.all(stops.map((stop) => stop()));
            stops = [];
          }
        },
        { entryOf: () => releasedServer, variables: { SECRETS_KEYS: secretsKeys } },
      ),
    3 * hangTimeoutMs,
  );

  it(
    'keeps a stop of restarts, drops one that an edit had released, and gives turns to its agents and starters',
    () =>
      withCluster({ size: 1, entryOf: () => releasedServer }, (cluster) =>
        upgradeWithStops(cluster, releasedFile('apps/cli/cg.js')),
      ),
    3 * hangTimeoutMs,
  );

  describeUnless(withoutHaproxy, 'an upgraded node, whose released agents take turns and run the released SDK,', () => {
    it(
      'completes a harmless change and a harmless rollout, and halts a failing one',
      () =>
        withCluster({ size: 1 }, (cluster) => {
          const clients = { cg: releasedFile('apps/cli/cg.js'), sdk: releasedFile('libs/client') };
          const options = { size: 4, startMs: 1_000, flags: ['--max-unavailable', '25%'], ...clients };
          const work = (project: RestartedProject) => restartWithReleasedClients(cluster, project);
          return withRestartedProject(cluster, 'released', work, options);
        }),
      3 * hangTimeoutMs,
    );
  });
});
