import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ScriptedNode } from '../../../../libs/client/test/scripted-node';
import { AgentLog } from './agent-log';
import { readFallback } from './fallback-file';
import { WatchedProjects } from './watched-projects';

const response =
  '{"index":9000,"items":[{"key":"app","version":7,"content":{"id":9223372036854775809}},' +
  '{"key":"mail","version":1,"content":"hunter2"}]}';

let folder: string;
let lines: string[];
const log = (): AgentLog => new AgentLog('text', (line) => void lines.push(line.replace(/^\S+ /, '').trimEnd()));

function projectWith(fallback: string | Buffer | undefined, url = 'http://127.0.0.1:1', keys = ['app']) {
  const [apiKeyFile, fallbackFile] = [join(folder, 'key'), join(folder, 'configs.json')];
  writeFileSync(apiKeyFile, 'cfg_any');
  if (fallback !== undefined) writeFileSync(fallbackFile, fallback);
  return { urls: [url], apiKeyFile, fallbackFile, keys };
}

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'agent-fallback-'));
  lines = [];
});
afterEach(() => rmSync(folder, { recursive: true }));

it.each([
  ['is missing', undefined, 'no such file or directory'],
  ['is empty', '', 'it is not a complete response of GET /v1/read'],
  ['is truncated', response.slice(0, -3), 'it is not a complete response of GET /v1/read'],
  ['is an error response', '{"status":401,"detail":"hunter2"}', 'it is not a complete response of GET /v1/read'],
  ['is binary', Buffer.from([0xff, 0xc0, 0x0a]), 'it is not a complete response of GET /v1/read'],
  ['lacks a config of --keys', response.replace('"app"', '"other"'), 'it does not include app'],
  ['is a partial response', response.replace('{', '{"unavailable":["db"],'), 'it does not include db'],
])('ignores a fallback file that %s, and does not quote it', async (_, content, reason) => {
  const project = projectWith(content);
  expect(await readFallback(project, log())).toBeUndefined();
  expect(lines).toEqual([`warning: Ignoring the fallback file ${project.fallbackFile}: ${reason}.`]);
});

it.each(['utf8', 'utf16le'] as const)('reads a fallback file in %s with a byte-order mark', async (encoding) => {
  const fallback = await readFallback(projectWith(Buffer.from(`\ufeff${response}\r\n`, encoding)), log());
  expect(fallback?.configs.map(({ key }) => key)).toEqual(['app', 'mail']);
});

describe('an agent with a fallback file', () => {
  let node: ScriptedNode;
  let projects: WatchedProjects;
  let onChange: () => void;

  /** `once` shortens the wait for a node to `waitMs`, but such an agent follows no changes. */
  async function connect(waitMs: number, once = true): Promise<void> {
    const settings = { app: 'shop', instance: undefined, cacheDir: join(folder, 'cache'), tls: {}, once, waitMs };
    projects = new WatchedProjects({ ...settings, projects: [projectWith(response, node.url)] }, log(), () =>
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

  it('never caches its values', async () => {
    node.mode = 'stopping';
    await connect(100);
    await projects.close();
    expect(existsSync(join(folder, 'cache'))).toBe(false);
  });

  it('prefers a node, and then the cache', async () => {
    await connect(5_000);
    expect(projects.get('app')?.text).toBe('"served"');
    await projects.close();
    expect(readdirSync(join(folder, 'cache'))).toContainEqual(expect.stringMatching(/\.json$/));
    node.mode = 'stopping';
    await connect(1_000);
    expect(projects.get('app')?.text).toBe('"served"');
  });
});
