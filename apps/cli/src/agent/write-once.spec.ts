import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ScriptedNode } from '../../../../libs/client/test/scripted-node';
import { eventually } from '../../../../test/support/common/eventually';
import type { Flags } from './settings/merge-options';
import { parseSettings } from './settings/parse-settings';
import { writeOnce } from './write-once';

let folder: string;
let node: ScriptedNode;
let stderr: jest.SpyInstance;
const pathOf = (name: string): string => join(folder, name);
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'agent-once-'));
  node = await ScriptedNode.start({ a: 1, b: 2 });
  stderr = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  writeFileSync(pathOf('key'), 'cfg_any\n');
});
afterEach(async () => {
  stderr.mockRestore();
  await node.close();
  rmSync(folder, { recursive: true });
});

function run(flags: Flags = {}): Promise<number> {
  const defaults = { url: node.url, apiKeyFile: pathOf('key'), app: 'shop', write: [`a=${pathOf('a.json')}`] };
  return writeOnce(parseSettings({ ...defaults, once: true, ...flags }, {}, undefined));
}

it('exits with 2 for a misspelled key, even if its file exists', async () => {
  writeFileSync(pathOf('b.json'), 'stock');
  expect([
    await run({ write: [`bb=${pathOf('b.json')}`] }),
    await run({ writeDir: pathOf('listed'), write: ['a=a.json', 'bb=b.json'] }),
    await run({ writeDir: pathOf('all'), keys: 'a,bb' }),
  ]).toEqual([2, 2, 2]);
});

it('reads key and settings files in UTF-16, as Windows PowerShell writes them', async () => {
  writeFileSync(pathOf('key'), '\ufeffcfg_any\r\n', 'utf16le');
  writeFileSync(pathOf('agent.yaml'), '\ufefflog: text\r\n', 'utf16le');
  expect(await run({ config: pathOf('agent.yaml') })).toBe(0);
});

it('waits for an empty API key file until --wait is over', async () => {
  writeFileSync(pathOf('key'), '');
  await expect(run({ wait: '1ms' })).rejects.toThrow('is still empty');
  stderr.mockClear();
  const exitCode = run();
  await eventually('it waits', () => stderr.mock.calls.join().includes('is empty'));
  writeFileSync(pathOf('key'), 'cfg_any\n');
  expect(await exitCode).toBe(0);
});

it.each([
  ['log: text', '?keys=a'],
  ['consul: 127.0.0.1:8500\nconsulKeys: [{path: x, config: b}]', '?keys=a,b'],
  ['consul: 127.0.0.1:8500', ''],
  ['listen: 127.0.0.1:8016', ''],
  ['restart: true', ''],
])('requests only the configs that it can deliver with %j', async (options, query) => {
  writeFileSync(pathOf('agent.yaml'), options);
  await run({ config: pathOf('agent.yaml') });
  expect(node.requestsTo('/v1/read')[0]?.path).toBe(`/v1/read${query}`);
});

it.each([{}, { keys: 'b' }])(
  'starts with %j from the cache of an agent that watched the whole project',
  async (keys) => {
    await run({ cacheDir: folder, writeDir: pathOf('all') });
    node.mode = 'stopping';
    expect(await run({ cacheDir: folder, wait: '3s', ...keys, write: [`b=${pathOf('b.json')}`] })).toBe(0);
    expect(readFileSync(pathOf('b.json'), 'utf8')).toBe('2\n');
  },
);

it('keeps an existing file in an outage, although the cache lacks its config', async () => {
  await run({ cacheDir: folder, writeDir: pathOf('all') });
  node.mode = 'stopping';
  const flags = { cacheDir: folder, wait: '3s', write: [`c=${pathOf('c.json')}`] };
  expect(await run(flags)).toBe(2);
  writeFileSync(pathOf('c.json'), '3');
  expect(await run(flags)).toBe(0);
});

it('fails with a revoked API key, although files and cached values exist', async () => {
  await run({ cacheDir: folder });
  node.acceptedKey = 'cfg_other';
  for (const flags of [{ cacheDir: folder }, {}]) await expect(run(flags)).rejects.toThrow('HTTP 401');
});

it('does not require the configs of --optional-keys', async () => {
  const write = [`a=${pathOf('a.json')}`, `c=${pathOf('c.json')}`];
  expect(await run({ write, keys: 'a', optionalKeys: 'c' })).toBe(0);
});

it('fails if the API key forbids a config, although files and cached values exist', async () => {
  await run({ cacheDir: folder });
  node.mode = 'forbidden';
  for (const flags of [{ cacheDir: folder }, {}]) await expect(run(flags)).rejects.toThrow('HTTP 403');
});
