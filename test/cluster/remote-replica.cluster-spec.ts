import { spawn } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '../../libs/client/src';
import { EventStream } from '../support/delivery/event-stream';
import { eventually } from '../support/common/eventually';
import { OperatorCommand } from '../support/node/operator-command';
import { adminEmail, adminPassword } from './clients/administrator';
import { codeOf, indexOf, type Reply, replyText, send } from './clients/request';
import { createProject } from './clients/workload';
import type { ClusterNode } from './processes/cluster-node';
import { ClusterOfProcesses } from './processes/cluster-of-processes';
import { startRemoteReplica } from './processes/remote-replica';

const roundTripMs = 80;
const timeoutMs = 20_000;

let cluster: ClusterOfProcesses;
let replica: ClusterNode;
let apiKey: string;
let configPath: string;
let version = 1;
const cleanups: (() => unknown)[] = [];

const outcomeOf = (reply: Reply): string =>
  reply.type === 'response'
    ? `${reply.status} ${reply.status === 200 ? JSON.stringify(reply.body['content']) : codeOf(reply)}`
    : replyText(reply);
const read = (query: string, key = apiKey): Promise<Reply> =>
  send(replica.url, { method: 'GET', path: `/v1/read/app?${query}`, headers: { 'x-api-key': key }, timeoutMs });
const localAge = async (): Promise<number> => {
  const reply = await read('consistency=local');
  return reply.type === 'response' ? Number(reply.headers['x-config-age']) : NaN;
};
const logIn = (): Promise<Reply> =>
  send(replica.url, {
    method: 'POST',
    path: '/v1/auth/login',
    body: { email: adminEmail, password: adminPassword },
    timeoutMs,
  });

/** Version n of the config contains n. Returns the log index of the write. */
async function update(node: ClusterNode): Promise<number> {
  const body = { content: { n: version + 1 }, expectedVersion: version };
  const reply = await cluster.admin.send(node.url, 'PUT', configPath, { body, timeoutMs });
  if (reply.type !== 'response' || reply.status !== 200) throw new Error(replyText(reply));
  version += 1;
  return indexOf(reply);
}

async function watch(query = ''): Promise<EventStream> {
  const options = { headers: { 'x-api-key': apiKey }, lastEventId: '0' };
  const stream = await EventStream.open(`${replica.url}/v1/watch?${query}`, options);
  cleanups.push(() => stream.close());
  return stream;
}

async function startSdk(options: { readonly cacheFile?: string } = {}) {
  const sdk = await connect<{ app: { n: number } }>({
    urls: replica.url,
    apiKey,
    app: 'sdk',
    proxy: null,
    warn: () => undefined,
    ...options,
  });
  cleanups.push(() => sdk.close());
  return sdk;
}

/** Returns a function that waits until the agent's file has the value. */
function startAgent(name: string): (n: number) => Promise<unknown> {
  const [file, keyFile] = [join(cluster.directory, `${name}.json`), join(cluster.directory, 'key')];
  writeFileSync(keyFile, apiKey);
  const args = ['agent', '--url', replica.url, '--api-key-file', keyFile, '--app', name, '--spread', '0s'];
  const agent = spawn(process.execPath, ['dist/apps/cli/cg.js', ...args, '--write', `app=${file}`], {
    env: { HOME: cluster.directory },
  });
  cleanups.push(() => agent.kill('SIGKILL'));
  let log = '';
  agent.stderr.on('data', (text: Buffer) => (log += String(text)));
  return (n) =>
    eventually(`the agent ${name} has written ${n}`, (seen) => {
      seen(log);
      return existsSync(file) && (JSON.parse(readFileSync(file, 'utf8')) as { n: number }).n === n;
    });
}

async function cutLink(): Promise<void> {
  await cluster.waitForConvergence();
  cluster.links.partition([replica.id]);
  await eventually('the replica has no leader', async () => (await cluster.status(replica))?.leaderId === null);
}

function healLink(): void {
  cluster.links.healAll();
  cluster.links.setRoundTrip(replica.id, roundTripMs);
}

beforeAll(async () => {
  cluster = await ClusterOfProcesses.create({ size: 3, variables: { REQUEST_TIMEOUT: '4s' } });
  await cluster.start();
  const project = await createProject(cluster.admin, 'remote', []);
  const configs = `/v1/projects/${project.projectId}/configs`;
  await cluster.admin.do('POST', configs, { key: 'app', schemaId: project.schemaId, content: { n: 1 } });
  [apiKey, configPath] = [project.apiKey, `${configs}/app`];
  replica = await startRemoteReplica(cluster, roundTripMs);
});
afterEach(async () => {
  for (const cleanUp of cleanups.splice(0)) await cleanUp();
  healLink();
});
afterAll(() => cluster.close());

describe('a read replica in another region', () => {
  it('serves only local reads while its link is cut, and catches up without disturbing the voters', async () => {
    await update(replica);
    const stale = `200 {"n":${version}}`;
    const { refreshToken } = await cluster.admin.newTokens();
    const me = await cluster.admin.do('GET', '/v1/auth/me');
    const body = { name: 'nightly', scope: 'backup' };
    const { token } = await cluster.admin.do('POST', `/v1/users/${String(me['id'])}/tokens`, body);
    const backUp = (...flags: readonly string[]) => {
      const args = ['--url', replica.url, '--out', join(cluster.directory, 'backup.gz'), ...flags];
      return new OperatorCommand('backup-command', args, { BACKUP_TOKEN: token }).ended;
    };
    const other = await createProject(cluster.admin, 'revoked', []);
    const otherPath = `/v1/projects/${other.projectId}`;
    await cluster.admin.do('POST', `${otherPath}/configs`, { key: 'app', schemaId: other.schemaId, content: {} });
    await cutLink();
    const ageAtCut = await localAge();
    const leader = await cluster.leader();
    const rotation = { body: {}, timeoutMs };
    expect(
      await cluster.admin.send(leader.url, 'POST', `${otherPath}/api-key/regenerate?accept=key-in-use`, rotation),
    ).toMatchObject({
      status: 200,
    });
    const term = (await cluster.status(leader))?.term;
    const index = await update(leader);

    const admin = (method: string, path: string, input?: object) =>
      cluster.admin.send(replica.url, method, path, { body: input, timeoutMs });
    const requests = {
      local: read('consistency=local'),
      revokedKey: read('consistency=local', other.apiKey),
      bounded: read('consistency=local&maxStaleness=500ms'),
      minIndex: read(`consistency=local&minIndex=${index}`),
      linearizable: read('consistency=linearizable'),
      adminLocal: admin('GET', `${configPath}?consistency=local`),
      adminLinearizable: admin('GET', configPath),
      write: admin('PUT', configPath, { content: { n: 0 }, expectedVersion: version - 1 }),
      refresh: admin('POST', '/v1/auth/refresh', { refreshToken }),
      login: logIn(),
    };
    const outcomes = await Promise.all(
      Object.entries(requests).map(async ([name, reply]) => [name, outcomeOf(await reply)]),
    );
    expect(Object.fromEntries(outcomes)).toEqual({
      local: stale,
      revokedKey: '200 {}',
      bounded: '503 too-stale',
      minIndex: '503 index-not-reached',
      linearizable: '503 no-leader',
      adminLocal: stale,
      adminLinearizable: '503 no-leader',
      write: '503 no-leader',
      refresh: '503 no-leader',
      login: '503 no-leader',
    });
    expect(await localAge()).toBeGreaterThan(ageAtCut);
    expect(await admin('GET', `${configPath}/revisions?consistency=local`)).toMatchObject({ status: 200 });
    expect(await admin('GET', '/ready')).toMatchObject({
      status: 503,
      body: { checks: { raft: { status: 'unavailable' } } },
    });
    expect(await admin('GET', '/health')).toMatchObject({ status: 200 });
    expect(await backUp()).toMatchObject({ code: 1, output: expect.stringContaining('no-leader') });
    expect(await backUp('--allow-stale')).toMatchObject({ code: 0, output: expect.stringContaining('may lack') });

    healLink();
    const statuses = await cluster.waitForConvergence();
    expect(statuses.map((status) => status.term)).toEqual(Array(4).fill(term));
    expect(outcomeOf(await read('consistency=linearizable'))).toBe(`200 {"n":${version}}`);
    expect(outcomeOf(await read('consistency=local', other.apiKey))).toMatch(/invalid-api-key$/);
    await eventually('a login succeeds', async (seen) => seen(outcomeOf(await logIn())).startsWith('200'));
  });

  it('keeps watches, the SDK and the agent on their last values while cut off, and then updates them', async () => {
    const before = version;
    const [stream, sdk, untilAgentHas] = [await watch(), await startSdk(), startAgent('running')];
    await untilAgentHas(before);
    await cutLink();
    await update(await cluster.leader());
    await update(await cluster.leader());

    expect((await watch()).status).toBe(503);
    const localStream = await watch('consistency=local');
    expect(await localStream.first(1)).toMatchObject([{ event: 'resync', data: { items: [{ version: before }] } }]);
    const [lateSdk, untilLateAgentHas] = [await startSdk(), startAgent('late')];
    await untilLateAgentHas(before);
    await stream.until('a heartbeat reports the age', () => stream.ageMs > 15_000);
    for (const client of [sdk, lateSdk]) {
      expect(client.get('app')).toEqual({ n: before });
      expect(client.status.ageMs).toBeGreaterThan(15_000);
    }
    await expect(sdk.confirm('app')).rejects.toMatchObject({ code: 'unconfirmed' });

    healLink();
    for (const openStream of [stream, localStream])
      expect((await openStream.first(3)).slice(1)).toMatchObject([
        { data: { version: before + 1 } },
        { data: { version: before + 2 } },
      ]);
    await eventually('the SDKs are up to date', () =>
      [sdk, lateSdk].every((client) => client.get('app').n === version),
    );
    await Promise.all([untilAgentHas(version), untilLateAgentHas(version)]);
  });

  it('serves no reads if it restarts while cut off, so that only services with a cache file can start', async () => {
    const before = version;
    const cacheFile = join(cluster.directory, 'cache.json');
    await (await startSdk({ cacheFile })).close();
    await cutLink();
    await update(await cluster.leader());
    await replica.kill();
    await replica.spawn();
    await eventually('the replica has loaded its state', async (seen) =>
      seen(outcomeOf(await read('consistency=local'))).endsWith('too-stale'),
    );
    expect(await replica.isReady()).toBe(false);
    await expect(startSdk()).rejects.toThrow(/too-stale|no-leader|respond/);
    const sdk = await startSdk({ cacheFile });
    expect([sdk.status.source, sdk.get('app').n]).toEqual(['cache', before]);

    healLink();
    await cluster.waitForConvergence();
    expect(outcomeOf(await read('consistency=local'))).toBe(`200 {"n":${version}}`);
    await eventually('the SDK is up to date', () => sdk.get('app').n === version);
  });
});
