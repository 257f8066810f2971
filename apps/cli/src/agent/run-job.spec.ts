import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ScriptedNode } from '../../../../libs/client/test/scripted-node';
import { runJob } from './run-job';
import type { Flags } from './settings/merge-options';
import { parseSettings } from './settings/parse-settings';

let folder: string;
let node: ScriptedNode;
let stderr: jest.SpyInstance;
const pathOf = (name: string): string => join(folder, name);
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'agent-job-'));
  node = await ScriptedNode.start({ env: { RATE: 7 } });
  stderr = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  writeFileSync(pathOf('key'), 'cfg_any\n');
});
afterEach(async () => {
  stderr.mockRestore();
  await node.close();
  rmSync(folder, { recursive: true });
});

/** Runs a job that records its variable, and returns its exit code. */
async function run(flags: Flags = {}): Promise<number> {
  const defaults = { url: node.url, apiKeyFile: pathOf('key'), app: 'shop', keys: 'env', once: true };
  const command = ['sh', '-c', 'echo "$RATE" >> "$0"; exit 3', pathOf('runs')];
  const { code } = await runJob(parseSettings({ ...defaults, ...flags }, {}, command));
  return code;
}
const readRuns = (): string => readFileSync(pathOf('runs'), 'utf8');

it("runs the command once and silently with a service's config file, and only reads from the node", async () => {
  const options = ['restart: true', 'countRequests: true', 'health: http://127.0.0.1:1', 'signal: HUP:shop'];
  writeFileSync(pathOf('agent.yaml'), options.join('\n'));
  expect(await run({ config: pathOf('agent.yaml') })).toBe(3);
  expect(readRuns()).toBe('7\n');
  expect(stderr).not.toHaveBeenCalled();
  expect(node.requests.map(({ path }) => path)).toEqual(['/v1/read?keys=env']);
});

it('starts from the cache or the fallback during an outage, and does not run without them', async () => {
  await run({ cacheDir: pathOf('cache') });
  node.mode = 'stopping';
  writeFileSync(pathOf('fallback.json'), '{"index":1,"items":[{"key":"env","version":1,"content":{"RATE":8}}]}');
  await run({ cacheDir: pathOf('cache'), wait: '3s' });
  await run({ fallback: pathOf('fallback.json'), wait: '3s' });
  await expect(run({ wait: '100ms' })).rejects.toThrow('The job did not run: no node returned the configs');
  expect(readRuns()).toBe('7\n7\n8\n');
});

it.each([
  [{ keys: 'env,evn' }, 'config not found: evn'],
  [{ keys: 'env,tools' }, 'tools#/LD_PRELOAD'],
  [{ keys: undefined }, 'Add --keys env,tools'],
  [{ write: ['env=env.json'] }, '--write cannot be used for a job'],
])('does not run the command with %j', async (flags, message) => {
  node.change({ tools: { LD_PRELOAD: 'x.so' } });
  await expect(run(flags)).rejects.toThrow(message);
  expect(existsSync(pathOf('runs'))).toBe(false);
});

it('runs without a config of --optional-keys', async () => {
  expect(await run({ optionalKeys: 'extra' })).toBe(3);
});
