import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import type { ScriptedNode } from '../../../libs/client/test/scripted-node';
import {
  advanceUntil,
  advanceUntilSettled,
  caughtUp,
  connectDuringOutage,
  pathOf,
  reconnect,
  reportsTo,
  sdk,
  startNode,
  until,
  writeFile,
} from '../scenario';

/** Its index is ahead of the node's, as after a restore, and must not be taken for the client's. */
const response =
  '{"index":9000,"items":[{"key":"app","version":1,"content":{"id":9223372036854775809,"name":"é \\" x"}},' +
  '{"key":"db","version":1,"content":"hunter2"}]}';

let node: ScriptedNode;
let fallback: string;
beforeEach(async () => {
  node = await startNode({ app: 1, db: 'served' });
  fallback = writeFile('fallback.json', response);
});

async function reportedProblem(): Promise<unknown> {
  await until(() => node.streams.size > 0);
  return node.requestsTo('/v1/watch').at(-1)?.headers['x-config-fallback'];
}

async function endOutage(): Promise<void> {
  node.mode = 'healthy';
  await advanceUntil(() => node.streams.size > 0);
  await caughtUp(node);
}

describe('during an outage, a fallback file', () => {
  it("supplies values of unknown age with one warning, until a node's replace them", async () => {
    await connectDuringOutage(node, { fallback, defaults: { db: 'default' } });
    expect(await sdk.text('app')).toContain('9223372036854775809');
    expect(await sdk.status()).toEqual({ source: 'cache', index: 0, ageMs: null, unavailable: [] });
    await sdk.listen('db');
    await advanceUntil(() => node.requestsTo('/v1/watch').length > 2);
    expect(await sdk.warnings()).toEqual([expect.stringContaining('fallback.json')]);
    expect(reportsTo(node, 'applied').filter(({ index }) => index !== 0)).toEqual([]);
    await endOutage();
    expect(node.requestsTo('/v1/watch').at(-1)?.headers['last-event-id']).toBe('0');
    expect(await sdk.calls(1)).toEqual([{ key: 'db', before: 'hunter2', after: 'served' }]);
    expect(await sdk.status()).toMatchObject({ source: 'live', ageMs: expect.any(Number) });
  });

  it('is named by CG_FALLBACK, is limited to keys, and may lack a config that has a default', async () => {
    node.mode = 'stopping';
    const options = { waitMs: 4_000, keys: ['db', 'new'], defaults: { new: 0 } };
    const connecting = sdk.connect(options, { CG_FALLBACK: fallback });
    await until(() => node.requests.length > 0);
    await advanceUntilSettled(connecting, 1_000);
    expect([await sdk.get('db'), await sdk.get('new')]).toEqual(['hunter2', 0]);
    await expect(sdk.get('app')).rejects.toMatchObject({ code: 'no-config' });
  });

  it('is never cached, and yields to a cache', async () => {
    const cacheFile = pathOf('cache.json');
    await connectDuringOutage(node, { fallback, cacheFile });
    await sdk.close();
    expect(existsSync(cacheFile)).toBe(false);
    node.mode = 'healthy';
    await sdk.connect({ fallback, cacheFile });
    await sdk.close();
    await connectDuringOutage(node, { fallback, cacheFile });
    expect(await sdk.get('db')).toBe('served');
    await sdk.close();
    expect(readFileSync(cacheFile, 'utf8')).not.toContain('hunter2');
  });

  it('keeps its value of a config that the returning node cannot decrypt', async () => {
    const cacheFile = pathOf('cache.json');
    await connectDuringOutage(node, { fallback, cacheFile });
    node.undecryptable.add('db');
    await advanceUntil(async () => (await sdk.status()).unavailable.length > 0);
    expect([await sdk.get('app'), await sdk.get('db')]).toEqual([1, 'hunter2']);
    expect(await sdk.status()).toMatchObject({ index: 0, ageMs: null });
    await sdk.close();
    expect(existsSync(cacheFile)).toBe(false);
  });

  it('is not used if it lacks one of keys', async () => {
    const connecting = connectDuringOutage(node, { fallback, keys: ['app', 'mail'] });
    await expect(connecting).rejects.toMatchObject({ code: 'no-values' });
  });

  const indented = response.replaceAll('":', '": ').replaceAll(',"', ',\r\n\t"');
  it.each([
    ['UTF-8', Buffer.from(`\ufeff${indented}\r\n`)],
    ['UTF-16LE', Buffer.from(`\ufeff${indented}\r\n`, 'utf16le')],
    ['UTF-16BE', Buffer.from(`\ufeff${indented}\r\n`, 'utf16le').swap16()],
  ])('may be indented, in %s with a byte-order mark, and still equals the same value of a node', async (_, bytes) => {
    node.configs.set('app', { version: 1, content: '{"id":9223372036854775809,"name":"é \\" x"}' });
    await connectDuringOutage(node, { fallback: writeFile('fallback.json', bytes) });
    expect(await sdk.get('app')).toMatchObject({ name: 'é " x' });
    await sdk.listen('app');
    await sdk.listen('db');
    await endOutage();
    node.change({ db: 'changed' });
    expect((await sdk.calls(2)).map(({ key }) => key)).toEqual(['db', 'db']);
  });
});

it('does not start from a fallback file if the nodes reject the API key', async () => {
  node.acceptedKey = 'cfg_other';
  await expect(sdk.connect({ fallback })).rejects.toMatchObject({ code: 'no-values' });
  node.acceptedKey = null;
  node.mode = 'forbidden';
  await expect(sdk.connect({ fallback, keys: ['app'] })).rejects.toMatchObject({ code: 'invalid-option' });
});

describe('while a node responds, a fallback file', () => {
  it('is neither used nor reported if it is complete', async () => {
    await sdk.connect({ fallback }, { CG_FALLBACK: pathOf('missing.json') });
    expect([await sdk.get('db'), await sdk.warnings(), await reportedProblem()]).toEqual(['served', [], undefined]);
  });

  const fileWith = (content: string | Buffer) => (): string => writeFile('fallback.json', content);
  function createPipe(): string {
    execFileSync('mkfifo', [pathOf('pipe')]);
    return pathOf('pipe');
  }

  it.each([
    ['does not exist', 'missing', () => pathOf('missing.json')],
    ['is given as content instead of a path', 'missing', () => response],
    ['is a directory', 'unreadable', () => pathOf('')],
    ['is a pipe', 'unreadable', createPipe],
    ['is empty', 'invalid', fileWith('')],
    ['is truncated', 'invalid', fileWith(response.slice(0, -3))],
    ['was appended to', 'invalid', fileWith(response + response)],
    ['is an error response', 'invalid', fileWith('{"status":401,"detail":"hunter2"}')],
    ['is the response for one config', 'invalid', fileWith('{"key":"db","version":1,"content":"hunter2"}')],
    ['has an item without content', 'invalid', fileWith('{"index":1,"items":[{"key":"hunter2","version":1}]}')],
    ['is not UTF-8', 'invalid', fileWith(Buffer.from(response, 'latin1'))],
    ['has no configs', 'incomplete', fileWith('{"index":1,"items":[]}')],
    ['is a partial response', 'incomplete', fileWith(response.replace('{', '{"unavailable":["hunter2"],'))],
    ['lacks a config that the node serves', 'incomplete', fileWith(response.replace('"app"', '"other"'))],
  ])('that %s is logged without its content, and reported as %s', async (_, problem, createFile) => {
    await sdk.connect({ fallback: createFile() });
    expect([await sdk.get('db'), await reportedProblem()]).toEqual(['served', problem]);
    expect(await sdk.warnings()).toEqual([expect.not.stringContaining('hunter2')]);
  });

  it('that lacks one of keys is reported to every new stream, and the log names the config', async () => {
    await sdk.connect({ fallback, keys: ['app', 'db', 'mail'] });
    await reconnect(node);
    expect([await reportedProblem(), await sdk.warnings()]).toEqual(['incomplete', [expect.stringContaining('mail')]]);
  });
});

it('starts from the cache although the fallback file is damaged, and reports that once a node responds', async () => {
  const cacheFile = pathOf('cache.json');
  await sdk.connect({ cacheFile });
  await sdk.close();
  await connectDuringOutage(node, { cacheFile, fallback: writeFile('fallback.json', '{') });
  expect(await sdk.get('db')).toBe('served');
  await endOutage();
  expect(await reportedProblem()).toBe('invalid');
});
