import { mkdirSync } from 'node:fs';
import { Program } from '../../support/processes/program';
import { SupervisedProgram } from '../../support/processes/supervised-program';
import { supervisorDelayMs } from '../world';
import type { Command } from './setups';
import { parseEdits, type TruthLog } from './truth-log';

const exitPollMs = 100;

/**
 * Records the life of one instance's service, which is the agent's child if there is an agent. A service ends when it
 * begins to shut down, because it says goodbye before it exits.
 */
export class RecordedInstance {
  readonly #program: SupervisedProgram;
  #serviceState: 'starting' | 'ready' | 'ended' = 'ended';
  #exitPoller: NodeJS.Timeout | undefined;

  constructor(
    private readonly name: string,
    cwd: string,
    { program, args, variables }: Command,
    private readonly truth: TruthLog,
  ) {
    mkdirSync(`${cwd}/cache`, { recursive: true });
    const options = { cwd, env: variables, logFile: `${cwd}/log`, onLine: (line: string) => this.#read(line) };
    this.#program = new SupervisedProgram(() => new Program(program, args, options), {
      restartDelayMs: supervisorDelayMs,
      onExit: () => this.#recordEnd(),
    });
  }

  start(): void {
    this.#program.start();
  }

  async stop(): Promise<void> {
    this.truth.addInstanceEvent({ instance: this.name, kind: 'stopped' });
    this.#recordEnd('stop');
    await this.#program.stop();
  }

  #read(line: string): void {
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

  #recordEnd(cause: 'turn' | 'stop' | 'crash' = this.#program.isStopped ? 'stop' : 'turn'): void {
    if (this.#serviceState === 'ended') return;
    this.truth.addInstanceEvent({ instance: this.name, kind: 'ended', cause });
    this.#serviceState = 'ended';
    clearInterval(this.#exitPoller);
  }
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
