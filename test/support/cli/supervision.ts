import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, readlinkSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import type { CommandLine } from './command-line';
import { eventually } from '../common/eventually';
import { machineLimit, type SkipReason } from '../runner/skip-reasons';

/** The shell command that starts the test service. */
export const server = `'${process.execPath}' '${join(__dirname, 'supervised-server.cjs')}'`;

/** Runs a command as PID 1 of a new PID namespace, as a container runtime does. */
export const asPid1 = ['unshare', '--map-root-user', '--pid', '--fork', '--mount-proc'] as const;

export function withoutPidNamespaces(): SkipReason {
  const [name, ...args] = asPid1;
  return spawnSync(name, [...args, 'true']).status === 0
    ? undefined
    : machineLimit('unshare cannot create a PID namespace here');
}

/** A running `cg` process, with the output that it and its service have produced so far. */
export class Supervisor {
  out = '';
  err = '';
  /**
   * Resolves with the exit code or the terminating signal. Does not wait for the output streams, which leftover
   * processes could keep open.
   */
  readonly exited: Promise<number | NodeJS.Signals>;

  constructor(readonly child: ChildProcess) {
    child.stdout?.setEncoding('utf8').on('data', (text: string) => (this.out += text));
    child.stderr?.setEncoding('utf8').on('data', (text: string) => (this.err += text));
    this.exited = once(child, 'exit').then(([code, signal]) => (code ?? signal) as number | NodeJS.Signals);
  }

  /** Starts `cg` without a terminal, optionally through a launcher such as `asPid1`. */
  static start(shell: CommandLine, args: readonly string[], launcher: readonly string[] = []): Supervisor {
    const { command, options } = shell.invocation(args);
    const [name = '', ...rest] = [...launcher, ...command];
    return new Supervisor(spawn(name, rest, { ...options, detached: true }));
  }

  /** Waits for the text to appear on stdout or stderr. */
  async waitForOutput(text: string): Promise<void> {
    await eventually(`it prints ${text}`, (seen) => {
      const output = seen(this.out + this.err);
      if (output.includes('EADDRINUSE')) throw new Error(`Two instances of the service are running:\n${output}`);
      return output.includes(text);
    });
  }

  stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<number | NodeJS.Signals> {
    this.child.kill(signal);
    return this.exited;
  }
}

/**
 * Returns the live processes that a test started. Finds them by working directory, independently of how cg tracks them.
 */
export function processesIn({ folder }: CommandLine): readonly { readonly pid: number; readonly command: string }[] {
  const directory = realpathSync(folder);
  return readdirSync('/proc').flatMap((pid) => {
    try {
      if (!/^\d+$/.test(pid) || readlinkSync(`/proc/${pid}/cwd`) !== directory) return [];
      return [{ pid: Number(pid), command: readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ') }];
    } catch {
      return [];
    }
  });
}

export function killProcessesIn(shell: CommandLine): void {
  for (const { pid } of processesIn(shell))
    try {
      process.kill(pid, 'SIGKILL');
    } catch {
      // The process has exited since the scan.
    }
}

/** Returns the children of a process, including zombies. */
export const childrenOf = (parent: number | undefined): readonly number[] =>
  readdirSync('/proc').flatMap((pid) => {
    try {
      const isChild = /^\d+$/.test(pid) && readFileSync(`/proc/${pid}/status`, 'utf8').includes(`PPid:\t${parent}\n`);
      return isChild ? [Number(pid)] : [];
    } catch {
      return [];
    }
  });
