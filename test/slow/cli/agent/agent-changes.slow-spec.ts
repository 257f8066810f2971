import { once } from 'node:events';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readlinkSync,
  statSync,
  symlinkSync,
  utimesSync,
  watch,
} from 'node:fs';
import { join } from 'node:path';
import { CommandLine, like } from '../../../support/cli/command-line';
import { describeUnless, withoutProc, withoutTools } from '../../../support/runner/skip-reasons';
import { sharedWorld } from '../../../support/runner/shared-node';
import { killProcessesIn, Supervisor } from '../../../support/cli/supervision';
import { WatchFixture } from '../../../support/delivery/watch-fixture';
import { eventually } from '../../../support/common/eventually';
import { freePort } from '../../../support/common/free-port';
import type { InstancesDto } from '../../../../apps/server/src/safety/instances/instances.dto';

let fixture: WatchFixture;
let shell: CommandLine;

const start = (...args: readonly string[]): Supervisor => Supervisor.start(shell, args);
const pathOf = (name: string): string => join(shell.folder, name);
const restart = ['agent', '--restart', '--keys', 'app'];
const service = ['--', '/bin/sh', '-c', 'echo "started $VALUE"; exec sleep 600'];

async function appliedIndex(): Promise<number> {
  const { body } = await fixture.world.asAdmin('get', fixture.path('instances')).expect(200);
  return (body as InstancesDto).items[0]?.appliedIndex ?? 0;
}
const waitUntilApplied = ({ modIndex }: { readonly modIndex: number }): Promise<true> =>
  eventually('the change is applied', async () => (await appliedIndex()) >= modIndex);

async function addSecret(): Promise<void> {
  await fixture.world.asAdmin('put', fixture.path('secrets/db')).send({ value: 'hunter2' }).expect(200);
  await fixture.update('app', { login: { $secret: 'db' } });
}

describeUnless(withoutProc ?? withoutTools('bash', 'prlimit'), 'the effect of config changes on a service', () => {
  beforeEach(async () => {
    const world = await sharedWorld();
    fixture = await WatchFixture.forWorld(world);
    shell = new CommandLine({
      CG_URL: world.url,
      CG_TOKEN: world.admin.accessToken,
      CG_PROJECT: fixture.project.name,
      CG_AGENT_API_KEY_FILE: 'key',
      CG_AGENT_APP: 'shop',
      CG_AGENT_SPREAD: '0s',
      CG_AGENT_MAX_UNAVAILABLE: 'off',
    });
    shell.write('key', fixture.project.apiKey);
    await fixture.create('app', { VALUE: 1 });
  });
  afterEach(() => {
    killProcessesIn(shell);
    shell.remove();
  });

  it('a variable that changed together with an invalid file takes its turn once the file is valid again', async () => {
    const { world, project } = fixture;
    await fixture.create('page', 'good');
    const turns = ['--max-unavailable', '1', '--health', `${world.url}/health`];
    const file = ['--write', 'page=page.txt', '--validate', 'grep -q good page.txt'];
    const cg = start('agent', '--restart', '--keys', 'app,page', ...turns, ...file, ...service);
    await cg.waitForOutput('started 1');
    const update = { projectId: project.id, operation: 'update', expectedVersion: 1 };
    const items = [
      { ...update, key: 'app', content: { VALUE: 2 } },
      { ...update, key: 'page', content: 'bad' },
    ];
    await world.asAdmin('post', '/v1/changesets').send({ title: 'Both', items }).expect(201);
    await cg.waitForOutput('Validation failed');
    await world.asAdmin('put', fixture.path('configs/page')).send({ content: 'good', expectedVersion: 2 }).expect(200);
    await cg.waitForOutput('started 2');
  });

  describe('a field that controls how programs start', () => {
    const addHook = (): Promise<{ readonly modIndex: number }> => {
      shell.write('hook.sh', 'echo hook');
      return fixture.update('app', { VALUE: 2, BASH_ENV: './hook.sh' });
    };
    const refusal = like(/app#\/BASH_ENV .* Add --allow-env BASH_ENV .* or --safe-env/);
    const notice = like(/--safe-env.*app#\/BASH_ENV/);
    const command = ['--', 'bash', '--norc', '-c', 'echo $VALUE'];

    it.each([['run', 'app'], restart])('blocks the start of cg %s, unless it is allowed or omitted', async (...cg) => {
      await addHook();
      expect(await shell.cg(...cg, ...command)).toEqual({ code: 2, out: '', err: refusal });
      expect(await shell.cg(...cg, '--allow-env', 'BASH_ENV', ...command)).toMatchObject({ code: 0, out: 'hook\n2\n' });
      expect(await shell.cg(...cg, '--safe-env', ...command)).toEqual({ code: 0, out: '2\n', err: notice });
    });

    it('rejects a change, and the next start has the last accepted values from the cache', async () => {
      const cg = start(...restart, '--cache-dir', 'cache', ...service);
      await cg.waitForOutput('started 1');
      const { modIndex } = await addHook();
      await cg.waitForOutput('Rejected the change of app');
      expect(await appliedIndex()).toBeLessThan(modIndex);
      expect([await cg.stop(), cg.out]).toEqual([0, 'started 1\n']);

      const next = start(...restart, '--cache-dir', 'cache', ...service);
      await next.waitForOutput('started 1');
      await waitUntilApplied(await fixture.update('app', { VALUE: 3 }));
      await next.waitForOutput('started 3');
    });

    it.each([
      [['agent', '--once', '--write', 'app=app.env'], 'app.env'],
      [['agent', '--once', '--write-dir', 'etc', '--write', 'app=app.env'], 'etc/app.env'],
    ])('is not written to a .env file by %j, unless it is allowed', async (cg, file) => {
      await shell.cg(...cg);
      await addHook();
      expect(await shell.cg(...cg)).toMatchObject({ code: 2, err: refusal });
      expect(shell.read(file)).toBe('VALUE=1\n');
      expect(await shell.cg(...cg, '--allow-env', 'BASH_ENV')).toMatchObject({ code: 0 });
      expect(shell.read(file)).toBe('VALUE=2\nBASH_ENV=./hook.sh\n');
      expect(await shell.cg(...cg, '--safe-env')).toMatchObject({ code: 0, err: notice });
      expect(shell.read(file)).toBe('VALUE=2\n');
    });

    it('is omitted from the .env file of cg run --mount with --safe-env', async () => {
      await addHook();
      const run = await shell.cg('run', 'app', '--safe-env', '--mount', 'app.env', '--', 'cat', 'app.env');
      expect(run).toEqual({ code: 0, out: 'VALUE=2\n', err: notice });
    });
  });

  it.each([
    [['agent', '--restart'], /Add --keys app,billing,/],
    [['agent', '--restart', '--write', 'app=app.json'], /Add --keys app,billing,/],
    [['run'], /cg run app billing -- COMMAND/],
  ])('%j passes no variables from configs that nobody named, and lists them', async (cg, advice) => {
    await fixture.create('billing', { DATABASE_URL: 'postgres://billing' });
    expect(await shell.cg(...cg, '--', 'echo', 'started')).toEqual({ code: 2, out: '', err: like(advice) });
  });

  it('the agent waits for a missing config, and the service keeps its values after a deletion', async () => {
    const listen = ['--listen', 'unix:agent.sock'];
    const args = ['agent', '--restart', '--keys', 'env', '--optional-keys', 'local', '--cache-dir', 'cache', ...listen];
    const cg = start(...args, ...service);
    await cg.waitForOutput('Waiting for the config env');
    expect([(await shell.cg('agent', '--check', ...listen)).code, cg.out]).toEqual([2, '']);
    await waitUntilApplied(await fixture.create('env', { VALUE: 5 }));
    await cg.waitForOutput('started 5');
    await eventually(
      'the values are cached',
      () => existsSync(pathOf('cache')) && readdirSync(pathOf('cache')).some((name) => name.endsWith('.json')),
    );

    await fixture.remove('env');
    await cg.waitForOutput('env was deleted');
    expect((await shell.cg('agent', '--check', ...listen)).code).toBe(0);
    expect([await cg.stop(), cg.out]).toEqual([0, 'started 5\n']);
    await start(...args, ...service).waitForOutput('started 5');
  });

  it.each([
    ['run', 'app', '--mount', 'vars:sh'],
    ['agent', '--write', 'app=vars:sh'],
  ])('starts the command of %s with a file for the named reader', async (...cg) => {
    await fixture.update('app', { password: "it's$5", limits: { burst: 5 } });
    const run = await shell.cg(...cg, '--', 'sh', '-c', 'unset password limits; . ./vars; echo "$password" "$limits"');
    expect(run).toMatchObject({ code: 0, out: `it's$5 {"burst":5}\n` });
  });

  describe('values that cannot be passed to a program', () => {
    const oversizedFields = Object.fromEntries(
      Array.from({ length: 8 }, (_, n) => [`TEXT_${n}`, 'hunter2'.repeat(15_000)]),
    );

    it.each([
      ['a NUL character', { PASSWORD: 'hunter2\0' }, 'app#/PASSWORD'],
      ['too many bytes in total', oversizedFields, 'The environment variables are too large'],
    ])('keep the service running, and the next valid change is applied (%s)', async (_, fields, reason) => {
      // Linux allows a quarter of the stack size for arguments and variables.
      const cg = Supervisor.start(shell, [...restart, ...service], ['prlimit', '--stack=2097152']);
      await cg.waitForOutput('started 1');
      const { modIndex } = await fixture.update('app', { VALUE: 2, ...fields });
      await cg.waitForOutput('Retrying in');
      expect(cg.err).toContain(reason);
      expect(cg.err).toContain('/bin/sh keeps running with its current values');
      expect(await appliedIndex()).toBeLessThan(modIndex);
      await waitUntilApplied(await fixture.update('app', { VALUE: 1 }));
      await fixture.update('app', { VALUE: 3 });
      await cg.waitForOutput('started 3');
      expect(await cg.stop()).toBe(0);
      expect(cg.out).toBe('started 1\nstarted 3\n');
      expect(cg.err).not.toContain('hunter2');
    });

    it('name the field but not its value if it contains a NUL character at startup', async () => {
      await fixture.update('app', { VALUE: 1, PASSWORD: 'hunter2\0' });
      const command = ['--', 'sh', '-c', 'echo $VALUE'];
      const [agent, run] = [await shell.cg(...restart, ...command), await shell.cg('run', 'app', ...command)];
      expect(agent).toEqual({ code: 0, out: '1\n', err: like(/NUL character: app#\/PASSWORD/) });
      expect(run).toEqual({ code: 2, out: '', err: like(/NUL character: app#\/PASSWORD/) });
      expect(agent.err + run.err).not.toContain('hunter2');
    });
  });

  it('a change by which another config takes over a variable is not applied until one of them gives it up', async () => {
    const cg = start(...restart, '--optional-keys', 'a-common', ...service);
    await cg.waitForOutput('started 1');
    const { modIndex } = await fixture.create('a-common', { VALUE: 30 });
    await cg.waitForOutput('keeps running with its current values. a-common#/VALUE would replace');
    expect([cg.out, (await appliedIndex())! < modIndex]).toEqual(['started 1\n', true]);
    await fixture.update('app', {});
    await cg.waitForOutput('started 30');
  });

  it('a change that affects no variable and no file is applied without a restart', async () => {
    await fixture.create('page', { title: { en: 'a' } });
    const cg = start('agent', '--restart', '--keys', 'app,page', '--write', 'page=page.json', ...service);
    await cg.waitForOutput('started 1');
    await waitUntilApplied(await fixture.update('app', { VALUE: 1, 'no variable': 5 }));
    expect(cg.err.match(/Started \S+ \(/g)).toHaveLength(1);
    await waitUntilApplied(await fixture.update('page', { title: { en: 'b' } }));
    await eventually('a changed file restarts the service', () => cg.out === 'started 1\nstarted 1\n');
  });

  it('with --listen, a change of any field restarts the service, which may have read it from the port', async () => {
    const cg = start(...restart, '--listen', 'unix:agent.sock', ...service);
    await cg.waitForOutput('started 1');
    await waitUntilApplied(await fixture.update('app', { VALUE: 1, 'no variable': 5 }));
    await eventually('the service has restarted', () => cg.out === 'started 1\nstarted 1\n');
  });

  it('an inotify watch on a file of --write-dir sees every change', async () => {
    await start('agent', '--write-dir', 'etc').waitForOutput('Wrote');
    await waitUntilApplied(await fixture.update('app', 1));
    for (const value of [2, 3]) {
      // As file watchers do for a Kubernetes volume: on an event, read the file and watch it again.
      const watcher = watch(pathOf('etc/app.json'));
      await Promise.all([once(watcher, 'change'), fixture.update('app', value)]).finally(() => watcher.close());
      expect(shell.read('etc/app.json')).toBe(`${value}\n`);
    }
  });

  it('--once removes the previous generation of --write-dir before it exits', async () => {
    await shell.cg('agent', '--once', '--write-dir', 'etc');
    await fixture.update('app', 2);
    await shell.cg('agent', '--once', '--write-dir', 'etc');
    expect(readdirSync(pathOf('etc')).sort()).toEqual(['..data', readlinkSync(pathOf('etc/..data')), 'app.json']);
  });

  it('--once runs --reload after a change, and retries it in the next run if it failed', async () => {
    const args = ['agent', '--once', '--write', 'app=app.env', '--reload', 'test -e ok && cat app.env >> reloaded'];
    expect(await shell.cg(...args)).toMatchObject({ code: 2, err: like(/failed with exit code 1/) });
    shell.write('ok', '');
    expect([(await shell.cg(...args)).code, (await shell.cg(...args)).code]).toEqual([0, 0]);
    expect(shell.read('reloaded')).toBe('VALUE=1\n');
  });

  it('--once sends --signal, and succeeds before the service has started', async () => {
    const name = `cg-once-${process.pid.toString(36)}`;
    const args = ['agent', '--once', '--write', 'app=app.json', '--signal', `HUP:${name}`];
    expect(await shell.cg(...args)).toMatchObject({ code: 0, err: like(/no process is named/) });
    shell.write(name, 'trap "echo reloaded" HUP; echo ready; while :; do sleep 0.05; done');
    const running = start('run', 'app', '--', 'sh', name);
    await running.waitForOutput('ready');
    await fixture.update('app', 2);
    expect(await shell.cg(...args)).toMatchObject({ code: 0, err: like(/Sent SIGHUP/) });
    await running.waitForOutput('reloaded');
  });

  it.each([
    ['--write', 'app=app.json', 'app.json'],
    ['--write-dir', 'etc', 'etc/app.json'],
  ])(
    '%s keeps the mode of a file, but writes no secret into a world-readable one unasked',
    async (flag, target, file) => {
      const args = ['agent', '--once', flag, target];
      const modeOf = (): number => statSync(pathOf(file)).mode & 0o777;
      await shell.cg(...args);
      expect(modeOf()).toBe(0o600);
      chmodSync(pathOf(file), 0o644);
      await fixture.update('app', 2);
      expect([(await shell.cg(...args)).code, shell.read(file), modeOf()]).toEqual([0, '2\n', 0o644]);

      await addSecret();
      expect(await shell.cg(...args)).toMatchObject({ code: 2, err: like(/holds secrets.*--mode 0644/) });
      expect(shell.read(file)).toBe('2\n');
      expect(await shell.cg(...args, '--mode', '0640')).toMatchObject({ code: 0, err: like(/from 0644 to 0640/) });
      expect([shell.read(file), modeOf()]).toEqual([like(/hunter2/), 0o640]);
    },
  );

  it('keeps a secret out of a world-readable file if it arrives with a change, or comes from the cache', async () => {
    shell.write('app.json', '');
    chmodSync(pathOf('app.json'), 0o644);
    const args = ['agent', '--write', 'app=app.json', '--cache-dir', 'cache'];
    const cg = start(...args);
    await cg.waitForOutput('Wrote');
    await addSecret();
    await cg.waitForOutput('holds secrets');
    await cg.stop();
    // A file that may be newer than the cache would be kept in any case.
    utimesSync(pathOf('app.json'), 0, 0);
    const offline = await shell.cg(...args, '--once', '--url', `http://127.0.0.1:${await freePort()}`);
    expect(offline).toMatchObject({ code: 2, err: like(/holds secrets/) });
    expect([shell.read('app.json'), shell.read('cache/.gitignore')]).toEqual([like(/"VALUE": 1/), '*\n']);
  });

  it.each([
    ['agent', '--once', '--write', 'app=link.json'],
    ['types', '--out', 'link.json'],
  ])('cg %s writes through a dangling symbolic link', async (...args) => {
    mkdirSync(pathOf('real'));
    symlinkSync('real/next.json', pathOf('link.json'));
    symlinkSync('target.json', pathOf('real/next.json'));
    expect(await shell.cg(...args)).toMatchObject({ code: 0 });
    expect(readlinkSync(pathOf('link.json'))).toBe('real/next.json');
    expect(shell.read('real/target.json')).not.toBe('');
  });
});
