import { createHash } from 'node:crypto';
import {
  closeSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { freePort } from '../../../test/support/common/free-port';
import { eventually } from '../../../test/support/common/eventually';
import { ClientFixture } from './client-fixture';

const folder = mkdtempSync(join(tmpdir(), 'config-client-'));
let fixture: ClientFixture;
beforeEach(() => void (fixture = new ClientFixture()));
afterEach(() => fixture.close());
afterAll(() => rmSync(folder, { recursive: true, force: true }));

let files = 0;
const newCachePath = (): string => join(folder, 'cache', `${(files += 1)}.json`);

/** Returns the cache file of an earlier client that had this value at this index. */
async function writeCacheFile(port: number, index: number, apiKey = 'cfg_test'): Promise<string> {
  const earlierFixture = new ClientFixture();
  const cacheFile = newCachePath();
  const node = await earlierFixture.startNode({ app: { port } });
  node.index = index;
  await earlierFixture.connect({ cacheFile, apiKey });
  await earlierFixture.close();
  return cacheFile;
}

/** Runs the clock a hundred times faster than real time until the promise settles. */
async function withFastClock<Result>(promise: Promise<Result>): Promise<Result> {
  const ticker = setInterval(() => {
    // On a busy machine, `waitMs` would otherwise pass while the cache file is being read.
    const isUsingDisk = process.getActiveResourcesInfo().some((name) => /FSReq|CloseReq/.test(name));
    if (!isUsingDisk) fixture.clock.advance(100);
  }, 1);
  return promise.finally(() => clearInterval(ticker));
}

const aClosedUrl = async (): Promise<string> => `http://127.0.0.1:${await freePort()}`;

describe('startup', () => {
  it('reads the values, then watches from their index', async () => {
    const node = await fixture.startNode({ app: { port: 80 }, other: 1 });
    const config = await fixture.connect({ keys: ['app', 'other'] });
    expect([config.get('app'), config.status]).toEqual([{ port: 80 }, { source: 'live', index: 10, ageMs: 0 }]);
    await eventually('a stream', () => node.streams.size === 1);
    expect(node.requests.map(({ path, headers }) => [path, headers['last-event-id']])).toEqual([
      ['/v1/read?keys=app,other', undefined],
      ['/v1/watch?keys=app,other', '10'],
    ]);
    expect(node.requestsTo('/v1/watch')[0]?.headers).toMatchObject({ 'x-api-key': 'cfg_test', 'x-config-app': 'test' });
  });

  it('skips nodes that are stopping, unresponsive or down', async () => {
    const [stopping, frozen, gone, healthy] = [
      await fixture.startNode(),
      await fixture.startNode(),
      await fixture.startNode(),
      await fixture.startNode({ app: 1 }),
    ];
    [stopping.mode, frozen.mode] = ['stopping', 'frozen'];
    const urls = fixture.nodes.map(({ url }) => url);
    await gone.close();
    fixture.nodes.splice(fixture.nodes.indexOf(gone), 1);
    const config = await withFastClock(fixture.connect({ urls }));
    expect(config.get('app')).toBe(1);
    expect(healthy.requestsTo('/v1/read')).toHaveLength(1);
  });

  it('uses the newest values of any node or the cache file when there is no quorum', async () => {
    const cacheFile = await writeCacheFile(2, 20);
    const [older, newer] = [
      await fixture.startNode({ app: { port: 1 } }),
      await fixture.startNode({ app: { port: 3 } }),
    ];
    [older.mode, newer.mode, newer.index, newer.ageMs] = ['partitioned', 'partitioned', 30, 7_000];
    const fromNode = await withFastClock(fixture.connect({ cacheFile }));
    expect([fromNode.get('app'), fromNode.status]).toMatchObject([{ port: 3 }, { source: 'live', index: 30 }]);
    expect(fromNode.status.ageMs).toBeGreaterThanOrEqual(7_000);
    newer.index = 15;
    const fromFile = await withFastClock(fixture.connect({ cacheFile }));
    expect([fromFile.get('app'), fromFile.status]).toMatchObject([{ port: 2 }, { source: 'cache', index: 20 }]);
  });

  it('falls back after waitMs to the cache file, then the defaults, and otherwise fails with all reasons', async () => {
    const cacheFile = await writeCacheFile(2, 20);
    const urls = [await aClosedUrl()];
    const startedAt = fixture.clock.now();
    const cached = await withFastClock(
      fixture.connect({ urls, cacheFile, waitMs: 4_000, defaults: { app: { port: 1 } } }),
    );
    expect(fixture.clock.now() - startedAt).toBe(4_000);
    expect([cached.get('app'), cached.status.source]).toEqual([{ port: 2 }, 'cache']);
    const configs = await withFastClock(fixture.connect({ urls, waitMs: 2_000, defaults: { app: { port: 1 } } }));
    expect([configs.get('app'), configs.status]).toEqual([
      { port: 1 },
      { source: 'defaults', index: 0, ageMs: Infinity },
    ]);
    expect(configs.version('app')).toBeUndefined();
    expect(() => configs.get('app', { maxAgeMs: 15_000 })).toThrow('The values (defaults) were never confirmed');
    await expect(withFastClock(fixture.connect({ urls, keys: ['app', 'mail'], defaults: { app: 1 } }))).rejects.toThrow(
      /no cached values and no defaults for mail: http:\/\/127\.0\.0\.1:\d+: connect ECONNREFUSED/,
    );
    expect(fixture.warnings.map((warning) => warning.replace(/:.*/, ''))).toEqual(
      expect.arrayContaining(['Started with cached values, which may be stale', 'Started with the defaults']),
    );
  });

  it('keeps connecting after a fallback, and notifies listeners once a node responds', async () => {
    const node = await fixture.startNode({ app: { port: 3 } });
    node.mode = 'stopping';
    const config = await withFastClock(fixture.connect({ defaults: { app: { port: 1 } } }));
    const calls: unknown[] = [];
    config.on('app', ({ before, after, index }) => calls.push([before, after, index]));
    node.mode = 'healthy';
    await withFastClock(eventually('it is live', () => config.status.source === 'live'));
    expect([config.get('app'), calls]).toEqual([{ port: 3 }, [[{ port: 1 }, { port: 3 }, 10]]]);
  });

  it('times out if the apiKey function never resolves', async () => {
    const apiKey = (): Promise<string> => new Promise(() => undefined);
    await expect(withFastClock(fixture.connect({ urls: await aClosedUrl(), apiKey }))).rejects.toThrow(
      'no node responded within 60000 ms',
    );
  });

  it('reloads a rejected API key once, and fails immediately if it is unchanged', async () => {
    const node = await fixture.startNode({ app: 1 });
    node.acceptedKey = 'cfg_new';
    await expect(fixture.connect()).rejects.toThrow('returned HTTP 401: scripted invalid-api-key');
    const keys = ['cfg_old', 'cfg_new'];
    const config = await fixture.connect({ apiKey: () => keys.shift() ?? '' });
    expect(config.get('app')).toBe(1);
  });

  it('fails immediately if one node reports that the API key is limited to other configs', async () => {
    const [node, other] = [await fixture.startNode({ app: 1 }), await fixture.startNode({ app: 1 })];
    [node.mode, other.mode] = ['forbidden', 'stopping'];
    await expect(fixture.connect()).rejects.toThrow('returned HTTP 403: scripted config-not-permitted');
  });

  it('replays changes since the last run to new listeners', async () => {
    const cacheFile = await writeCacheFile(2, 20);
    const node = await fixture.startNode({ app: { port: 3 }, same: 1 });
    node.index = 25;
    const config = await fixture.connect({ cacheFile });
    const calls: unknown[] = [];
    config.on('app', ({ before, after, index }) => calls.push([before, after, index]));
    config.on((changes) => calls.push(changes.map(({ key }) => key)));
    config.on('other', () => calls.push('other'));
    await eventually('the listeners are called', () => calls.length > 0);
    expect(calls).toEqual([
      [{ port: 2 }, { port: 3 }, 25],
      ['app', 'same'],
    ]);
  });
});

describe('cache file', () => {
  it('preserves number literals, is readable only by its owner, and leaves no temporary file', async () => {
    const cacheFile = newCachePath();
    const node = await fixture.startNode();
    node.configs.set('big', { version: 3, content: '{"id":9223372036854775807}' });
    const config = await fixture.connect({ cacheFile });
    await config.close();
    expect(statSync(cacheFile).mode & 0o777).toBe(0o600);
    expect(readFileSync(cacheFile, 'utf8')).not.toContain('cfg_test');
    expect(readdirSync(join(folder, 'cache')).filter((name) => name.endsWith('.new'))).toEqual([]);
    node.mode = 'stopping';
    const restarted = await withFastClock(fixture.connect({ cacheFile }));
    expect([restarted.text('big'), restarted.version('big')]).toEqual(['{"id":9223372036854775807}', 3]);
  });

  it('is replaced atomically, and abandoned temporary files are removed', async () => {
    const cacheFile = await writeCacheFile(2, 20);
    const killedWhileWriting = ['0123456789ab', 'ba9876543210'].map((name) => `${cacheFile}.${name}.new`);
    for (const file of killedWhileWriting) writeFileSync(file, '{"format":1');
    utimesSync(killedWhileWriting[0] ?? '', 0, 0);
    const before = readFileSync(cacheFile, 'utf8');
    const reader = openSync(cacheFile, 'r');
    const node = await fixture.startNode({ app: { port: 3 } });
    node.index = 25;
    await (await fixture.connect({ cacheFile })).close();
    expect(readFileSync(reader, 'utf8')).toBe(before);
    closeSync(reader);
    expect(readFileSync(cacheFile, 'utf8')).toContain('{"port":3}');
    // The recent file is kept, because another process may still be writing it.
    expect(killedWhileWriting.map((file) => existsSync(file))).toEqual([false, true]);
  });

  it.each<[string, (text: string) => string, RegExp]>([
    ['a truncated file', (text) => text.slice(0, text.length - 9), /is corrupt or was not written by this library/],
    ['an empty file', () => '', /is corrupt/],
    ['an unrelated document', () => '{"port": 80}\n', /is corrupt/],
    ['a file with a modified value', (text) => text.replace('"port":2', '"port":9'), /is corrupt/],
  ])('ignores %s with a warning', async (_description, corrupt, warning) => {
    const cacheFile = await writeCacheFile(2, 20);
    writeFileSync(cacheFile, corrupt(readFileSync(cacheFile, 'utf8')));
    await fixture.startNode({ app: { port: 1 } });
    const config = await fixture.connect({ cacheFile });
    expect(config.get('app')).toEqual({ port: 1 });
    expect(fixture.warnings).toEqual([expect.stringMatching(warning)]);
    expect(fixture.warnings[0]).toContain(cacheFile);
  });

  it('ignores a file from another project, or one that lacks a config', async () => {
    const foreign = await writeCacheFile(2, 20, 'cfg_other');
    const cacheFile = newCachePath();
    const node = await fixture.startNode({ app: 1 });
    await (await fixture.connect({ cacheFile, keys: ['app'] })).close();
    node.mode = 'stopping';
    const options = { cacheFile, waitMs: 1_000, defaults: { app: 0 } };
    expect((await withFastClock(fixture.connect({ ...options, cacheFile: foreign }))).status.source).toBe('defaults');
    expect((await withFastClock(fixture.connect(options))).status.source).toBe('defaults');
    expect((await withFastClock(fixture.connect({ ...options, keys: ['app'] }))).status.source).toBe('cache');
    expect(
      fixture.warnings
        .filter((warning) => warning.startsWith('Ignoring the cache file'))
        .map((warning) => warning.replace(/.*\.json: /, '')),
    ).toEqual([
      'it was written with another API key, which may belong to a different project or permit other configs',
      'it does not include the whole project',
    ]);
  });

  it('is used with a rotated API key of the same project while no node responds', async () => {
    const [cacheFile, node] = [newCachePath(), await fixture.startNode({ app: 1 })];
    // The old key predates keys that encode their project.
    node.scope = 'aaaaaaaaaaaa';
    const earlierClient = await fixture.connect({ cacheFile, apiKey: 'cfg_old' });
    await eventually('a stream', () => node.streams.size === 1);
    node.change({ app: 2 });
    await eventually('the change arrives', () => earlierClient.get('app') === 2);
    await earlierClient.close();
    node.mode = 'stopping';
    const startWith = async (apiKey: string): Promise<string> =>
      (await withFastClock(fixture.connect({ cacheFile, apiKey, waitMs: 1_000, defaults: { app: 0 } }))).status.source;
    expect(await startWith('cfg_old')).toBe('cache');
    expect(await startWith('cfg_aaaaaaaaaaaa_new')).toBe('cache');
    expect(await startWith('cfg_bbbbbbbbbbbb_new')).toBe('defaults');
    expect(await startWith('cfg_other')).toBe('defaults');
  });

  it('accepts the format of older releases', async () => {
    const cacheFile = await writeCacheFile(2, 20);
    const [head = '', body] = readFileSync(cacheFile, 'utf8').split('\n');
    const { project, ...older } = JSON.parse(head) as { project: string };
    expect(project).toEqual(expect.any(String));
    writeFileSync(cacheFile, `${JSON.stringify(older)}\n${body}`);
    const config = await withFastClock(fixture.connect({ urls: await aClosedUrl(), cacheFile }));
    expect([config.get('app'), config.status.source]).toEqual([{ port: 2 }, 'cache']);
  });

  it("never stores one project's values under another project's key", async () => {
    const [cacheFile, node] = [newCachePath(), await fixture.startNode({ app: 'staging' })];
    const [old, next] = ['cfg_aaaaaaaaaaaa_old', 'cfg_bbbbbbbbbbbb_new'];
    let isReplaced = false;
    const apiKey = (): string => {
      // Stop the node, so that it never reports the other project's values.
      if (isReplaced) node.mode = 'stopping';
      return isReplaced ? next : old;
    };
    const config = await fixture.connect({ cacheFile, apiKey });
    await eventually('a stream', () => node.streams.size === 1);
    isReplaced = true;
    node.acceptedKey = next;
    node.endStreams();
    await withFastClock(eventually('the new key was read', () => node.mode === 'stopping'));
    await config.close();
    const restarted = await withFastClock(fixture.connect({ cacheFile, apiKey: next, defaults: { app: 'default' } }));
    expect(restarted.get('app')).toBe('default');
  });

  it('is rewritten once a node accepts a new API key, even if no config changes', async () => {
    const cacheFile = newCachePath();
    const node = await fixture.startNode({ app: 1 });
    let apiKey = 'cfg_old';
    await fixture.connect({ cacheFile, apiKey: () => apiKey });
    const hasKeyHash = (key: string): boolean =>
      existsSync(cacheFile) && readFileSync(cacheFile, 'utf8').includes(createHash('sha256').update(key).digest('hex'));
    await withFastClock(eventually("the file has the old key's hash", () => hasKeyHash('cfg_old')));
    apiKey = node.acceptedKey = 'cfg_new';
    node.endStreams();
    await withFastClock(eventually("the file has the new key's hash", () => hasKeyHash('cfg_new')));
  });

  it('is written once a disk fault ends, even if no config changes', async () => {
    await fixture.startNode({ app: 1 });
    const obstacle = join(folder, 'obstacle');
    writeFileSync(obstacle, '');
    const cacheFile = join(obstacle, 'cache.json');
    await fixture.connect({ cacheFile });
    await withFastClock(
      eventually('a write fails', () => fixture.warnings.some((text) => text.startsWith('Cannot write'))),
    );
    rmSync(obstacle);
    await withFastClock(eventually('the write is retried', () => existsSync(cacheFile)));
    expect(readFileSync(cacheFile, 'utf8')).toContain('"content":1');
  });

  it('only causes a warning if it cannot be written', async () => {
    await fixture.startNode({ app: 1 });
    const cacheFile = join(newCachePath(), 'below-a-file.json');
    mkdirSync(dirname(dirname(cacheFile)), { recursive: true });
    writeFileSync(dirname(cacheFile), '');
    const config = await fixture.connect({ cacheFile });
    await config.close();
    expect(fixture.warnings).toEqual([
      expect.stringMatching(/^Ignoring the cache file .*ENOTDIR/),
      expect.stringMatching(/^Cannot write the cache file .*below-a-file\.json: /),
    ]);
    expect(fixture.clock.hasTimer(10_000)).toBe(false);
  });
});
