import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually } from '../../../support/common/eventually';
import { itUnless, withoutProc } from '../../../support/runner/skip-reasons';
import { CommandAction } from '../../../../apps/cli/src/agent/reload/command-action';
import { findProcesses } from '../../../../apps/cli/src/agent/reload/processes';
import { SignalAction } from '../../../../apps/cli/src/agent/reload/signal-action';

const folder = mkdtempSync(join(tmpdir(), 'agent-reload-'));
const shutdown = new AbortController();
afterAll(() => {
  shutdown.abort();
  rmSync(folder, { recursive: true, force: true });
});
const { signal } = shutdown;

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
    const marker = join(folder, 'server');
    expect(await run(`sleep 300 & echo $! > ${marker}`)).toContain('exit code 0');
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
});
