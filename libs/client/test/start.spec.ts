import {
  closeSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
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
async function writeCacheFile(port: number, index: number): Promise<string> {
  const earlierFixture = new ClientFixture();
  const cacheFile = newCachePath();
  const node = await earlierFixture.startNode({ app: { port } });
  node.index = index;
  await earlierFixture.connect({ cacheFile });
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

  it('replays nothing if the cache file cannot be replaced, because every start would repeat it', async () => {
    // The name of the temporary file is too long for the file system.
    const cacheFile = join(dirname(newCachePath()), 'x'.repeat(250));
    mkdirSync(dirname(cacheFile), { recursive: true });
    writeFileSync(cacheFile, readFileSync(await writeCacheFile(2, 20)));
    const node = await fixture.startNode({ app: { port: 3 } });
    node.index = 25;
    const config = await fixture.connect({ cacheFile });
    const listener = jest.fn();
    config.on('app', listener);
    await config.confirm('app');
    expect(fixture.warnings).toEqual([expect.stringMatching(/^Cannot write the cache file/)]);
    expect(listener).not.toHaveBeenCalled();
  });
});

describe('cache file', () => {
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
