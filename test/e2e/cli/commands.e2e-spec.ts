import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { connect as connectTo } from 'node:net';
import { join } from 'node:path';
import { ScriptedProxy } from '../../../libs/client/test/scripted-proxy';
import { CommandLine, waitForExit, like } from '../../support/cli/command-line';
import { eventually } from '../../support/common/eventually';
import { sharedWorld } from '../../support/runner/shared-node';
import { type TestProject, unique, type World } from '../../support/node/world';

let world: World;
let project: TestProject;
let schema: string;
let shell: CommandLine;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  project = await world.aProject();
  schema = unique('service');
  await world.aSchema(undefined, schema);
  shell = CommandLine.in(world, project);
});
afterEach(() => shell.remove());

const success = { code: 0, err: '' };
const createConfig = (key: string, content: unknown): Promise<unknown> =>
  shell.cg('set', key, JSON.stringify(content), '--schema', schema);

describe('reading', () => {
  it('list prints a table or JSON, and succeeds for an empty project', async () => {
    expect(await shell.cg('list')).toEqual({ code: 0, out: '', err: `${project.name} has no configs.\n` });
    await createConfig('web', { port: 1 });
    await createConfig('mail', { port: 2 });
    const { out } = await shell.cg('list');
    expect(out).toMatch(/^KEY {3}VERSION {2}CHANGED +BY\nmail {2}1 .*Z {2}\S+@\S+\nweb {3}1 .*Z {2}\S+\n$/);
    const listed = await shell.cg('list', 'w', '-o', 'json');
    expect(JSON.parse(listed.out)).toMatchObject([{ key: 'web', version: 1 }]);
    expect((await shell.cg('list', '-o', 'env')).code).toBe(2);
  });

  it('get prints a config or a value in any format, with numbers at full precision', async () => {
    const name = unique('any');
    await world.aSchema(true, name);
    await shell.cg('set', 'app', '{"id": 9223372036854775807, "rate": 1.50, "name": "a b"}', '--schema', name);
    const printed = async (...args: readonly string[]) => (await shell.cg('get', ...args)).out;
    expect(await printed('app')).toBe('{\n  "id": 9223372036854775807,\n  "rate": 1.50,\n  "name": "a b"\n}\n');
    expect(await printed('app', '-o', 'yaml')).toBe('id: 9223372036854775807\nrate: 1.50\nname: a b\n');
    expect(await printed('app', '-o', 'env')).toBe("id=9223372036854775807\nrate=1.50\nname='a b'\n");
    expect(await printed('app', '--raw')).toBe('{"id":9223372036854775807,"rate":1.50,"name":"a b"}\n');
    expect(await printed('app#/name', '--raw')).toBe('a b\n');
    expect(await shell.cg('get', 'app#/none')).toEqual({ code: 2, out: '', err: 'app has no value at /none.\n' });
    expect(await shell.cg('get', 'none')).toMatchObject({ code: 2, out: '', err: like(/no config "none"/) });
  });

  it('--as-of reads a point in time with get, list and pull', async () => {
    await createConfig('app', { port: 1 });
    await createConfig('gone', { port: 1 });
    const [{ updatedAt: then }] = JSON.parse((await shell.cg('list', 'gone', '-o', 'json')).out);
    await eventually('the clock has advanced', () => new Date().toISOString() > then);
    await shell.cg('set', 'app#/port', '2');
    await shell.cg('delete', 'gone', '--yes');
    expect(await shell.cg('get', 'app#/port', '--as-of', then)).toEqual({ ...success, out: '1\n' });
    const listed = await shell.cg('list', '--as-of', then, '-o', 'json');
    expect(JSON.parse(listed.out)).toMatchObject([{ key: 'app', version: 1 }, { key: 'gone' }]);
    const { err } = await shell.cg('pull', 'then', '--as-of', then);
    expect(err).toBe(`Wrote 2 files. ${project.name} had 2 configs.\n`);
    expect((await shell.cg('pull', 'one', 'app', '--as-of', then)).err).toBe('Wrote 1 file.\n');
    expect([shell.read('then/app.json'), shell.read('then/gone.json')].map((text) => JSON.parse(text))).toEqual([
      { port: 1 },
      { port: 1 },
    ]);
    expect(await shell.cg('get', 'app', '--as-of', '9w')).toMatchObject({
      code: 2,
      err: like(/Config app did not exist at 20/),
    });
    expect(await shell.cg('list', '--as-of', 'soon')).toMatchObject({
      code: 2,
      err: like(/--as-of "soon" is not a valid time/),
    });
  });

  it('compare shows differences from another project and from a point in time', async () => {
    await createConfig('app', { port: 1 });
    const other = await world.aProject();
    const inOtherProject = ['-p', other.name];
    await shell.cg('set', 'app', '{"port": 2}', '--schema', schema, ...inOtherProject);
    await shell.cg('set', 'new', '{"port": 3}', '--schema', schema, ...inOtherProject);
    const differing = await shell.cg('compare', project.name, ...inOtherProject);
    expect(differing).toEqual({ code: 1, out: '~ app\n    /port 1 → 2\n+ new\n    + {"port":3}\n', err: '' });
    expect(await shell.cg('compare', other.name)).toMatchObject({ code: 1, out: like(/^- new$/m) });
    const then = new Date().toISOString();
    await eventually('the clock has advanced', () => new Date().toISOString() > then);
    expect(await shell.cg('compare', '--as-of', then)).toMatchObject({
      code: 0,
      out: '',
      err: like(/is identical to/),
    });
    await shell.cg('set', 'app#/port', '5');
    expect(await shell.cg('compare', '--as-of', then)).toEqual({ code: 1, out: '~ app\n    /port 1 → 5\n', err: '' });
    expect(await shell.cg('compare')).toMatchObject({ code: 2, err: like(/--as-of/) });
  });

  it('watch streams changes until it is stopped', async () => {
    await createConfig('app', { port: 1 });
    const watching = shell.start(['watch', 'app']);
    const ended = waitForExit(watching);
    let [out, err] = ['', ''];
    watching.stdout?.on('data', (text: string) => (out += text));
    watching.stderr?.on('data', (text: string) => (err += text));
    await eventually('the watch has started', async () => err.includes('Watching 1 config in'));
    await createConfig('other', { port: 1 });
    await shell.cg('set', 'app#/port', '2');
    await eventually('the change', async () => out.includes('app 2  /port 1 → 2\n'));
    await shell.cg('delete', 'app', '--yes');
    await eventually('the deletion', async () => out.includes('app  deleted\n'));
    expect(out).not.toContain('other');
    watching.kill();
    await ended;
  });
});

describe('changing', () => {
  it('set creates and updates a config, and sends nothing for an unchanged value', async () => {
    expect(await shell.cg('set', 'app', '{"port": 80}')).toMatchObject({ code: 2, err: like(/--schema NAME/) });
    expect(await shell.cg('set', 'app', '{"port": 80}', '--schema', schema, '--note', 'first')).toEqual({
      ...success,
      out: 'Created app at version 1.\n',
    });
    expect(await shell.cg('set', 'app#/port', '81')).toEqual({
      ...success,
      out: 'Updated app to version 2.\n  /port 80 → 81\n',
    });
    expect(await shell.cg('set', 'app#/port', '81')).toMatchObject({
      code: 0,
      out: '',
      err: like(/already has this value \(version 2\)/),
    });
    expect(await shell.cg('set', 'app#/host', 'db.test')).toMatchObject({ code: 0 });
    expect(await shell.cg('set', 'app', '{"port": "x"}')).toEqual({
      code: 1,
      out: '',
      err: '/port must be integer, is string\n',
    });
    const both = '/port must be integer, is string\n/host must be string, is integer\n';
    expect((await shell.cg('set', 'app', '{"port": "x", "host": 1}')).err).toBe(both);
    expect(await shell.cg('set', 'app', '{port: 1}')).toMatchObject({
      code: 1,
      err: like(/Field names need double quotes/),
    });
    const { out } = await shell.cg('history', 'app');
    expect(out).toMatch(/^VERSION.*\n3 .*update.*\n2 .*update.*\n1 .*create.*first\n$/);
    expect(await shell.cg('history', 'app', '1', '2')).toEqual({ ...success, out: '/port 80 → 81\n' });
    expect((await shell.cg('history', 'app', '2')).out).toBe('/host + "db.test"\n');
    expect((await shell.cg('history', 'app', '3')).err).toBe('Versions 3 and 3 of app are identical.\n');
    expect(await shell.cg('history', 'app', '9')).toMatchObject({
      code: 2,
      err: like(/Run `cg history KEY` to list the versions/),
    });
  });

  it('set stores a commit hash as a string, even if it is a valid JSON number', async () => {
    await createConfig('app', { port: 1, host: 'a' });
    const updated = { ...success, out: 'Updated app to version 2.\n  /host "a" → "72044e0"\n' };
    expect(await shell.cg('set', 'app#/host', '72044e0')).toEqual(updated);
  });

  it('set rejects a value that was pasted with a special space', async () => {
    await createConfig('app', { port: 1, host: 'a' });
    const refused = { code: 2, out: '', err: like(/starts or ends with the special space character U\+00A0/) };
    expect(await shell.cg('set', 'app#/host', '\u00a0live')).toMatchObject(refused);
    expect(await shell.cg('set', 'app#/host', '"\u00a0live"')).toMatchObject({ code: 0 });
  });

  it('set accepts files in common encodings, and standard input', async () => {
    await createConfig('app', { port: 1, host: 'a' });
    shell.write('app.env', '\ufeff# ours\r\nport=8080\r\nhost=10\r\n');
    expect(await shell.cg('set', 'app', '-f', 'app.env')).toMatchObject({ code: 0 });
    expect((await shell.cg('get', 'app', '--raw')).out).toBe('{"port":8080,"host":"10"}\n');
    shell.write('app.json', Buffer.from('\ufeff{\r\n  "port": 81, // new\r\n}', 'utf16le'));
    expect(await shell.cg('set', 'app', '-f', 'app.json')).toMatchObject({ code: 0 });
    expect(await shell.with({}, 'port: 82 # piped\n', 'set', 'app', '-f', '-')).toMatchObject({ code: 0 });
    expect((await shell.cg('get', 'app', '--raw')).out).toBe('{"port":82}\n');
    const name = unique('nested');
    const part = { properties: { port: { type: 'integer' }, host: { type: 'string' } } };
    await world.aSchema({ properties: { web: part, all: { items: part } } }, name);
    await shell.cg('set', 'nested', '{"web": {"port": 1}, "all": []}', '--schema', name);
    for (const path of ['nested#/web', 'nested#/all/-'])
      expect(await shell.cg('set', path, '-f', 'app.env')).toMatchObject({ code: 0 });
    const both = '{"web":{"port":8080,"host":"10"},"all":[{"port":8080,"host":"10"}]}\n';
    expect((await shell.cg('get', 'nested', '--raw')).out).toBe(both);
    shell.write('wrong.yaml', 'port: 1\nhost: no\n');
    const err = 'wrong.yaml, line 2: no is false in some YAML parsers and a string in others: write false, or "no".\n';
    expect(await shell.cg('set', 'app', '-f', 'wrong.yaml')).toEqual({ code: 1, out: '', err });
  });

  it('rollback restores earlier versions, and delete requires --yes and keeps the history', async () => {
    await createConfig('app', { port: 1 });
    await shell.cg('set', 'app#/port', '2');
    expect(await shell.cg('rollback', 'app')).toEqual({
      ...success,
      out: 'Rolled back app to version 1. It is now at version 3.\n  /port 2 → 1\n',
    });
    expect(await shell.cg('rollback', 'app', '9')).toMatchObject({ code: 2 });
    const strict = unique('strict');
    await world.aSchema({ properties: { port: { minimum: 3 } } }, strict);
    await shell.cg('set', 'app', '{"port": 3}', '--schema', strict);
    expect(await shell.cg('rollback', 'app')).toMatchObject({ code: 1, err: like(/must be at least 3/) });
    expect(await shell.cg('rollback', 'app', '--with-schema')).toEqual({
      ...success,
      out: 'Rolled back app to version 3. It is now at version 5.\n  /port 3 → 1\n',
    });
    expect((await shell.cg('history', 'app')).out).toContain(` ${strict} 1`);
    expect(await shell.cg('delete', 'app')).toMatchObject({ code: 2, err: like(/Add --yes/) });
    expect(await shell.cg('delete', 'app', '--yes')).toMatchObject({ code: 0, out: '' });
    expect(await shell.cg('get', 'app')).toMatchObject({ code: 2 });
    expect(await shell.cg('list', '--deleted')).toMatchObject({ out: like(/^app +5 /m), err: like(/cg restore KEY/) });
    expect((await shell.cg('get', 'app', '--version', '2', '--raw')).out).toBe('{"port":2}\n');
  });

  it('edit reopens the editor with validation errors, and preserves number literals', async () => {
    const name = unique('any');
    await world.aSchema({ properties: { port: { type: 'integer' } } }, name);
    await shell.cg('set', 'app', '{"port": 1, "id": 9223372036854775807, "rate": 1.0}', '--schema', name);
    // The editor first writes an invalid value, and corrects it once it sees the error.
    writeFileSync(
      join(shell.folder, 'editor.sh'),
      'if grep -q "must be integer" "$1"; then sed -i "s/\\"x\\"/2/" "$1"; else sed -i "s/: 1,/: \\"x\\",/" "$1"; fi\n',
    );
    const edited = await shell.with({ EDITOR: 'sh editor.sh' }, '', 'edit', 'app', '--note', 'by hand');
    expect(edited).toEqual({ code: 0, out: '', err: 'Updated app to version 2.\n  /port 1 → 2\n' });
    expect((await shell.cg('get', 'app', '--raw')).out).toBe('{"port":2,"id":9223372036854775807,"rate":1.0}\n');
    expect(await shell.with({ EDITOR: 'true' }, '', 'edit', 'app')).toMatchObject({
      code: 0,
      err: like(/Nothing was changed/),
    });
    expect(await shell.with({ EDITOR: 'false' }, '', 'edit', 'app')).toMatchObject({
      code: 2,
      err: like(/Your edits are saved in/),
    });
    const uncorrected = await shell.with({ EDITOR: "sed -i 's/port: 2/port: true/'" }, '', 'edit', 'app', '-o', 'yaml');
    expect(uncorrected).toMatchObject({ code: 1, err: like(/must be integer.*\nNothing was changed/s) });
  });
});

describe('usage errors', () => {
  it('explain what is expected, and exit with 2', async () => {
    expect(await shell.cg('lst')).toMatchObject({ code: 2, out: '', err: like(/Did you mean list\?/) });
    expect(await shell.cg('get')).toMatchObject({ code: 2, err: like(/missing required argument 'key'/) });
    expect(await shell.cg('get', 'a/b')).toMatchObject({ code: 2, err: like(/is not a valid config key/) });
    expect(await shell.cg('list', '-p', 'nowhere')).toMatchObject({
      code: 2,
      err: like(/Project "nowhere" was not found/),
    });
    expect(await shell.cg('--help')).toMatchObject({ code: 0, err: '' });
  });

  it('point out a credential or name that is used in place of another', async () => {
    const key = await shell.with({ CG_TOKEN: project.apiKey }, '', 'list');
    expect(key).toMatchObject({ code: 4, err: like(/^CG_TOKEN contains a project API key.*Use an API token \(cgt_/) });
    const errorDetail = async (path: string, headers: Record<string, string>): Promise<string> =>
      (await world.http('get', path).set(headers)).body.detail;
    const bearer = { Authorization: `Bearer ${project.apiKey}` };
    expect(await errorDetail('/v1/projects', bearer)).toMatch(/^This is an API key, which services use/);
    expect(await errorDetail('/v1/read', { 'X-API-Key': `cgt_${'a'.repeat(43)}` })).toMatch(/^This is a user's token/);
    const admin = { Authorization: `Bearer ${world.admin.accessToken}` };
    const schemaName = `/v1/schemas/${schema}`;
    expect(await errorDetail(schemaName, admin)).toBe(
      'schemaId must be a schema ID. To look up the ID by name, call GET /v1/schemas?q=NAME.',
    );
  });

  it('requests and streams use the proxy from the environment', async () => {
    await createConfig('app', { port: 1 });
    const proxy = await ScriptedProxy.start();
    const { port } = new URL(world.url);
    const proxyEnv = { CG_URL: `http://cg.test:${port}`, HTTP_PROXY: `http://ada:secret@${proxy.host}` };
    expect(await shell.with(proxyEnv, '', 'get', 'app#/port')).toMatchObject({ code: 0, out: '1\n' });
    expect(proxy.requests).toContain(`GET http://cg.test:${port}/v1/projects/${project.id}/configs/app`);
    const watching = shell.start(['watch', 'app'], proxyEnv);
    const ended = waitForExit(watching);
    await eventually('the watch has started', async () =>
      proxy.requests.some((requestLine) => requestLine.includes('/watch')),
    );
    watching.kill();
    await ended;
    proxy.mode = 'refusing';
    const refused = { code: 2, out: '', err: like(/returned HTTP 403, which is not a Config Guardian response/) };
    expect(await shell.with(proxyEnv, '', 'get', 'app')).toMatchObject(refused);
    const wrong = await shell.with({ ...proxyEnv, HTTP_PROXY: 'socks5://proxy.test' }, '', 'get', 'app');
    expect(wrong).toMatchObject({ code: 2, err: like(/^HTTP_PROXY must be the URL of an HTTP proxy/) });
    await proxy.close();
  });

  it('name the URL if the connection is refused', async () => {
    // Use the local port of an open connection: nothing listens on it, and no other process can take it.
    const socket = connectTo(Number(new URL(world.url).port), '127.0.0.1');
    await once(socket, 'connect');
    const url = `http://127.0.0.1:${socket.localPort}`;
    const unreachable = await shell.with({ CG_URL: url }, '', 'list');
    socket.destroy();
    expect(unreachable).toEqual({
      code: 2,
      out: '',
      err: like(/^Cannot reach .*ECONNREFUSED.* that the server is running\.\n$/),
    });
    expect(unreachable.err).toContain(url);
  });
});
