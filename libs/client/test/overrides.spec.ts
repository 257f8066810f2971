import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseOptions } from '../src/options/options';
import { Overrides } from '../src/options/overrides';
import { ClientFixture } from './client-fixture';

const folder = mkdtempSync(join(tmpdir(), 'config-overrides-'));
const file = join(folder, 'local.json');
let fixture: ClientFixture;
beforeEach(() => void (fixture = new ClientFixture()));
afterEach(() => fixture.close());
afterAll(() => rmSync(folder, { recursive: true }));

function load(content: string): Overrides {
  writeFileSync(file, content);
  return new Overrides(file, (message) => void fixture.warnings.push(message));
}

it.each([
  ['{"a":{"b":1,"c":2},"d":[1]}', '{"a": {"b": null, "e": 3}, "d": [null, " "]}', '{"a":{"c":2,"e":3},"d":[null," "]}'],
  ['{"a":9007199254740993}', '{"1": 9007199254740995}', '{"a":9007199254740993,"1":9007199254740995}'],
  ['{"a":"b"}', '{"a": {"__proto__": 1, "c": null}}', '{"a":{"__proto__":1}}'],
  ['"text"', '"http://host/*,]*/"', '"http://host/*,]*/"'],
])('patches %s with %s', (text, patch, expected) => {
  expect(load(`{"app": ${patch}}`).apply('app', text)).toBe(expected);
});

it.each([
  ['{"app":\n{"password": hunter2}\n}', 'invalid JSON at or before line 2'],
  ['{"app": 1, "app": 2}', '"app" appears twice in one object'],
  ['{"app": null}', 'app is null, but an override cannot remove a whole config'],
  ['', 'the file is empty. Write {} for no overrides'],
  ['[]', 'expected an object such as {"checkout": {"port": 3000}}'],
])('rejects %j', (content, reason) => {
  expect(() => load(content)).toThrow(`Cannot read the overrides in ${file}: ${reason}.`);
});

it('marks new fields, and objects that replace a list, in the startup warning', () => {
  const patch = { servers: { 0: { port: 1 } }, tags: [], db: { host: 'a', prot: 1, tsl: null } };
  load(JSON.stringify({ app: patch })).check(() => '{"servers":[{}],"tags":[1],"db":{"host":null,"port":2}}');
  expect(fixture.warnings).toEqual([
    `Using local overrides from ${file}: app#/servers (replaces a list), app#/tags, app#/db/host, ` +
      'app#/db/prot (new), app#/db/tsl (not found).',
  ]);
});

it('takes the file from CG_OVERRIDES unless the option is null, and then stays out of rollouts', () => {
  load('{}');
  const options = { urls: 'http://127.0.0.1:8080', apiKey: 'cfg_test', app: 'test', rollouts: true };
  process.env.CG_OVERRIDES = file;
  try {
    expect([parseOptions(options).rollouts, parseOptions({ ...options, overrides: null }).rollouts]).toEqual([
      false,
      true,
    ]);
  } finally {
    delete process.env.CG_OVERRIDES;
  }
});

it('affects reads and listeners, but not versions, confirmations or the cache file', async () => {
  load('{"app": {"host": "laptop"}, "typo": 1}');
  const node = await fixture.startNode({ app: { host: 'shared', port: 1 } });
  const cacheFile = join(folder, 'cache.json');
  const config = await fixture.connect({ overrides: file, cacheFile });
  expect(fixture.warnings).toEqual([
    `${file} overrides typo, but no such config is loaded.`,
    `Using local overrides from ${file}: app#/host.`,
  ]);
  expect(config.get('app')).toBe(config.get('app'));
  const change = new Promise((resolve) => config.on('app', resolve));
  node.change({ app: { host: 'shared', port: 2 } });
  expect(await change).toMatchObject({ before: { host: 'laptop', port: 1 }, after: { host: 'laptop', port: 2 } });
  expect([config.get('app'), config.version('app')]).toEqual([{ host: 'laptop', port: 2 }, 2]);
  expect(await config.confirm('app')).toEqual({ host: 'shared', port: 2 });
  await config.close();
  expect(readFileSync(cacheFile, 'utf8').match(/shared|laptop/g)).toEqual(['shared']);
});
