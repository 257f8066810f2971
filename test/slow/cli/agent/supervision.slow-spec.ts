import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { CommandLine } from '../../../support/cli/command-line';
import { eventually } from '../../../support/common/eventually';
import {
  describeUnless,
  itUnless,
  machineLimit,
  withoutProc,
  withoutTools,
} from '../../../support/runner/skip-reasons';
import { sharedWorld } from '../../../support/runner/shared-node';
import {
  asPid1,
  childrenOf,
  killProcessesIn,
  processesIn,
  server,
  Supervisor,
  withoutPidNamespaces,
} from '../../../support/cli/supervision';
import { WatchFixture } from '../../../support/delivery/watch-fixture';

let fixture: WatchFixture;
let shell: CommandLine;

const agentArgs = ['agent', '--restart', '--keys', 'app'];
const start = (...args: readonly string[]): Supervisor => Supervisor.start(shell, args);
/** A start script that remains the parent of its server. */
const script = (command: string): readonly string[] => ['--', 'sh', '-c', `${command}; exit $?`];
const serverPids = (): readonly number[] =>
  processesIn(shell).flatMap(({ pid, command }) => (/^\S+ \S+supervised-server/.test(command) ? [pid] : []));
const isSleeping = (): boolean => processesIn(shell).some(({ command }) => command.startsWith('sleep'));

/** Starts `cg` on its own terminal. The test types into `child.stdin`. */
function startOnTerminal(...args: readonly string[]): Supervisor {
  const { command, options } = shell.invocation(args);
  const line = command.map((word) => `'${word.replaceAll("'", `'\\''`)}'`).join(' ');
  return new Supervisor(spawn('script', ['-qec', `exec ${line}`, '/dev/null'], options));
}

/** Changes the config, and checks that every process of the old service was replaced. */
async function expectRestart(cg: Supervisor, lastProcess: 'server' | 'worker'): Promise<void> {
  await cg.waitForOutput(`${lastProcess} has 1`);
  const old = serverPids();
  expect(old).toHaveLength(lastProcess === 'worker' ? 2 : 1);
  await fixture.update('app', { VALUE: 2 });
  await cg.waitForOutput(`${lastProcess} has 2`);
  expect(serverPids().filter((pid) => old.includes(pid))).toEqual([]);
}

describeUnless(withoutProc, 'cg as a process supervisor', () => {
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
      SHELL: '/bin/sh',
      npm_config_update_notifier: 'false',
    });
    shell.write('key', fixture.project.apiKey);
    shell.write('package.json', JSON.stringify({ scripts: { start: server } }));
    await fixture.create('app', { VALUE: 1 });
  });
  afterEach(() => {
    killProcessesIn(shell);
    shell.remove();
  });

  describe('the agent leaves no process after a restart or a stop', () => {
    it.each([
      ['a start script', script(server), 'server'],
      ['a forking server', ['--', 'sh', '-c', `exec ${server} fork`], 'worker'],
      ['a script that clears the environment', script(`(env -i VALUE=$VALUE ${server} &); sleep 600`), 'server'],
      ['a script that starts a daemon', script(`(setsid ${server} fork &); sleep 600`), 'worker'],
    ] as const)('behind %s', async (_, command, last) => {
      const cg = start(...agentArgs, ...command);
      await expectRestart(cg, last);
      expect(await cg.stop()).toBe(0);
      expect(processesIn(shell)).toEqual([]);
    });

    it.each([
      ['a forking server that ignores SIGTERM', `exec ${server} fork stubborn`],
      ['a start script whose server ignores SIGTERM', `${server} fork stubborn`],
    ])('behind %s', async (_, command) => {
      const cg = start(...agentArgs, '--stop-timeout', '200ms', ...script(command));
      await expectRestart(cg, 'worker');
      await cg.waitForOutput('did not exit within 0.2 s');
      expect(await cg.stop()).toBe(137);
      expect(processesIn(shell)).toEqual([]);
    });

    itUnless(withoutTools('script'), 'on a terminal, with Ctrl-C', async () => {
      const cg = startOnTerminal(...agentArgs, ...script(`(${server} fork &); sleep 600`));
      await expectRestart(cg, 'worker');
      cg.child.stdin?.write('\x03');
      expect(await cg.exited).toBe(130);
      expect(processesIn(shell)).toEqual([]);
    });
  });

  describe("the agent lets a worker finish its job, and signals the worker's parent once", () => {
    const pool = `${server} fork patient`;

    it.each([
      ['directly', ['--', 'sh', '-c', `exec ${pool}`]],
      ['behind a start script, which then runs nothing else', script(`${pool}; echo continued`)],
      ['behind a script with a trap', script(`trap 'exit 143' TERM; ${pool}; echo continued`)],
      ['behind a pipe', script(`${pool} | cat`)],
      ['behind npm', ['--', 'npm', 'start', '--silent', 'fork', 'patient']],
    ])('%s', async (_, command) => {
      const cg = start(...agentArgs, '--stop-timeout', '10m', ...command);
      const lifeOf = (value: number): string =>
        `server has ${value}\nworker has ${value}\nserver SIGTERM\nworker finished its job\n`;
      await cg.waitForOutput('worker has 1');
      await fixture.update('app', { VALUE: 2 });
      await cg.waitForOutput('server SIGTERM');
      shell.write('finish', '');
      await cg.waitForOutput('worker has 2');
      cg.child.kill('SIGTERM');
      await cg.waitForOutput('worker has 2\nserver SIGTERM');
      shell.write('finish', '');
      expect(await cg.exited).toBe(0);
      await cg.waitForOutput(lifeOf(2));
      expect([cg.out, processesIn(shell)]).toEqual([lifeOf(1) + lifeOf(2), []]);
    });
  });

  describe('the agent', () => {
    it('signals a worker itself, before the timeout, if its parent does not forward the signal', async () => {
      const cg = start(...agentArgs, '--stop-timeout', '8s', ...script(`${server} fork patient`));
      await expectRestart(cg, 'worker');
      expect(cg.err).not.toContain('SIGKILL');
    });

    it('stops a process that a start script waits for, once the server has exited', async () => {
      const cg = start(...agentArgs, ...script(`trap 'exit 0' TERM; ${server} & sleep 600`));
      await cg.waitForOutput('server has 1');
      await eventually(isSleeping);
      expect([await cg.stop(), processesIn(shell)]).toEqual([0, []]);
    });

    it('waits for the graceful shutdown of a server whose start script has exited, and signals it once', async () => {
      const cg = start(...agentArgs, ...script(`${server} slow`));
      await cg.waitForOutput('server has 1');
      cg.child.kill('SIGTERM');
      await cg.waitForOutput('server SIGTERM');
      await cg.waitForOutput('sh exited');
      expect([cg.child.exitCode, serverPids().length]).toEqual([null, 1]);
      shell.write('finish', '');
      expect(await cg.exited).toBe(0);
      expect(cg.out).toBe('server has 1\nserver SIGTERM\n');
    });

    it('stops the workers of a service that has crashed', async () => {
      const cg = start(...agentArgs, ...script(`${server} fork & read -r line; exit 3`));
      await cg.waitForOutput('worker has 1');
      cg.child.stdin?.write('\n');
      expect(await cg.exited).toBe(3);
      expect(processesIn(shell)).toEqual([]);
    });

    it('warns that it cannot supervise a command that daemonizes and exits', async () => {
      const cg = start(...agentArgs, ...script(`setsid ${server} & read -r line`));
      await cg.waitForOutput('server has 1');
      cg.child.stdin?.write('\n');
      expect(await cg.exited).toBe(0);
      await cg.waitForOutput(`sh left a daemon running (${serverPids().join()}), which the agent cannot supervise.`);
    });

    it('ignores SIGUSR1 and SIGUSR2 when it has no service, and opens no debugger', async () => {
      const cg = start('agent', '--write', 'app=app.json');
      await cg.waitForOutput('Wrote');
      for (const signal of ['SIGUSR1', 'SIGUSR2'] as const) {
        cg.child.kill(signal);
        await cg.waitForOutput(`Ignored ${signal}`);
      }
      expect(await cg.stop()).toBe(0);
      expect(cg.err).not.toMatch(/debugger|inspector/i);
    });

    it('stops a reload command that times out, including a daemon that it started', async () => {
      const reload = `test -e ran && exit; touch ran; (setsid sleep 600 &); sleep 600`;
      const cg = start('agent', '--write', 'app=app.json', '--reload', reload, '--reload-timeout', '300ms');
      await cg.waitForOutput('it timed out');
      expect(await cg.stop()).toBe(0);
      expect(processesIn(shell)).toEqual([]);
    });

    it('--once stops its reload command on SIGTERM', async () => {
      const cg = start('agent', '--once', '--write', 'app=app.json', '--reload', 'touch started; sleep 600; true');
      await eventually(() => existsSync(join(shell.folder, 'started')) || cg.child.exitCode !== null);
      expect(await cg.stop()).toBe('SIGTERM');
      expect(processesIn(shell)).toEqual([]);
    });
  });

  describe.each(['agent', 'run'])('cg %s', (name) => {
    const command = name === 'agent' ? agentArgs : ['run', 'app'];

    it.each([
      ['a start script', script(`${server} fork`)],
      ['npm start', ['--', 'npm', 'start', '--silent', 'fork']],
    ])('forwards signals to the server behind %s but not to its worker, and opens no debugger', async (_, service) => {
      const cg = start(...command, ...service);
      await cg.waitForOutput('worker has 1');
      for (const signal of ['SIGUSR1', 'SIGUSR2', 'SIGHUP', 'SIGWINCH', 'SIGALRM'] as const) {
        cg.child.kill(signal);
        await cg.waitForOutput(`server ${signal}`);
      }
      // systemd counts both as a clean stop, unlike exit code 143.
      expect(await cg.stop()).toBe(name === 'agent' ? 0 : 'SIGTERM');
      expect(processesIn(shell)).toEqual([]);
      expect(cg.out + cg.err).not.toMatch(/worker SIG|debugger|inspector/i);
    });

    it('kills its service when it is killed itself', async () => {
      const cg = start(...command, ...script(`${server} fork`));
      await cg.waitForOutput('worker has 1');
      await cg.stop('SIGKILL');
      await eventually('no process is left', (seen) => seen(processesIn(shell)).length === 0);
    });
  });

  describe('cg run', () => {
    it('leaves background processes running if the command exits by itself', async () => {
      const cg = start('run', 'app', ...script(`${server} & true`));
      expect(await cg.exited).toBe(0);
      await cg.waitForOutput('server has 1');
      expect(serverPids()).toHaveLength(1);
    });

    itUnless(withoutTools('script'), 'lets the command read stdin and prompt on /dev/tty', async () => {
      const prompts = 'echo name?; read -r name; echo word? > /dev/tty; read -r word < /dev/tty; echo "$name:$word"';
      const cg = startOnTerminal('run', 'app', ...script(prompts));
      await cg.waitForOutput('name?');
      cg.child.stdin?.write('ada\n');
      await cg.waitForOutput('word?');
      cg.child.stdin?.write('sesame\n');
      await cg.waitForOutput('ada:sesame');
      expect(await cg.exited).toBe(0);
    });

    itUnless(withoutTools('script'), 'lets Ctrl-C reach a server once, and stops a job that ignores it', async () => {
      const cg = startOnTerminal('run', 'app', ...script(`sleep 600 & ${server} slow & wait`));
      await cg.waitForOutput('server has 1');
      cg.child.stdin?.write('\x03');
      await cg.waitForOutput('server SIGINT');
      await eventually('the job is stopped', () => !isSleeping());
      shell.write('finish', '');
      expect(await cg.exited).toBe(130);
      expect(cg.out.match(/server SIG\w+/g)).toEqual(['server SIGINT']);
      expect(processesIn(shell)).toEqual([]);
    });

    itUnless(withoutTools('script'), 'stops the jobs if Ctrl-C kills the command before cg sees it', async () => {
      // Delivers SIGINT as the terminal would, except that cg gets it only after it has reaped the script.
      const ctrlC = 'kill -INT $! $$; while kill -0 $$ 2>/dev/null; do :; done; kill -INT $PPID';
      const cg = startOnTerminal(
        'run',
        'app',
        ...script(`sleep 600 & ${server} slow & read -r line; (${ctrlC}) & wait`),
      );
      await cg.waitForOutput('server has 1');
      cg.child.stdin?.write('\n');
      await cg.waitForOutput('server SIGINT');
      await eventually('the job is stopped', () => !isSleeping());
      shell.write('finish', '');
      expect(await cg.exited).toBe(130);
      expect(cg.out.match(/server SIG\w+/g)).toEqual(['server SIGINT']);
    });
  });

  describeUnless(withoutPidNamespaces(), 'as PID 1', () => {
    const initOf = (cg: Supervisor): number => childrenOf(cg.child.pid)[0] ?? NaN;
    const withoutExecve =
      'execve' in process || process.env['TEST_CG'] ? undefined : machineLimit('this Node has no process.execve');

    itUnless(withoutExecve, 'the agent reaps orphans, forwards signals, restarts, and stops cleanly', async () => {
      const cg = Supervisor.start(shell, [...agentArgs, ...script(`(true &); (true &); ${server} fork`)], asPid1);
      await expectRestart(cg, 'worker');
      await eventually('PID 1 has no zombies', (seen) => {
        const live = processesIn(shell).map(({ pid }) => pid);
        return seen(childrenOf(initOf(cg))).every((pid) => live.includes(pid));
      });
      process.kill(initOf(cg), 'SIGUSR1');
      await cg.waitForOutput('server SIGUSR1');
      process.kill(initOf(cg), 'SIGTERM');
      expect(await cg.exited).toBe(0);
      expect(cg.err).not.toMatch(/warning|debugger/i);
    });

    itUnless(
      withoutExecve,
      "logs that the command writes to the standard error of PID 1 reach the container's",
      async () => {
        // A container runtime provides a pipe or a file. Node provides a socket, which cannot be opened through /proc.
        const withLogFile = ['sh', '-c', 'exec "$@" 2>>log', 'sh', ...asPid1];
        const cg = Supervisor.start(shell, [...agentArgs, ...script('echo linked >> /proc/1/fd/2')], withLogFile);
        expect(await cg.exited).toBe(0);
        expect(shell.read('log')).toContain('\nlinked\n');
      },
    );

    it('a SIGTERM that arrives while Node loads keeps the service from starting', async () => {
      shell.write('early-signal.cjs', "if (process.pid === 1) process.kill(1, 'SIGTERM');");
      const launcher = ['env', 'NODE_OPTIONS=--require ./early-signal.cjs', ...asPid1];
      const cg = Supervisor.start(shell, [...agentArgs, ...script('echo started')], launcher);
      expect([await cg.exited, cg.out]).toEqual([143, '']);
    });

    it('cg run passes through stdin, the exact environment and the exit code', async () => {
      const print = `process.stdin.pipe(process.stdout); console.log(JSON.stringify(process.env)); process.exitCode = 7`;
      const environmentOf = async (launcher: readonly string[]): Promise<unknown> => {
        const variables = ['env', 'spring.profile=a b', 'IFS=x', 'pid=kept'];
        const cg = Supervisor.start(
          shell,
          ['run', 'app', '--', process.execPath, '-e', print],
          [...variables, ...launcher],
        );
        cg.child.stdin?.end('typed');
        await cg.waitForOutput('typed');
        expect(await cg.exited).toBe(7);
        return JSON.parse(cg.out.replace('typed', '').replace(/CG_TREE_\w+/, 'CG_TREE'));
      };
      expect(await environmentOf(asPid1)).toEqual(await environmentOf([]));
    });

    it.each([
      ['agent --once', ['agent', '--once', '--wait', '10m', '--write', 'app=app.json']],
      ['any other command', ['get', 'app']],
    ])('%s exits on SIGTERM while it waits for a node', async (_, args) => {
      let isContacted = false;
      const silent = createServer((socket) => {
        isContacted = true;
        socket.on('error', () => undefined).resume();
      });
      await new Promise<void>((resolve) => silent.listen(0, '127.0.0.1', resolve));
      const url = `CG_URL=http://127.0.0.1:${(silent.address() as AddressInfo).port}`;
      const cg = Supervisor.start(shell, args, ['env', url, ...asPid1]);
      await eventually(() => isContacted).finally(() => silent.close());
      process.kill(initOf(cg), 'SIGTERM');
      expect(await cg.exited).toBe(143);
    });
  });
});
