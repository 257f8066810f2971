import { mkdtempSync, promises as files, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually } from '../../../test/support/common/eventually';
import { ClientFixture } from './client-fixture';
import type { ScriptedNode } from './scripted-node';

const folder = mkdtempSync(join(tmpdir(), 'config-client-'));
const fallback = join(folder, 'fallback.json');
writeFileSync(fallback, '{"index":1,"items":[{"key":"app","version":1,"content":"saved"}]}');

let fixture: ClientFixture;
let node: ScriptedNode;
beforeEach(async () => {
  fixture = new ClientFixture();
  node = await fixture.startNode({ app: 'served' });
});
afterEach(async () => {
  jest.restoreAllMocks();
  await fixture.close();
});
afterAll(() => rmSync(folder, { recursive: true }));

describe('if waitMs passes before the files have been read', () => {
  async function readWithoutWaiting(cacheFile?: string): Promise<unknown> {
    node.mode = 'stopping';
    const connecting = fixture.connect({ fallback, waitMs: 1, ...(cacheFile && { cacheFile }) });
    fixture.clock.advance(1);
    return (await connecting).get('app');
  }

  it('starts from the fallback file', async () => {
    expect(await readWithoutWaiting()).toBe('saved');
  });

  it('still prefers the cache file', async () => {
    const cacheFile = join(folder, 'cache.json');
    await (await fixture.connect({ cacheFile })).close();
    expect(await readWithoutWaiting(cacheFile)).toBe('served');
  });
});

it('starts from a node although the fallback file is on a hung mount, and reports the file', async () => {
  jest.spyOn(files, 'stat').mockReturnValue(new Promise(() => undefined));
  const connecting = fixture.connect({ fallback });
  await eventually('only the file is awaited', () => fixture.clock.hasTimer(2_000));
  fixture.clock.advance(2_000);
  expect((await connecting).get('app')).toBe('served');
  expect(fixture.warnings).toEqual([expect.stringContaining('reading it takes too long')]);
  await eventually('a stream', () => node.streams.size > 0);
  expect(node.requestsTo('/v1/watch').at(-1)?.headers['x-config-fallback']).toBe('unreadable');
});
