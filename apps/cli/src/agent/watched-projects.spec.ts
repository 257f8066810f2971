import { ConfigError, type Status } from '@config-guardian/client';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connectWithRuntime } from '../../../../libs/client/src/connect';
import { ScriptedNode } from '../../../../libs/client/test/scripted-node';
import { AgentLog } from './agent-log';
import { createSpringAccessCheck } from './spring-access';
import { WatchedProjects } from './watched-projects';

// Specs that run in one group share this mock, so it defaults to the real client.
jest.mock('../../../../libs/client/src/connect', () => {
  const actual = jest.requireActual<{ readonly connectWithRuntime: typeof connectWithRuntime }>(
    '../../../../libs/client/src/connect',
  );
  return { ...actual, connectWithRuntime: jest.fn(actual.connectWithRuntime) };
});

const folder = mkdtempSync(join(tmpdir(), 'agent-projects-'));
afterAll(() => rmSync(folder, { recursive: true }));

it('logs once when the connection is restored, after starting from the cache or after a long outage', async () => {
  const apiKeyFile = join(folder, 'key');
  writeFileSync(apiKeyFile, 'cfg_any\n');
  let status: Status = { source: 'cache', index: 7, ageMs: 60_000 };
  const live = {
    keys: () => ['app'],
    on: () => undefined,
    get status(): Status {
      return status;
    },
  };
  jest
    .mocked(connectWithRuntime)
    .mockResolvedValueOnce(live as unknown as Awaited<ReturnType<typeof connectWithRuntime>>);
  const lines: string[] = [];
  const log = new AgentLog('text', (line) => void lines.push(line.replace(/^\S+ /, '').trimEnd()));
  const settings = { app: 'shop', instance: undefined, cacheDir: folder, tls: {}, once: false, waitMs: 1 };
  const projects = new WatchedProjects(
    { ...settings, projects: [{ urls: ['http://127.0.0.1:1'], apiKeyFile, keys: undefined }] },
    log,
    () => undefined,
  );
  await projects.connect(new AbortController().signal);
  const logsAfter = (next: Status): readonly string[] => {
    status = next;
    projects.logReconnection();
    return lines.splice(0);
  };
  expect(logsAfter(status)).toEqual(['Watching 1 config, using cached values.']);
  const restored = ['Connection restored. Values are up to date.'];
  expect(logsAfter({ source: 'live', index: 7, ageMs: 20 })).toEqual(restored);
  expect([
    logsAfter({ source: 'live', index: 7, ageMs: 20 }),
    logsAfter({ source: 'live', index: 7, ageMs: 130_000 }),
  ]).toEqual([[], []]);
  expect(logsAfter({ source: 'live', index: 9, ageMs: 20 })).toEqual(restored);
});

it.each([
  ['suggests --cache-dir', undefined],
  ['does not suggest --cache-dir if it is set', folder],
])('%s while it waits for a node', async (_behavior, cacheDir) => {
  const apiKeyFile = join(folder, 'key');
  writeFileSync(apiKeyFile, 'cfg_any');
  jest.mocked(connectWithRuntime).mockRejectedValueOnce(new ConfigError('no-values', 'No node responded.'));
  const shutdown = new AbortController();
  const log = new AgentLog('text', (line) => shutdown.abort(line));
  const projects = [{ urls: ['http://127.0.0.1:1'], apiKeyFile, keys: undefined }];
  const settings = { projects, app: 'shop', instance: undefined, cacheDir, tls: {}, once: false, waitMs: 1 };
  await new WatchedProjects(settings, log, jest.fn()).connect(shutdown.signal);
  expect(shutdown.signal.reason).toMatch(cacheDir ? /Retrying in [^A-Z]*$/ : /Retrying in .*add --cache-dir/);
});

it("reports no pending restarts, and ignores the variables of its service's SDK", async () => {
  const apiKeyFile = join(folder, 'key');
  writeFileSync(apiKeyFile, 'cfg_any');
  const node = await ScriptedNode.start({ app: 1 });
  node.offerWindow(null);
  const env = jest.replaceProperty(process, 'env', { CG_INSTANCE: 'of-the-service', CG_GROUP: 'eu' });
  const settings = { app: 'shop', instance: undefined, cacheDir: undefined, tls: {}, once: false, waitMs: 1 };
  const projects = new WatchedProjects(
    { ...settings, health: {} as never, projects: [{ urls: [node.url], apiKeyFile, keys: undefined }] },
    new AgentLog('text', jest.fn()),
    jest.fn(),
  );
  try {
    await projects.connect(new AbortController().signal);
    projects.get('app');
    node.change({ app: 2 });
    expect(await node.askForCounters(['app'])).toEqual(expect.not.objectContaining({ unreadKeys: expect.anything() }));
    const { headers } = node.requestsTo('/v1/watch')[0] ?? {};
    expect(headers?.['x-config-instance']).not.toBe('of-the-service');
    expect(headers).not.toHaveProperty('x-config-group');
  } finally {
    env.restore();
    await projects.close();
    await node.close();
  }
});

it('applies one overrides file across its projects, and stays out of rollouts', async () => {
  const [apiKeyFile, overridesFile] = [join(folder, 'key'), join(folder, 'local.json')];
  writeFileSync(apiKeyFile, 'cfg_any');
  writeFileSync(overridesFile, '{"app": {"port": 2}, "motd": "mine"}');
  const nodes = [await ScriptedNode.start({ app: { port: 1 } }), await ScriptedNode.start({ app: 'hidden', motd: '' })];
  const projects = nodes.map(({ url }) => ({ urls: [url], apiKeyFile, keys: undefined }));
  const settings = { app: 'shop', instance: undefined, cacheDir: undefined, tls: {}, once: false, waitMs: 1 };
  const lines: string[] = [];
  const log = new AgentLog('text', (line) => void lines.push(line));
  const watched = new WatchedProjects({ ...settings, projects, overridesFile, service: ['true'] }, log, jest.fn());
  try {
    await watched.connect(new AbortController().signal);
    expect([watched.get('app')?.text, watched.get('motd')?.text]).toEqual(['{"port":2}', '"mine"']);
    expect(lines.filter((line) => line.includes(overridesFile))).toEqual([expect.stringContaining('app#/port, motd.')]);
    expect(connectWithRuntime).toHaveBeenLastCalledWith(
      expect.objectContaining({ rollouts: false, overrides: null }),
      expect.anything(),
    );
  } finally {
    await watched.close();
    await Promise.all(nodes.map((node) => node.close()));
  }
});

it("keeps a node's verdict on a Spring request during an outage, and until the log advances", async () => {
  const node = await ScriptedNode.start({});
  const check = createSpringAccessCheck([node.url], () => 'cfg_any');
  const isRefused = async (mode: ScriptedNode['mode'], index: number): Promise<boolean> => {
    node.mode = mode;
    return (await check({ names: ['orders'], profiles: ['default'] }, index)) !== undefined;
  };
  const now = jest.spyOn(Date, 'now');
  try {
    expect(await isRefused('stopping', 1)).toBe(false);
    expect(await isRefused('forbidden', 1)).toBe(false);
    now.mockReturnValue(Date.now() + 30_000);
    expect(await isRefused('forbidden', 1)).toBe(true);
    expect(await isRefused('healthy', 1)).toBe(true);
    expect(await isRefused('stopping', 2)).toBe(true);
    expect(await isRefused('healthy', 3)).toBe(false);
  } finally {
    now.mockRestore();
    await node.close();
  }
});

it('warns once about each deletion of a required config, and not about an optional one', async () => {
  const apiKeyFile = join(folder, 'key');
  writeFileSync(apiKeyFile, 'cfg_any');
  const node = await ScriptedNode.start({ a: 1, b: 1, extra: 1 });
  const warnings: string[] = [];
  const settings = { app: 'shop', instance: undefined, cacheDir: undefined, tls: {}, once: false, waitMs: 1 };
  let onChange = (): void => undefined;
  const projects = new WatchedProjects(
    { ...settings, projects: [{ urls: [node.url], apiKeyFile, keys: ['a', 'b', 'extra'], optionalKeys: ['extra'] }] },
    new AgentLog('text', (line) => void warnings.push(line), 'warning'),
    () => onChange(),
  );
  const warningsAfter = async (values: Readonly<Record<string, unknown>>): Promise<readonly string[]> => {
    const changed = Promise.withResolvers<void>();
    onChange = changed.resolve;
    node.change(values);
    await changed.promise;
    return warnings.splice(0);
  };
  try {
    await projects.connect(new AbortController().signal);
    const deleted = [expect.stringContaining('The required config b was deleted.')];
    expect(await warningsAfter({ b: undefined, extra: undefined })).toEqual(deleted);
    expect(await warningsAfter({ a: 2 })).toEqual([]);
    expect(await warningsAfter({ b: 2 })).toEqual([]);
    expect(await warningsAfter({ b: undefined })).toEqual(deleted);
  } finally {
    await projects.close();
    await node.close();
  }
});
