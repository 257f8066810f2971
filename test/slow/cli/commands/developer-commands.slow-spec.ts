import { createConnection, createServer, type Socket } from 'node:net';
import { pipeline } from 'node:stream';
import { connect } from '../../../../libs/client/src';
import { replace, ValueChanges } from '../../../support/changes/value-changes';
import { CommandLine, waitForExit, like } from '../../../support/cli/command-line';
import { eventually } from '../../../support/common/eventually';
import { freePort } from '../../../support/common/free-port';
import { Rollouts } from '../../../support/safety/rollouts';
import { describeUnless, withoutTools } from '../../../support/runner/skip-reasons';
import { sharedWorld } from '../../../support/runner/shared-node';
import { type TestProject, unique, type World } from '../../../support/node/world';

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

describe('development commands', () => {
  it('run passes configs to a program and exits with its exit code', async () => {
    await createConfig('app', { port: 80, host: "it's" });
    const run = await shell.cg('run', 'app', '--', 'sh', '-c', 'echo "$port $host"; exit 7');
    expect(run).toEqual({ code: 7, out: "80 it's\n", err: '' });
    const mounted = await shell.cg('run', '--mount', 'app.json', 'app', '--', 'cat', 'app.json');
    expect(mounted).toEqual({ ...success, out: '{\n  "port": 80,\n  "host": "it\'s"\n}\n' });
    expect(() => shell.read('app.json')).toThrow('ENOENT');
    const name = unique('any');
    await world.aSchema({}, name);
    await shell.cg('set', 'deep', '{"port": 81, "limits": {"burst": 5}}', '--schema', name);
    const deep = await shell.cg('run', 'deep', '--', 'sh', '-c', 'echo "$port $limits"');
    expect(deep).toEqual({ ...success, out: '81 {"burst":5}\n' });
    const whole = await shell.cg('run', 'deep', '--mount', 'deep.yaml', '--', 'cat', 'deep.yaml');
    expect(whole).toEqual({ ...success, out: 'port: 81\nlimits:\n  burst: 5\n' });
    shell.write('mine.json', 'mine');
    expect(await shell.cg('run', 'app', '--mount', 'mine.json', '--', 'true')).toMatchObject({
      code: 2,
      err: like(/will not be overwritten/),
    });
    expect(await shell.cg('run', 'app', '--', 'no-such-program')).toMatchObject({ code: 127 });
    expect(await shell.cg('run', 'app')).toMatchObject({ code: 2, err: like(/after --/) });
  });

  it.each(['SIGTERM', 'SIGINT'] as const)('run forwards %s without a terminal', async (signal) => {
    await createConfig('app', { port: 80 });
    const program = `trap "echo ended; exit 5" ${signal.slice(3)}; echo ready; while :; do sleep 0.05; done 2>&-`;
    const child = shell.start(['run', 'app', '--', 'sh', '-c', program], {}, true);
    child.stdout?.on('data', (text) => void (String(text).includes('ready') && child.kill(signal)));
    expect(await waitForExit(child)).toEqual({ code: 5, out: 'ready\nended\n', err: '' });
  });

  it('types generates the file, and detects when it is out of date', async () => {
    await createConfig('app', { port: 1 });
    expect(await shell.cg('types', '--check')).toMatchObject({ code: 1, err: like(/configs\.ts is out of date/) });
    expect(await shell.cg('types')).toMatchObject({ code: 0, out: '' });
    expect(shell.read('configs.ts')).toMatch(
      /export interface Configs \{\n {2}app: (\w+);\n\}[^]*interface \1 \{[^]*port: number;/,
    );
    expect(await shell.cg('types', '--check')).toMatchObject({ code: 0 });
    expect(await shell.cg('types', '--out', 'src/made/configs.ts')).toMatchObject({ code: 0 });
    expect(shell.read('src/made/configs.ts')).toBe(shell.read('configs.ts'));
    await createConfig('other', { port: 1 });
    expect(await shell.cg('types', '--check')).toMatchObject({ code: 1 });
  });

  it('run reports a string that is too long for a variable, and passes it with --mount', async () => {
    const name = unique('any');
    await world.aSchema(true, name);
    shell.write('page.json', JSON.stringify({ port: 80, text: 'x'.repeat(140_000) }));
    expect(await shell.cg('set', 'page', '-f', 'page.json', '--schema', name)).toMatchObject({ code: 0 });
    const tooLongError = { code: 2, out: '', err: like(/page#\/text\. Use --mount FILE/) };
    expect(await shell.cg('run', 'page', '--', 'env')).toMatchObject(tooLongError);
    const command = ['sh', '-c', 'echo "$port ${text:-none}"; wc -c < all.json'];
    const run = await shell.cg('run', '--mount', 'all.json', 'page', '--', ...command);
    expect(run).toMatchObject({
      code: 0,
      out: '80 none\n140031\n',
      err: like(/Written only to the file.*page#\/text/),
    });
  });

  it('wait blocks until every instance has reported the version', async () => {
    await createConfig('app', { port: 1 });
    const early = await shell.cg('wait', 'app', '--timeout', '100ms');
    expect(early).toMatchObject({ code: 1, out: '', err: like(/no running instance has reported yet/) });
    const client = await connect({ urls: world.url, apiKey: project.apiKey, app: 'shop', waitMs: 60_000 });
    try {
      await shell.cg('set', 'app#/port', '2');
      const waited = await shell.cg('wait', 'app', '--version', '2', '--timeout', '4m');
      expect(waited).toEqual({
        code: 0,
        out: '',
        err: like(/^All instances have version 2 of app \(1 instance\)\.\n/),
      });
      // Rotate the API key while the service keeps using the old one.
      await world.asAdmin('post', `/v1/projects/${project.id}/api-key/regenerate?accept=key-in-use`).expect(200);
      await shell.cg('set', 'app#/port', '3');
      const erasures = `/v1/projects/${project.id}/configs/app/erasures`;
      await world
        .asAdmin('post', erasures)
        .send({ versions: [2] })
        .expect(200);
      const staleReport = await eventually('the old key is rejected', async () => {
        const { err } = await shell.cg('wait', 'app', '--timeout', '100ms');
        return err.includes('is lost') ? undefined : err;
      });
      expect(staleReport).toMatch(/ {2}shop \S+ is stuck on an older version: its API key is rejected/);
      // The instance has version 2, although its content is gone.
      expect(await shell.cg('wait', 'app', '--version', '2', '--timeout', '4m')).toMatchObject({ code: 0 });
    } finally {
      await client.close();
    }
  });

  it('wait retries until its timeout while the node is unreachable', async () => {
    await createConfig('app', { port: 1 });
    const port = await freePort();
    const variables = { CG_URL: `http://127.0.0.1:${port}` };
    const timedOut = await shell.with(variables, '', 'wait', 'app', '--timeout', '1s');
    expect(timedOut).toMatchObject({ code: 2, err: like(/^Retrying for up to 1 second: /) });

    const client = await connect({ urls: world.url, apiKey: project.apiKey, app: 'shop', waitMs: 60_000 });
    const sockets: Socket[] = [];
    const restartedNode = createServer((socket) => {
      sockets.push(socket);
      pipeline(socket, createConnection(Number(new URL(world.url).port), '127.0.0.1'), socket, () => undefined);
    });
    try {
      const child = shell.start(['wait', 'app', '--timeout', '4m'], variables);
      child.stderr?.once('data', () => restartedNode.listen(port, '127.0.0.1'));
      expect(await waitForExit(child)).toMatchObject({
        code: 0,
        err: like(/^Retrying.*\nAll instances have version 1/),
      });
    } finally {
      for (const socket of sockets) socket.destroy();
      restartedNode.close();
      await client.close();
    }
  });

  it('wait names an instance that is gone after a halt', async () => {
    await createConfig('menu', { port: 1 });
    const rollouts = new Rollouts(world, project);
    const dead = await rollouts.connect({ instance: 'dead' });
    const client = await connect({ urls: world.url, apiKey: project.apiKey, app: 'shop', waitMs: 60_000 });
    try {
      const stages = [{ percent: 100, seconds: 3_600 }];
      const id = await new ValueChanges(world, project).open([replace('/port', 2)], { stages });
      await eventually(async () => (await rollouts.start(id)).status === 201);
      await rollouts.holdersOf(id);
      await dead.reject('The service has exited.');
      await dead.leave();

      expect(await shell.cg('wait', 'menu', '--timeout', '4m')).toMatchObject({
        code: 0,
        err: like(/^The connected instances have version 1.*\n {2}Not connected after the halt .*: shop\/dead\./),
      });
    } finally {
      await Promise.all([client.close(), rollouts.close()]);
    }
  });

  it('completion prints shell scripts, and completes commands and names', async () => {
    await createConfig('checkout', { port: 1 });
    for (const name of ['bash', 'zsh', 'fish'])
      expect(await shell.cg('completion', name)).toMatchObject({ code: 0, out: like(/complete --/) });
    expect((await shell.cg('complete', '--', 'pro')).out).toMatch(/^promote\t/);
    expect((await shell.cg('complete', '--', 'get', 'ch')).out).toMatch(/^checkout\t/);
    expect((await shell.cg('completion', 'dos')).code).toBe(2);
    const url = `${world.url}/hook`;
    await shell.cg('webhook', 'create', url);
    for (const [name, ...command] of [
      [project.name, 'project', 'rename'],
      [schema, 'schema', 'get'],
      [url, 'webhook', 'delete'],
    ]) {
      const { out } = await shell.cg('complete', '--', ...command, '');
      // A colon ends a word in bash, so a webhook is completed to its ID.
      expect(out.split('\n').flatMap((line) => line.split('\t'))).toContain(name);
    }
  });
});

describeUnless(withoutTools('script'), 'on a terminal', () => {
  it('diffs are colored, and Ctrl-C reaches a program exactly once', async () => {
    await createConfig('app', { port: 80 });
    await shell.cg('pull', 'configs');
    shell.write('configs/app.json', '{"port": 81}');
    const diff = ['diff', 'configs'];
    expect(await shell.onTerminal(diff)).toMatchObject({ code: 1, out: like(/^\x1b\[33m~ app\x1b\[0m\n/) });
    expect(await shell.onTerminal(diff, [], { NO_COLOR: '1' })).toMatchObject({ code: 1, out: like(/^~ app\n/) });
    const program = 'trap "echo once; got=1" INT; echo ready; until [ "$got" ]; do sleep 0.1; done; sleep 0.2; exit 6';
    const run = await shell.onTerminal(['run', 'app', '--', 'sh', '-c', program], [['ready', '\x03']]);
    expect(run).toMatchObject({ code: 6 });
    expect(run.out.match(/once/g)).toHaveLength(1);
  });
});
