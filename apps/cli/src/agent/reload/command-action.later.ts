import type { ChildProcess } from 'node:child_process';
import type { Socket } from 'node:net';
import { shellCode } from '../../command-line/signals';
import { ProcessTree } from '../../programs/process-tree';
import type { Action } from './reloads';

/** The end of the output that gets into the log. */
const mostCharacters = 2_000;
/** Between the request to end and the kill. */
const graceMs = 5_000;
/** The output of an ended command arrives within this time. */
const lastOutputMs = 500;

interface CommandOptions {
  /** False for a change that the service has read at its start. */
  readonly isNeeded?: (changedAt: number) => boolean;
  /** How long the command may continue once the agent is stopping. */
  readonly farewellMs?: number;
}

/** Runs a command in the shell. If it is cut short, all that it has started is stopped; otherwise that is left running. */
export class CommandAction implements Action {
  constructor(
    private readonly command: string,
    private readonly timeoutMs: number,
    private readonly options: CommandOptions = {},
  ) {}

  async run(changedAt: number, signal: AbortSignal): Promise<string> {
    const { isNeeded = () => true, farewellMs = 10_000 } = this.options;
    if (!isNeeded(changedAt)) return `The service has started since the change, so it needs no ${this.command}.`;
    const tree = new ProcessTree('/bin/sh', ['-c', this.command], {
      env: process.env,
      stdio: ['ignore', 'pipe', 'pipe'],
      sharesTerminal: false,
    });
    const streams = [tree.child.stdout, tree.child.stderr] as readonly (Socket | null)[];
    let output = '';
    for (const stream of streams)
      stream?.setEncoding('utf8').on('data', (text: string) => (output = (output + text).slice(-mostCharacters)));
    let cutShort: { readonly why: string; readonly stopped: Promise<unknown> } | undefined;
    const stopAfter = (ms: number, why: string): NodeJS.Timeout =>
      setTimeout(() => {
        const isRunning = tree.child.exitCode === null && tree.child.signalCode === null;
        if (isRunning) cutShort ??= { why, stopped: tree.stop({ timeoutMs: graceMs }) };
      }, ms);
    const timers = [stopAfter(this.timeoutMs, 'it took too long')];
    const hurry = (): void => void timers.push(stopAfter(farewellMs, 'the agent is stopping'));
    signal.addEventListener('abort', hurry);
    try {
      const code = await endOf(tree.child);
      await cutShort?.stopped;
      const said = output.trim() === '' ? '' : ` It said: ${output.trim()}`;
      if (cutShort) throw new Error(`${this.command}: ended, because ${cutShort.why}.${said}`);
      if (code !== 0) throw new Error(`${this.command}: failed with exit code ${code}.${said}`);
      return `${this.command}: exit code 0.${said}`;
    } finally {
      for (const timer of timers) clearTimeout(timer);
      signal.removeEventListener('abort', hurry);
      // What the command has left running may go on writing.
      for (const stream of streams) stream?.unref();
      await tree.release();
    }
  }
}

/** Not `close`: a server that the command has started keeps its output open. */
function endOf(child: ChildProcess): Promise<number> {
  return new Promise((resolve, reject) => {
    child.once('error', (error) => reject(new Error(`/bin/sh cannot be run: ${error.message}.`)));
    child.once('exit', (code, signal) => {
      const done = (): void => resolve(shellCode(code, signal));
      child.once('close', done);
      setTimeout(done, lastOutputMs).unref();
    });
  });
}
