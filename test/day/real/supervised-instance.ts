import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdirSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type { Reaper } from '../../cluster/processes/reaper';
import { supervisorDelayMs } from '../world';
import type { Command } from './setups';
import { parseEdits } from './truth-log';
import type { TruthLog } from './truth-log';

const stopTimeoutMs = 30_000;
const exitPollMs = 100;

/**
 * Runs one instance as systemd does with `Restart=always`, and records the life of its service, which is the agent's
 * child if there is an agent. A service ends when it begins to shut down, because it says goodbye before it exits.
 */
export class SupervisedInstance {
  #child: ChildProcess | undefined;
  #serviceState: 'starting' | 'ready' | 'ended' = 'ended';
  #isStopping = false;
  #restartTimer: NodeJS.Timeout | undefined;
  #exitPoller: NodeJS.Timeout | undefined;

  constructor(
    private readonly name: string,
    private readonly directory: string,
    private readonly command: Command,
    private readonly truth: TruthLog,
    private readonly reaper: Reaper,
  ) {
    mkdirSync(`${directory}/cache`, { recursive: true });
  }

  start(): void {
    this.#isStopping = false;
    const { program, args, variables } = this.command;
    const env = { PATH: process.env['PATH'], ...variables };
    // Linux shares the CPU by process session, so a starting service cannot starve the nodes or the other instances.
    const child = spawn(program, args, { cwd: this.directory, env, detached: true });
    this.reaper.watch(child);
    this.#child = child;
    for (const input of [child.stdout, child.stderr]) createInterface({ input }).on('line', (line) => this.#read(line));
    child.once('close', (code, signal) => {
      this.#log(`exited: ${code ?? signal}`);
      this.#child = undefined;
      this.#recordEnd();
      if (!this.#isStopping) this.#restartTimer = setTimeout(() => this.start(), supervisorDelayMs);
    });
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    this.truth.addInstanceEvent({ instance: this.name, kind: 'stopped' });
    clearTimeout(this.#restartTimer);
    const child = this.#child;
    if (!child) return;
    this.#log('sending SIGTERM');
    this.#recordEnd();
    const timer = setTimeout(() => child.kill('SIGKILL'), stopTimeoutMs);
    child.kill('SIGTERM');
    await once(child, 'close');
    clearTimeout(timer);
  }

  #read(line: string): void {
    this.#log(line);
    const [prefix, event, ...words] = line.split(' ');
    if (prefix !== 'day') return;
    const instance = this.name;
    if (event === 'started') this.#recordStart(Number(words[0]), parseEdits(words[1]));
    if (event === 'applied' && this.#serviceState !== 'ended')
      this.truth.addInstanceEvent({ instance, kind: 'applied', edits: parseEdits(words[0]) });
    if (event === 'crashing') this.#recordEnd('crash');
    if (event === 'closing') this.#recordEnd();
    // Each worker of a pool prints this.
    if (event === 'ready' && this.#serviceState === 'starting') {
      this.#serviceState = 'ready';
      this.truth.addInstanceEvent({ instance, kind: 'ready' });
    }
  }

  #recordStart(pid: number, edits: readonly string[]): void {
    this.#recordEnd();
    this.#serviceState = 'starting';
    this.truth.addInstanceEvent({ instance: this.name, kind: 'started', edits });
    // Only an agent is told when its child exits. Waiting for the next poll lets the service's last lines arrive.
    let hasExited = false;
    this.#exitPoller = setInterval(() => {
      if (hasExited) this.#recordEnd();
      else hasExited = !isRunning(pid);
    }, exitPollMs);
  }

  #recordEnd(cause: 'turn' | 'stop' | 'crash' = this.#isStopping ? 'stop' : 'turn'): void {
    if (this.#serviceState === 'ended') return;
    this.truth.addInstanceEvent({ instance: this.name, kind: 'ended', cause });
    this.#serviceState = 'ended';
    clearInterval(this.#exitPoller);
  }

  #log(line: string): void {
    appendFileSync(`${this.directory}/log`, `${new Date().toISOString()} ${line}\n`);
  }
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
