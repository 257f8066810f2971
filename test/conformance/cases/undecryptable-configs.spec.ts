import { existsSync } from 'node:fs';
import type { Options } from '../protocol';
import { advanceUntil, advanceUntilSettled, pathOf, sdk, startNode } from '../scenario';

it('keep their last values and are reported, while the other configs stay up to date', async () => {
  const node = await startNode({ database: 'old', flags: 1 });
  await sdk.connect();
  await sdk.listen('database');
  await sdk.listen('flags');
  node.undecryptable.add('database');
  node.endStreams();
  await advanceUntil(async () => (await sdk.warnings()).some((warning) => warning.includes('database')));
  node.change({ database: 'new', flags: 2 });
  await advanceUntil(async () => (await sdk.get('flags')) === 2);
  expect(await sdk.get('database')).toBe('old');
  // The index does not advance, so the change does not count as applied.
  expect(await sdk.status()).toMatchObject({ unavailable: ['database'], index: 10 });

  node.undecryptable.clear();
  await advanceUntil(async () => (await sdk.status()).index === 11);
  expect(await sdk.calls(2)).toMatchObject([{ after: 2 }, { after: 'new' }]);
  expect(await sdk.status()).toMatchObject({ source: 'live', unavailable: [] });
});

it('cause only a failover if another node can decrypt them', async () => {
  const [broken, healthy] = [await startNode({ database: 'old' }), await startNode({ database: 'old' })];
  await sdk.connect();
  broken.undecryptable.add('database');
  broken.endStreams();
  await advanceUntil(() => healthy.streams.size === 1, 100);
  expect(await sdk.status()).toMatchObject({ unavailable: [] });
  expect(await sdk.warnings()).toEqual([]);
});

describe('at the start', () => {
  async function start(options: Options): Promise<void> {
    const node = await startNode({ database: 'old', flags: 1 });
    node.undecryptable.add('database');
    const connecting = sdk.connect(options);
    // Later attempts show that the SDK has handled the responses to the first one.
    await advanceUntil(() => node.requests.length > 4);
    await advanceUntilSettled(connecting, 600_000);
  }

  it('are neither reported nor cached as missing, and the other requested configs are served', async () => {
    await start({ keys: ['database', 'flags'], cacheFile: pathOf('cache') });
    expect(await sdk.get('flags')).toBe(1);
    await expect(sdk.get('database')).rejects.toMatchObject({ code: 'unavailable' });
    expect(await sdk.warnings()).toContainEqual(expect.stringContaining('database'));
    await sdk.close();
    expect(existsSync(pathOf('cache'))).toBe(false);
  });

  it('fail a client of the whole project, because its list of configs would be incomplete', async () => {
    await expect(start({})).rejects.toMatchObject({ code: 'no-values' });
  });
});
