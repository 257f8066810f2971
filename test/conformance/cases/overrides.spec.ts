import { readFileSync } from 'node:fs';
import { caughtUp, pathOf, sdk, startNode, until, writeFile } from '../scenario';

const connectWith = (content: string | Buffer): Promise<void> =>
  sdk.connect({ overrides: writeFile('local.json', content) });

it.each([
  [
    { a: { b: 1, c: 2 }, d: [1] },
    { a: { b: null, e: 3 }, d: [null, ' '] },
    { a: { c: 2, e: 3 }, d: [null, ' '] },
  ],
  [{ a: 'b' }, { a: { b: 1, c: null } }, { a: { b: 1 } }],
  ['text', 'http://host/*,]*/', 'http://host/*,]*/'],
])('patch %j with %j', async (value, patch, expected) => {
  await startNode({ app: value });
  await connectWith(JSON.stringify({ app: patch }));
  expect(await sdk.get('app')).toEqual(expected);
});

it('keep large integers exact', async () => {
  const node = await startNode();
  node.configs.set('app', { version: 1, content: '{"a":9007199254740993}' });
  await connectWith('{"app": {"b": 9007199254740995}}');
  expect((await sdk.text('app')).match(/\d+/g)?.sort()).toEqual(['9007199254740993', '9007199254740995']);
});

it('may have a byte-order mark, comments and trailing commas', async () => {
  await startNode({ app: 1 });
  await connectWith('\ufeff{\r\n// "app": 1,\r\n"app": "ü", /* mine */\r\n}');
  expect(await sdk.get('app')).toBe('ü');
});

it.each([
  ['UTF-16', Buffer.from('\ufeff{"app": "a"}', 'utf16le')],
  ['ISO-8859-1', Buffer.from('{"app": "ü"}', 'latin1')],
])('fail the start if they are in %s', async (_encoding, bytes) => {
  await startNode({ app: 1 });
  await expect(connectWith(bytes)).rejects.toMatchObject({
    code: 'invalid-option',
    message: expect.stringMatching(/local\.json.*utf-8/i),
  });
});

it.each(['{"app": hunter2}', '{"app": 1, "app": 2}', '{"app": null}', '{"app": {"port": 1}}', '', '[]'])(
  'fail the start with %j for a text, and the error names the file but no value',
  async (content) => {
    await startNode({ app: 'text' });
    const connecting = connectWith(content);
    await expect(connecting).rejects.toMatchObject({
      code: 'invalid-option',
      message: expect.stringContaining('local.json'),
    });
    await expect(connecting).rejects.not.toThrow('hunter2');
  },
);

it('give way with a warning if the config is no longer an object', async () => {
  const node = await startNode({ app: { port: 2 } });
  await connectWith('{"app": {"port": 1}}');
  const earlierWarnings = await sdk.warnings();
  node.change({ app: 'text' });
  await caughtUp(node);
  expect([await sdk.get('app'), await sdk.get('app')]).toEqual(['text', 'text']);
  expect(await sdk.warnings()).toHaveLength(earlierWarnings.length + 1);
});

it('come from CG_OVERRIDES, affect listeners but not the cache file, and opt out of rollouts', async () => {
  const node = await startNode({ app: { host: 'shared', port: 1 } });
  const file = writeFile('local.json', '{"app": {"host": "laptop"}, "typo": 1}');
  await sdk.connect({ cacheFile: pathOf('cache') }, { CG_OVERRIDES: file });
  const warnings = (await sdk.warnings()).join();
  expect(warnings).toContain('typo');
  expect(warnings).not.toContain('laptop');
  const watch = await until(() => node.requestsTo('/v1/watch')[0]);
  expect(watch.headers).not.toHaveProperty('x-config-rollouts');
  await sdk.listen('app');
  node.change({ app: { host: 'shared', port: 2 } });
  expect(await sdk.calls(1)).toEqual([
    { key: 'app', before: { host: 'laptop', port: 1 }, after: { host: 'laptop', port: 2 } },
  ]);
  await sdk.close();
  expect(readFileSync(pathOf('cache'), 'utf8').match(/shared|laptop/g)).toEqual(['shared']);
});
