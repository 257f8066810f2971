import { createHash } from 'node:crypto';
import { existsSync, linkSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import type { Options } from '../protocol';
import {
  advanceUntil,
  passSeconds,
  reported,
  connectDuringOutage,
  crashDriver,
  now,
  pathOf,
  sdk,
  startNode,
  writeFile,
} from '../scenario';

type ScriptedNode = Awaited<ReturnType<typeof startNode>>;

const hashOf = (text: string): string => createHash('sha256').update(text).digest('hex');
const contains = (file: string, text: string): boolean => existsSync(file) && readFileSync(file, 'utf8').includes(text);

/** Every SDK reads and writes this format, so a file survives a change of the SDK. */
function cacheText(fields: object = {}, content = '"cached"'): string {
  const body = `{"index":20,"items":[{"key":"app","version":3,"content":${content}}]}`;
  const header = {
    format: 1,
    apiKey: hashOf('cfg_test'),
    project: 'aaaaaaaaaaaa',
    keys: null,
    currentAt: now() - 60_000,
    hash: hashOf(body),
  };
  return `${JSON.stringify({ ...header, ...fields })}\n${body}`;
}

it('is written in the common format, with exact numbers, only for its owner, and without leftovers', async () => {
  const cacheFile = pathOf('new-folder/cache');
  const node = await startNode();
  node.scope = 'aaaaaaaaaaaa-cccccccccccc';
  node.configs.set('big', {
    version: 3,
    content: '{"id":9223372036854775809,"ratio":0.10000000000000000001,"text":"<é>"}',
  });
  const connectedAt = now();
  await sdk.connect({ cacheFile, keys: ['big'] });
  await sdk.close();
  const [header = '', body = ''] = readFileSync(cacheFile, 'utf8').split('\n');
  expect(body).toBe(`{"index":10,"items":[{"key":"big","version":3,"content":${node.configs.get('big')?.content}}]}`);
  expect(JSON.parse(header)).toEqual({
    format: 1,
    apiKey: hashOf('cfg_test'),
    project: 'aaaaaaaaaaaa',
    keys: ['big'],
    currentAt: expect.closeTo(connectedAt, -4),
    hash: hashOf(body),
  });
  expect(statSync(cacheFile).mode & 0o777).toBe(0o600);
  expect(readdirSync(pathOf('new-folder')).sort()).toEqual(['.gitignore', 'cache']);
  expect(readFileSync(pathOf('new-folder/.gitignore'), 'utf8')).toBe('*\n');
});

it('does not make git ignore a directory that holds other files', async () => {
  await startNode();
  writeFile('main.txt', '');
  await sdk.connect({ cacheFile: pathOf('cache') });
  expect([existsSync(pathOf('cache')), existsSync(pathOf('.gitignore'))]).toEqual([true, false]);
});

it('is written before connect returns, so a process that is killed then can start during an outage', async () => {
  const node = await startNode({ app: 'served' });
  const cacheFile = pathOf('cache');
  await sdk.connect({ cacheFile });
  await crashDriver();
  await connectDuringOutage(node, { cacheFile, defaults: { app: 'default' } });
  expect(await sdk.get('app')).toBe('served');
});

it('comes before the defaults while no node responds, and the stream resumes from its index', async () => {
  const node = await startNode();
  const cacheFile = writeFile('cache', cacheText({}, '9223372036854775809'));
  await connectDuringOutage(node, { cacheFile, defaults: { app: 0 } });
  expect(await sdk.text('app')).toBe('9223372036854775809');
  const status = await sdk.status();
  expect(status).toMatchObject({ source: 'cache', index: 20 });
  expect(status.ageMs).toBeGreaterThanOrEqual(60_000);
  expect(await sdk.warnings()).not.toEqual([]);
  const watch = await advanceUntil(() => node.requestsTo('/v1/watch')[0]);
  expect(watch.headers['last-event-id']).toBe('20');
});

it.each([
  ['partitioned', 15, 'cached'],
  ['partitioned', 30, 'served'],
  ['healthy', 15, 'served'],
] as const)('at index 20 and a %s node at index %d result in the %s value', async (mode, index, value) => {
  const node = await startNode({ app: 'served' });
  node.mode = mode;
  node.index = index;
  await sdk.connect({ cacheFile: writeFile('cache', cacheText()) });
  expect(await sdk.get('app')).toBe(value);
});

it.each<[string, (text: string) => string | Buffer]>([
  ['truncated', (text) => text.slice(0, -9)],
  ['empty', () => ''],
  ['an unrelated document', () => '{"port": 80}\n'],
  ['a list', () => '[]\n[]'],
  ['binary', () => Buffer.from([0xff, 0x00, 0x0a, 0xfe])],
  ['modified', (text) => text.replace('cached', 'edited')],
  ['in a later format', () => cacheText({ format: 2 })],
])('is ignored with a warning, and replaced, if it is %s', async (_, damage) => {
  const node = await startNode({ app: 'served' });
  // An intact file would be newer than this node.
  node.mode = 'partitioned';
  const cacheFile = writeFile('cache', damage(cacheText()));
  await sdk.connect({ cacheFile });
  expect(await sdk.get('app')).toBe('served');
  expect(await sdk.warnings()).toContainEqual(expect.stringContaining(cacheFile));
  await advanceUntil(() => contains(cacheFile, 'served'));
});

it.each<[string, string, object, Options]>([
  ['used', 'an older release wrote it', { project: undefined }, {}],
  ['used', 'the API key was rotated', {}, { apiKey: 'cfg_aaaaaaaaaaaa_new' }],
  ['used', 'it has the requested configs', { keys: ['app', 'mail'] }, { keys: ['app'] }],
  ['ignored', 'the API key belongs to another project', {}, { apiKey: 'cfg_bbbbbbbbbbbb_new' }],
  ['ignored', 'another API key does not name its project', {}, { apiKey: 'cfg_other' }],
  ['ignored', 'it has only a part of the project', { keys: ['app'] }, {}],
  ['ignored', 'it lacks a requested config', { keys: ['app'] }, { keys: ['app', 'mail'] }],
])('is %s if %s', async (result, _, header, options) => {
  const cacheFile = writeFile('cache', cacheText(header, '"used"'));
  await connectDuringOutage(await startNode(), { cacheFile, defaults: { app: 'ignored', mail: 0 }, ...options });
  expect(await sdk.get('app')).toBe(result);
  const warnings = await sdk.warnings();
  if (result === 'ignored') expect(warnings).toContainEqual(expect.stringContaining(cacheFile));
});

it('is replaced atomically after a change', async () => {
  const node = await startNode({ app: 'first' });
  const cacheFile = pathOf('cache');
  await sdk.connect({ cacheFile });
  await advanceUntil(() => contains(cacheFile, 'first'));
  linkSync(cacheFile, pathOf('open-in-a-reader'));
  node.change({ app: 'second' });
  await advanceUntil(() => contains(cacheFile, 'second'));
  expect(contains(pathOf('open-in-a-reader'), 'first')).toBe(true);
});

it('keeps its content while a published value cannot be parsed', async () => {
  const node = await startNode({ app: 'first' });
  node.offerWindow(null);
  const cacheFile = pathOf('cache');
  await sdk.connect({ cacheFile });
  await sdk.bind('app');
  await advanceUntil(() => contains(cacheFile, 'first'));
  const publishInvalidValue = async (): Promise<void> => {
    node.change({ app: 'invalid' });
    await reported(node, 'applied', { failures: [{ key: 'app', kind: 'parse' }], index: node.index });
  };

  await publishInvalidValue();
  await passSeconds(node, 3);
  expect(contains(cacheFile, 'first')).toBe(true);
  node.change({ app: 'second' });
  await advanceUntil(() => contains(cacheFile, 'second'));

  await publishInvalidValue();
  await sdk.close();
  expect(contains(cacheFile, 'second')).toBe(true);
});

// An SDK need not replay the changes that were made while the service was down.
it.each<[string, (node: ScriptedNode, cacheFile: string) => Promise<void>]>([
  [
    'the first read',
    async (_, cacheFile) => {
      await sdk.connect({ cacheFile });
      await sdk.listen('app');
      await sdk.calls(0);
    },
  ],
  [
    'the stream',
    async (node, cacheFile) => {
      await connectDuringOutage(node, { cacheFile });
      await sdk.listen('app');
      node.mode = 'healthy';
      await advanceUntil(async () => (await sdk.calls(0)).length > 0, 200);
    },
  ],
])('lets %s replay a change at most once, even if the listener ends the process', async (_, start) => {
  const node = await startNode({ app: 'cached' });
  node.index = 20;
  node.change({ app: 'served' });
  const cacheFile = writeFile('cache', cacheText());
  await start(node, cacheFile);
  await crashDriver();

  await sdk.connect({ cacheFile });
  await sdk.listen('app');
  node.change({ app: 'last' });
  expect(await sdk.calls(1)).toEqual([{ key: 'app', before: 'served', after: 'last' }]);
});

it('is written once a disk fault ends, even if no config changes', async () => {
  await startNode({ app: 'served' });
  const cacheFile = pathOf('obstacle/cache');
  writeFile('obstacle', '');
  await sdk.connect({ cacheFile });
  // One warning is for the read, and one for the write.
  await advanceUntil(async () => (await sdk.warnings()).filter((warning) => warning.includes(cacheFile)).length === 2);
  rmSync(pathOf('obstacle'));
  await advanceUntil(() => contains(cacheFile, 'served'), 1_000);
});

it('is rewritten once a node accepts a new API key, even if no config changes', async () => {
  const node = await startNode({ app: 1 });
  const cacheFile = pathOf('cache');
  await sdk.connect({ cacheFile }, { CG_API_KEY_FILE: writeFile('key', 'cfg_aaaaaaaaaaaa_old') });
  await advanceUntil(() => contains(cacheFile, hashOf('cfg_aaaaaaaaaaaa_old')));
  node.acceptedKey = 'cfg_aaaaaaaaaaaa_new';
  writeFile('key', node.acceptedKey);
  node.endStreams();
  await advanceUntil(() => contains(cacheFile, hashOf('cfg_aaaaaaaaaaaa_new')));
});

it("never stores one project's values under another project's key", async () => {
  const node = await startNode({ app: 'staging' });
  const cacheFile = pathOf('cache');
  const apiKey = 'cfg_bbbbbbbbbbbb_new';
  await sdk.connect({ cacheFile }, { CG_API_KEY_FILE: writeFile('key', 'cfg_aaaaaaaaaaaa_old') });
  writeFile('key', apiKey);
  node.acceptedKey = apiKey;
  node.mode = 'stopping';
  node.endStreams();
  await advanceUntil(() => node.requests.some(({ headers }) => headers['x-api-key'] === apiKey));
  await sdk.close();
  await connectDuringOutage(node, { cacheFile, apiKey, defaults: { app: 'default' } });
  expect(await sdk.get('app')).toBe('default');
});

it('never stores the defaults', async () => {
  await connectDuringOutage(await startNode(), { cacheFile: pathOf('cache'), defaults: { app: 0 } });
  await sdk.close();
  expect(existsSync(pathOf('cache'))).toBe(false);
});
