import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { CommandLine, like } from '../support/cli/command-line';
import { eventually } from '../support/common/eventually';
import { describeUnless, itUnless, machineLimit, withoutTools } from '../support/runner/skip-reasons';
import {
  asPid1,
  childrenOf,
  killProcessesIn,
  processesIn,
  server,
  Supervisor,
  withoutPidNamespaces,
} from '../support/cli/supervision';
import { aWorld, type TestProject, type World } from '../support/node/world';

const outputDir = join('dist', 'standalone');
const archive = 'cg-linux-x64.tar.gz';
const isSupportedPlatform = process.platform === 'linux' && process.arch === 'x64';
const skipReason = isSupportedPlatform
  ? withoutTools('npm', 'sha256sum', 'tar', 'x86_64-linux-gnu-strip', 'patchelf', 'dpkg-query')
  : machineLimit('it needs Linux on x64');

describeUnless(skipReason, 'the standalone cg binary, without Node installed', () => {
  let world: World;
  let project: TestProject;
  let shell: CommandLine;

  beforeAll(async () => {
    execFileSync('npm', ['run', '--silent', 'build:standalone', '--', 'x64'], { stdio: 'pipe' });
    world = await aWorld();
    project = await world.aProject();
    await world.aConfig(project, await world.aSchema(), 'app', { port: 8443 });
    shell = new CommandLine({ CG_URL: world.url, CG_TOKEN: world.admin.accessToken, CG_PROJECT: project.name });
    execFileSync('tar', ['-xzf', join(outputDir, archive), '-C', shell.folder]);
    process.env['TEST_CG'] = join(shell.folder, 'cg');
    // The PATH contains only sh.
    mkdirSync(join(shell.folder, 'bin'));
    symlinkSync('/bin/sh', join(shell.folder, 'bin', 'sh'));
  }, 600_000);
  afterAll(async () => {
    delete process.env['TEST_CG'];
    if (shell) killProcessesIn(shell);
    shell?.remove();
    await world?.close();
  });
  const cg = (...args: readonly string[]) =>
    // cg must ignore NODE_OPTIONS, which is meant for the service.
    shell.with({ PATH: join(shell.folder, 'bin'), NODE_OPTIONS: '--require ./tracing-of-the-service.js' }, '', ...args);

  it('matches its checksum, and includes all licenses', () => {
    expect(execFileSync('sha256sum', ['--check', `${archive}.sha256`], { cwd: outputDir, encoding: 'utf8' })).toBe(
      `${archive}: OK\n`,
    );
    const licences = shell.read('LICENSES.txt');
    for (const name of [/^cg$/m, /^commander \d/m, /^Node$/m, /^- V8,/m]) expect(licences).toMatch(name);
  });

  it('reports the release version, and reads configs without printing Node warnings', async () => {
    const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { version: string };
    expect(await cg('--version')).toEqual({ code: 0, out: `${version}\n`, err: '' });
    expect(await cg('get', 'app#/port')).toEqual({ code: 0, out: '8443\n', err: '' });
    expect(await cg('get', 'nothing')).toMatchObject({ code: 2, err: like(/nothing/) });
  });

  it('runs as an agent for a service', async () => {
    shell.write('key', project.apiKey);
    const args = ['--api-key-file', 'key', '--app', 'shop', '--listen', '127.0.0.1:0', '--write', 'app=app.yaml'];
    const service = 'read -r line < app.yaml; echo "$line"; exit 3';
    expect(await cg('agent', ...args, '--', 'sh', '-c', service)).toEqual({
      code: 3,
      out: 'port: 8443\n',
      err: like(/Listening on 127[^]*Watching 1 config/),
    });
  });

  it('has the request counter', async () => {
    shell.write('key', project.apiKey);
    const service = [process.execPath, '-e', 'require("node:http").createServer().listen(0, "127.0.0.1")'];
    const args = ['agent', '--api-key-file', 'key', '--app', 'shop', '--count-requests', '--', ...service];
    const agent = Supervisor.start(shell, args);
    await agent.waitForOutput('Counting the requests of the service.');
    expect(await agent.stop()).toBe(0);
  });

  it('forwards SIGUSR1 without opening a debugger, and stops every process of a service', async () => {
    const run = Supervisor.start(shell, ['run', 'app', '--', 'sh', '-c', `${server} fork; exit $?`]);
    await run.waitForOutput('worker has');
    run.child.kill('SIGUSR1');
    await run.waitForOutput('server SIGUSR1');
    expect([await run.stop(), processesIn(shell), run.err]).toEqual(['SIGTERM', [], '']);
  });

  itUnless(withoutPidNamespaces(), 'reaps orphans as PID 1, and stops cleanly', async () => {
    shell.write('key', project.apiKey);
    const args = ['agent', '--api-key-file', 'key', '--app', 'shop', '--', 'sh', '-c', `(true &); ${server}; exit $?`];
    const agent = Supervisor.start(shell, args, asPid1);
    await agent.waitForOutput('server has');
    const [init = NaN] = childrenOf(agent.child.pid);
    await eventually('the agent is the only child of PID 1', (seen) => seen(childrenOf(init)).length === 1);
    process.kill(init, 'SIGTERM');
    expect(await agent.exited).toBe(0);
    expect(agent.err).not.toContain('warning');
  });

  it('runs programs, and provides shell completion', async () => {
    const script = 'command -v node; echo "$port"; exit 3';
    expect(await cg('run', 'app', '--', 'sh', '-c', script)).toEqual({ code: 3, out: '8443\n', err: '' });
    expect((await cg('completion', 'bash')).out).toMatch(/\bcg complete -- /);
    expect((await cg('complete', '--', 'get', 'a')).out).toMatch(/^app\t/);
  });
});
