import { dieBySignal, isStopSignal, toShellExitCode, withSignalHandler } from '../terminal/signals';
import { waitForExitCode } from './child-program';
import type { ProcessTree } from './process-tree';

/** How long the remaining processes may take to exit after a signal has terminated the command. */
const stopTimeoutMs = 30_000;

export interface ProgramResult {
  /** The exit code that a shell would report. */
  readonly code: number;
  /** The forwarded signal that killed the command, if any. */
  readonly signal: NodeJS.Signals | undefined;
}

/**
 * Forwards signals until the command exits. If a signal terminated the command, the processes that it started are
 * stopped too. If the command exits by itself, they are left running, as a shell would do: `cg run -- pg_ctl start`
 * depends on that.
 */
export function runToExit(tree: ProcessTree, name: string, warn: (message: string) => void): Promise<ProgramResult> {
  const receivedSignals = new Set<NodeJS.Signals>();
  return withSignalHandler(
    (signal) => {
      receivedSignals.add(signal);
      tree.forward(signal);
    },
    async () => {
      const code = await waitForExitCode(tree, name);
      const signal = [...receivedSignals].find((candidate) => toShellExitCode(null, candidate) === code);
      if (signal !== undefined || [...receivedSignals].some(isStopSignal)) {
        // Ctrl-C must not close a browser or a build daemon that the command has launched.
        const survivors = await tree.stop({ timeoutMs: stopTimeoutMs, sparesDaemons: !receivedSignals.has('SIGTERM') });
        if (survivors.length > 0) warn(`Cannot kill these processes of ${name}: ${survivors.join(', ')}.`);
      }
      await tree.release();
      return { code, signal };
    },
  );
}

/** Makes this process end as the command did. */
export function exitLike({ code, signal }: ProgramResult): void {
  process.exitCode = code;
  // A shell reports the same exit code either way, but dying from the signal lets systemd count it as a clean stop, and
  // stops a calling script too.
  if (signal === 'SIGTERM' || signal === 'SIGINT') dieBySignal(signal);
}
