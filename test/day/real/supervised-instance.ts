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

/** The process of the app itself, which is the agent's child if there is an agent. */
interface Service {
  readonly pid: number;
  state: 'starting' | 'ready' | 'crashing';
}

const stopTimeoutMs = 30_000;
const exitPollMs = 100;

/** Runs one instance as systemd does with `Restart=always`, and records the life of its service. */
export class SupervisedInstance {
  #child: ChildProcess | undefined;
  #service: Service | undefined;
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
    clearTimeout(this.#restartTimer);
    const child = this.#child;
    if (!child) return;
    this.#log('sending SIGTERM');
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
    if (event === 'applied') this.truth.addInstanceEvent({ instance, kind: 'applied', edits: parseEdits(words[0]) });
    if (event === 'crashing' && this.#service) this.#service.state = 'crashing';
    // Each worker of a pool prints this.
    if (event === 'ready' && this.#service?.state === 'starting') {
      this.#service.state = 'ready';
      this.truth.addInstanceEvent({ instance, kind: 'ready' });
    }
  }

  #recordStart(pid: number, edits: readonly string[]): void {
    this.#recordEnd();
    this.#service = { pid, state: 'starting' };
    this.truth.addInstanceEvent({ instance: this.name, kind: 'started', edits });
    // Only an agent is told when its child exits. Waiting for the next poll lets the service's last lines arrive.
    let hasExited = false;
    this.#exitPoller = setInterval(() => {
      if (hasExited) this.#recordEnd();
      else hasExited = !isRunning(pid);
    }, exitPollMs);
  }

  #recordEnd(): void {
    if (!this.#service) return;
    const orderedCause = this.#isStopping ? 'stop' : 'turn';
    const cause = this.#service.state === 'crashing' ? 'crash' : orderedCause;
    this.truth.addInstanceEvent({ instance: this.name, kind: 'ended', cause });
    this.#service = undefined;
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
