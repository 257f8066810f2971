import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ScriptedNode } from '../../../../libs/client/test/scripted-node';
import { eventually } from '../../../../test/support/common/eventually';
import { AgentLog } from './agent-log';
import type { AgentSettings } from './settings/agent-settings';
import { WatchedProjects } from './watched-projects';

const response =
  '{"index":9000,"items":[{"key":"app","version":7,"content":{"id":9223372036854775809}},' +
  '{"key":"mail","version":1,"content":"hunter2"}]}';

let folder: string;
let lines: string[];
const log = (): AgentLog => new AgentLog('text', (line) => void lines.push(line.replace(/^\S+ /, '').trimEnd()));

function projectAt(url: string, keys?: readonly string[]) {
  const [apiKeyFile, fallbackFile] = [join(folder, 'key'), join(folder, 'configs.json')];
  writeFileSync(apiKeyFile, 'cfg_any');
  writeFileSync(fallbackFile, response);
  return { urls: [url], apiKeyFile, fallbackFile, keys };
}

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'agent-fallback-'));
  lines = [];
});
afterEach(() => rmSync(folder, { recursive: true }));

describe('an agent with a fallback file', () => {
  let node: ScriptedNode;
  let projects: WatchedProjects;
  let onChange: () => void;

  /** `once` shortens the wait for a node to `waitMs`, but such an agent follows no changes. */
  async function connect(waitMs: number, once = true, overrides: Partial<AgentSettings> = {}): Promise<void> {
    const settings = { app: 'shop', instance: undefined, cacheDir: join(folder, 'cache'), tls: {}, once, waitMs };
    projects = new WatchedProjects({ ...settings, projects: [projectAt(node.url, ['app'])], ...overrides }, log(), () =>
      onChange(),
    );
    await projects.connect(new AbortController().signal);
  }

  beforeEach(async () => {
    node = await ScriptedNode.start({ app: 'served' });
    onChange = () => undefined;
  });
  afterEach(async () => {
    await projects.close();
    await node.close();
  });

  it("starts from it during an outage, and takes a node's values even if their index is lower", async () => {
    node.mode = 'stopping';
    await connect(100, false);
    expect([projects.keys(), projects.get('app')?.text]).toEqual([['app'], '{"id":9223372036854775809}']);
    expect(projects.status).toEqual({ source: 'cache', index: 0, ageMs: Infinity });
    expect(lines).toContainEqual(expect.stringMatching(/^warning: Started with the values in \S+configs.json/));
    await new Promise<void>((resolve) => {
      onChange = resolve;
      node.mode = 'healthy';
    });
    expect([projects.get('app')?.text, projects.status.source]).toEqual(['"served"', 'live']);
  });

  it('starts from it while its API key is rejected', async () => {
    node.acceptedKey = 'cfg_new';
    await connect(60_000, false);
    expect(projects.status.source).toBe('cache');
  });

  const files = ['app', 'nginx'].map((key) => ({ key, path: `${key}.json`, format: 'json' as const }));

  it('logs an error and tells the node if it lacks a config of --write, and still starts', async () => {
    await connect(60_000, false, { files, projects: [projectAt(node.url)] });
    expect(projects.get('app')?.text).toBe('"served"');
    expect(lines[0]).toMatch(/^error: The fallback file \S+ is not ready for an outage: it does not include nginx\./);
    const watch = await eventually('it watches', () => node.requestsTo('/v1/watch')[0]);
    expect(watch.headers['x-config-fallback']).toBe('incomplete');
  });

  it("does not expect an optional config or another project's in it", async () => {
    const optional = { ...projectAt(node.url, ['app', 'nginx']), optionalKeys: ['nginx'] };
    await connect(60_000, true, { files, projects: [projectAt(node.url), optional] });
    expect(lines.filter((line) => line.startsWith('error'))).toEqual([]);
  });

  it("ignores CG_FALLBACK, which belongs to the service's own SDK", async () => {
    const variables = jest.replaceProperty(process, 'env', { CG_FALLBACK: join(folder, 'missing.json') });
    const project = { ...projectAt(node.url), fallbackFile: undefined };
    await connect(60_000, true, { projects: [project] }).finally(() => variables.restore());
    expect(lines).toEqual(['Watching 1 config.']);
  });
});
