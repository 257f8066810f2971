import type { ChildProcess } from 'node:child_process';
import type { Socket } from 'node:net';
import { toShellExitCode } from '../../terminal/signals';
import { ProcessTree } from '../../processes/process-tree';
import { findShell } from '../../processes/shell';
import type { ReloadAction } from './reload-scheduler';

/** The number of characters from the end of the command's output that are logged. */
const maxOutputLength = 2_000;
/** The time between SIGTERM and SIGKILL. */
const killTimeoutMs = 5_000;
/** How long to wait for remaining output after the command has exited. */
const outputDrainMs = 500;

interface CommandOptions {
  /** Returns false if the service started after the change and has therefore already read it. */
  readonly isNeeded?: (changedAt: number) => boolean;
  /** How long the command may continue once the agent is stopping. */
  readonly shutdownGraceMs?: number;
}

/**
 * Runs the shell command of `--reload`. If the agent has to terminate the command, it also stops all processes that
 * the command started. If the command exits by itself, they are left running.
 */
export class CommandAction implements ReloadAction {
  constructor(
    private readonly command: string,
    private readonly timeoutMs: number,
    private readonly options: CommandOptions = {},
  ) {}

  async run(changedAt: number, signal: AbortSignal): Promise<string> {
    const { isNeeded = () => true, shutdownGraceMs = 10_000 } = this.options;
    if (!isNeeded(changedAt)) return `Skipped ${this.command}: the service started after the change.`;
    const tree = new ProcessTree(findShell(), ['-c', this.command], {
      env: process.env,
      stdio: ['ignore', 'pipe', 'pipe'],
      sharesTerminal: false,
    });
    const streams = [tree.child.stdout, tree.child.stderr] as readonly (Socket | null)[];
    let output = '';
    for (const stream of streams)
      stream?.setEncoding('utf8').on('data', (text: string) => (output = (output + text).slice(-maxOutputLength)));
    let termination: { readonly reason: string; readonly stopped: Promise<unknown> } | undefined;
    const stopAfter = (ms: number, reason: string): NodeJS.Timeout =>
      setTimeout(() => {
        const isRunning = tree.child.exitCode === null && tree.child.signalCode === null;
        if (isRunning) termination ??= { reason, stopped: tree.stop({ timeoutMs: killTimeoutMs }) };
      }, ms);
    const timers = [stopAfter(this.timeoutMs, 'it timed out')];
    const onShutdown = (): void => void timers.push(stopAfter(shutdownGraceMs, 'the agent is stopping'));
    signal.addEventListener('abort', onShutdown);
    try {
      const code = await waitForExit(tree.child);
      await termination?.stopped;
      const outputSuffix = output.trim() === '' ? '' : ` Output: ${output.trim()}`;
      if (termination) throw new Error(`${this.command}: terminated because ${termination.reason}.${outputSuffix}`);
      if (code !== 0) throw new Error(`${this.command}: failed with exit code ${code}.${outputSuffix}`);
      return `${this.command}: exit code 0.${outputSuffix}`;
    } finally {
      for (const timer of timers) clearTimeout(timer);
      signal.removeEventListener('abort', onShutdown);
      // Background processes of the command may keep writing. They must not keep the agent alive.
      for (const stream of streams) stream?.unref();
      await tree.release();
    }
  }
}

/** Waits for `exit` rather than only `close`, because a server started by the command keeps the output pipes open. */
function waitForExit(child: ChildProcess): Promise<number> {
  return new Promise((resolve, reject) => {
    child.once('error', (error) => reject(new Error(`Cannot run ${child.spawnfile}: ${error.message}.`)));
    child.once('exit', (code, signal) => {
      const done = (): void => resolve(toShellExitCode(code, signal));
      child.once('close', done);
      setTimeout(done, outputDrainMs).unref();
    });
  });
}
