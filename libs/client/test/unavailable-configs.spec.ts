import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually } from '../../../test/support/common/eventually';
import type { ConnectOptions, LiveConfigs } from '../src';
import { ClientFixture } from './client-fixture';
import type { ScriptedNode } from './scripted-node';

let fixture: ClientFixture;
beforeEach(() => void (fixture = new ClientFixture()));
afterEach(() => fixture.close());

/** Advances the clock only while no request is in flight, so that none times out on a busy machine. */
const advanceUntil = (description: string, isDone: () => boolean): Promise<true> =>
  eventually(description, () => {
    if (!isDone() && fixture.sentRequests.open === 0) fixture.clock.advance(500);
    return isDone();
  });

function loseSecretsKey(node: ScriptedNode): void {
  node.undecryptable.add('db');
  node.endStreams();
}

async function connectToNode(): Promise<{ node: ScriptedNode; config: LiveConfigs }> {
  const node = await fixture.startNode({ db: 'old', flags: 1 });
  const config = await fixture.connect();
  await eventually('a stream', () => node.streams.size === 1);
  return { node, config };
}

describe('a config that no node can decrypt', () => {
  it('keeps its last value and is reported, while the other configs stay up to date', async () => {
    const { node, config } = await connectToNode();
    const changed: string[] = [];
    config.on((changes) => changed.push(...changes.map(({ key }) => key)));
    loseSecretsKey(node);
    await advanceUntil('a warning', () => fixture.warnings.length > 0);
    node.change({ db: 'new', flags: 2 });
    await advanceUntil('the other config changes', () => config.get('flags') === 2);
    expect([config.get('db'), changed]).toEqual(['old', ['flags']]);
    // The index does not advance, so the change does not count as applied.
    expect(config.status).toMatchObject({ unavailable: ['db'], index: 10 });
    expect(fixture.warnings).toEqual([expect.stringMatching(/cannot serve db.*scripted secrets-key-missing/)]);

    node.undecryptable.clear();
    await advanceUntil('the config is served again', () => config.get('db') === 'new');
    expect(config.status).toEqual({ source: 'live', index: 11, ageMs: expect.any(Number) });
    expect(changed).toEqual(['flags', 'db']);
  });

  it('makes all configs unavailable on a node of an older release', async () => {
    const { node, config } = await connectToNode();
    node.servesPartially = false;
    loseSecretsKey(node);
    await advanceUntil('a warning', () => fixture.warnings.length > 0);
    expect([config.status.unavailable, config.get('db')]).toEqual([['db', 'flags'], 'old']);
  });
});

it('fails over without a warning if only one node cannot decrypt', async () => {
  const [broken, healthy] = [await fixture.startNode({ db: 'old' }), await fixture.startNode({ db: 'old' })];
  const config = await fixture.connect();
  await eventually('a stream', () => broken.streams.size === 1);
  broken.undecryptable.add('db');
  broken.endStreams();
  await advanceUntil('a stream to the other node', () => healthy.streams.size === 1);
  expect([fixture.warnings, config.status.unavailable]).toEqual([[], undefined]);
});

describe('startup while a config cannot be decrypted', () => {
  async function start(options: Partial<ConnectOptions>): Promise<LiveConfigs> {
    loseSecretsKey(await fixture.startNode({ db: 'old', flags: 1 }));
    let isSettled = false;
    const starting = fixture.connect({ waitMs: 5_000, ...options }).finally(() => (isSettled = true));
    const [config] = await Promise.all([starting, advanceUntil('the start ends', () => isSettled)]);
    return config;
  }

  it('serves the other requested configs, and does not report or cache that one as missing', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'client-'));
    const cacheFile = join(folder, 'cache.json');
    const config = await start({ keys: ['db', 'flags'], cacheFile });
    expect(config.get('flags')).toBe(1);
    expect(() => config.get('db')).toThrow(expect.objectContaining({ code: 'unavailable' }));
    expect(fixture.warnings).toEqual([expect.stringContaining('cannot serve db')]);
    await config.close();
    expect(existsSync(cacheFile)).toBe(false);
    rmSync(folder, { recursive: true });
  });

  it('fails when watching the whole project, because the list of configs would be incomplete', async () => {
    await expect(start({})).rejects.toMatchObject({ code: 'no-values' });
  });
});
