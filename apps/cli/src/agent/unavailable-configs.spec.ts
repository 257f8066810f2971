import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ScriptedNode } from '../../../../libs/client/test/scripted-node';
import { eventually } from '../../../../test/support/common/eventually';
import { FakeAgentValues } from '../../../../test/support/cli/fake-agent-values';
import { AgentLog } from './agent-log';
import { WatchedProjects } from './watched-projects';
import { configReply, configsReply, healthReply } from './http/config-replies';

const folder = mkdtempSync(join(tmpdir(), 'agent-unavailable-'));
const apiKeyFile = join(folder, 'key');
writeFileSync(apiKeyFile, 'cfg_any\n');
afterAll(() => rmSync(folder, { recursive: true }));

let node: ScriptedNode;
let lines: string[];
beforeEach(async () => {
  node = await ScriptedNode.start({ db: 'old', flags: 1 });
  lines = [];
});
afterEach(() => node.close());

function watchProjects({ once }: { readonly once: boolean }): WatchedProjects {
  const projects = [{ urls: [node.url], apiKeyFile, keys: ['db', 'flags'] }];
  const settings = { app: 'shop', instance: undefined, cacheDir: undefined, tls: {}, once, waitMs: 300, projects };
  return new WatchedProjects(settings, new AgentLog('text', (line) => void lines.push(line)), () => undefined);
}

it('warns and reports unhealthy while a config cannot be decrypted, but keeps watching the others', async () => {
  const projects = watchProjects({ once: false });
  await projects.connect(new AbortController().signal);
  await eventually('a stream', () => node.streams.size === 1);
  node.undecryptable.add('db');
  node.streams.forEach((stream) => stream.end());
  await eventually('the stream has ended', () => node.streams.size === 0);
  node.change({ db: 'new', flags: 2 });
  await eventually('the other config changes', () => projects.get('flags')?.text === '2');
  expect(lines.join()).toContain('cannot serve db');
  const { status, body } = healthReply(projects);
  expect([status, JSON.parse(body as string)]).toMatchObject([503, { source: 'partial', unavailable: ['db'] }]);
  expect(configReply(projects, 'db').body).toBe('"old"');
  await projects.close();
});

it('does not write an incomplete state with --once', async () => {
  node.undecryptable.add('db');
  const stop = new AbortController();
  const connected = watchProjects({ once: true }).connect(stop.signal);
  await eventually('a warning', () => lines.join().includes('no cached value for db'));
  stop.abort();
  expect(await connected).toBe(false);
});

it('returns 503, not 404 or a partial list, for an undecryptable config without a cached value', () => {
  const values = new FakeAgentValues({ flags: '1' });
  values.status = { ...values.status, unavailable: ['db'] };
  const keyMissing = expect.objectContaining({ status: 503, code: 'secrets-key-missing' }) as Error;
  expect(() => configReply(values, 'db')).toThrow(keyMissing);
  expect(() => configsReply(values)).toThrow(keyMissing);
  expect(configReply(values, 'flags').body).toBe('1');
});
