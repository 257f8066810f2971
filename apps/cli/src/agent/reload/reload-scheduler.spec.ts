import { execFileSync, spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually } from '../../../../../test/support/eventually';
import { itUnless, withoutProc } from '../../../../../test/support/skip-reasons';
import { AgentLog } from '../agent-log';
import { CommandAction } from './command-action.later';
import { findProcesses } from './processes';
import type { ReloadAction } from './reload-scheduler';
import { ReloadScheduler } from './reload-scheduler';
import { SignalAction } from './signal-action';

const folder = mkdtempSync(join(tmpdir(), 'agent-reload-'));
const shutdown = new AbortController();
afterAll(() => {
  shutdown.abort();
  rmSync(folder, { recursive: true, force: true });
});
const { signal } = shutdown;

describe('ReloadScheduler', () => {
  /** An action that the test completes manually. */
  class ManualAction implements ReloadAction {
    readonly runs: ((reason?: string) => void)[] = [];

    run(): Promise<string> {
      return new Promise((resolve, reject) => {
        this.runs.push((reason) => (reason === undefined ? resolve('Done.') : reject(new Error(reason))));
      });
    }
  }

  it('batches changes, reruns for changes made during a run, and retries failed actions', async () => {
    const [first, second] = [new ManualAction(), new ManualAction()];
    const logged: string[] = [];
    const log = new AgentLog('text', (line) => void logged.push(line.replace(/^\S+ /, '').trimEnd()));
    const done: number[] = [];
    const onDone = async (sequence: number): Promise<void> => void done.push(sequence);
    const reloads = new ReloadScheduler([first, second], { log, spreadMs: 0, random: () => 0, onDone });
    void reloads.run(signal);
    reloads.schedule();
    reloads.schedule();
    await eventually('the first run', () => first.runs.length === 1);
    reloads.schedule();
    first.runs[0]?.();
    await eventually('the second action', () => second.runs.length === 1);
    second.runs[0]?.('It failed.');
    await eventually('the run for the later change', () => first.runs.length === 2);
    expect([reloads.isDone(2), reloads.isDone()]).toEqual([false, false]);
    first.runs[1]?.();
    await eventually('the second action again', () => second.runs.length === 2);
    second.runs[1]?.('It failed again.');
    await eventually('the third attempt', () => second.runs.length === 3);
    // Actions that succeeded are not repeated.
    expect(first.runs).toHaveLength(2);
    second.runs[2]?.();
    await eventually('all is done', () => reloads.isDone());
    expect(done).toEqual([3]);
    expect(logged).toEqual([
      'Done.',
      expect.stringMatching(/^warning: It failed\. Retrying in /),
      'Done.',
      expect.stringMatching(/^warning: It failed again\. Retrying in /),
      'Done.',
    ]);
  });
});

describe('CommandAction', () => {
  const run = (command: string, timeoutMs = 60_000): Promise<string> =>
    new CommandAction(command, timeoutMs).run(0, signal);

  it('reports the exit code and output', async () => {
    expect(await run('echo fine; echo "not all" >&2')).toBe(
      'echo fine; echo "not all" >&2: exit code 0. Output: fine\nnot all',
    );
    await expect(run('echo broken; exit 7')).rejects.toThrow('failed with exit code 7. Output: broken');
    await expect(run('no-such-program')).rejects.toThrow('failed with exit code 127.');
  });

  it('terminates the command and its children on timeout', async () => {
    const marker = join(folder, 'pid');
    const command = `sh -c 'echo $$ > ${marker}; trap "" TERM; while :; do sleep 0.05; done' & sleep 600`;
    await expect(run(command, 300)).rejects.toThrow('terminated because it timed out.');
    const pid = Number(readFileSync(marker, 'utf8'));
    await eventually('the child has exited', async () => !(await isAlive(pid)));
  });

  it('does not wait for a server that the command started', async () => {
    const startedAt = performance.now();
    const marker = join(folder, 'server');
    await run(`sleep 300 & echo $! > ${marker}`);
    expect(performance.now() - startedAt).toBeLessThan(300_000);
    process.kill(Number(readFileSync(marker, 'utf8')));
  });

  const isAlive = async (pid: number): Promise<boolean> =>
    (await findProcesses('sh')).concat(await findProcesses('sleep')).some((entry) => entry.pid === pid);
});

describe('SignalAction', () => {
  const children: ChildProcess[] = [];
  afterEach(() => children.splice(0).forEach((child) => child.kill('SIGKILL')));

  /** Starts a program with a unique name, and captures its output. */
  async function startProgram(
    name: string,
    prologue = 'trap "echo HUP" HUP',
  ): Promise<{ readonly pid: number; readonly output: () => string }> {
    const path = join(folder, name);
    writeFileSync(path, `#!/bin/sh\n${prologue}\necho ready\nwhile :; do sleep 0.05; done\n`, { mode: 0o755 });
    const child = spawn(path, { stdio: ['ignore', 'pipe', 'ignore'] });
    children.push(child);
    let output = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => (output += text));
    await eventually('it is ready', () => output.includes('ready'));
    return { pid: child.pid ?? 0, output: () => output };
  }

  itUnless(withoutProc, 'signals all matching processes, except those started after the change', async () => {
    const name = `cg-${process.pid.toString(36)}-a`;
    const action = new SignalAction({ signal: 'SIGHUP', process: name });
    await expect(action.run(performance.now())).rejects.toThrow(`Cannot send SIGHUP: no process is named ${name}`);
    const before = performance.now();
    const [first, second] = [await startProgram(name), await startProgram(name)];
    expect(await action.run(before - 10_000)).toContain('so SIGHUP is not needed');
    expect(await action.run(performance.now())).toMatch(/^Sent SIGHUP to /);
    await eventually('both have received it', () => [first, second].every(({ output }) => output() === 'ready\nHUP\n'));
  });

  itUnless(withoutProc, 'does not send the signal until the process has a handler for it', async () => {
    const name = `cg-${process.pid.toString(36)}-b`;
    // The shell waits without starting programs: it blocks all signals while it forks, which looks like a handler.
    const gate = join(folder, 'go');
    execFileSync('mkfifo', [gate]);
    const { output } = await startProgram(name, `echo ready; read line < "${gate}"; trap "echo HUP" HUP; echo on`);
    const action = new SignalAction({ signal: 'SIGHUP', process: name });
    await expect(action.run(performance.now())).rejects.toThrow(
      'has no handler for SIGHUP, so the signal would kill it.',
    );
    writeFileSync(gate, '\n');
    await eventually('the handler is installed', () => output().includes('on\n'));
    await action.run(performance.now());
    await eventually('the signal is received', () => output().includes('HUP'));
  });

  it('matches only the topmost process of a tree, and matches truncated names', async () => {
    const proc = join(folder, 'proc');
    const add = (pid: number, parent: number, name: string, command: string, state = 'S'): void => {
      mkdirSync(join(proc, String(pid)), { recursive: true });
      const rest = [state, parent, ...Array.from({ length: 17 }, () => 0), 100, 0].join(' ');
      writeFileSync(join(proc, String(pid), 'stat'), `${pid} (${name}) ${rest}\n`);
      writeFileSync(join(proc, String(pid), 'cmdline'), command);
    };
    add(10, 1, 'nginx', 'nginx: master process /usr/sbin/nginx');
    add(11, 10, 'nginx', 'nginx: worker process');
    add(12, 1, 'a ) b (c', '/srv/shop\0--port\0');
    add(13, 1, 'long-name-of-a-', '/srv/long-name-of-a-service\0');
    add(14, 1, 'nginx', '', 'Z');
    add(15, 1, 'MainThread', '/usr/bin/node\0server.js\0');
    add(16, 1, 'python3', '/usr/bin/python3\0/srv/shop.py\0');
    add(17, 1, 'vi', 'vi\0shop.py\0');
    mkdirSync(join(proc, 'sys'), { recursive: true });
    const pids = async (name: string): Promise<readonly number[]> =>
      (await findProcesses(name, proc)).map(({ pid }) => pid);
    expect(await pids('nginx')).toEqual([10]);
    expect([await pids('shop'), await pids('a ) b (c')]).toEqual([[12], [12]]);
    expect(await pids('shop.py')).toEqual([16]);
    expect([await pids('long-name-of-a-service'), await pids('node'), await pids('apache')]).toEqual([[13], [15], []]);
  });
});
