import { constants } from 'node:os';

const signals = ['SIGHUP', 'SIGINT', 'SIGQUIT', 'SIGTERM'] as const;
/** These only matter to a child process of `cg`. */
const programSignals = ['SIGUSR1', 'SIGUSR2', 'SIGALRM', 'SIGWINCH'] as const;
export const forwardedSignals = [...signals, ...programSignals] as const;

export type Signal = (typeof forwardedSignals)[number];

/** Excludes SIGHUP, because many services reload on it. */
export const isStopSignal = (signal: NodeJS.Signals): boolean => ['SIGINT', 'SIGQUIT', 'SIGTERM'].includes(signal);

let handler: ((signal: Signal) => void) | undefined;
let isWriteInFlight = false;

/**
 * Handles signals between event loop turns, so that no file is left half-written. The process then dies from the signal
 * itself, as shells expect. Otherwise Ctrl-C would not break out of a loop in the calling script.
 */
export function exitOnSignals(): void {
  for (const signal of signals) {
    const listener = (): void => {
      if (handler) return handler(signal);
      if (isWriteInFlight) {
        const clearLine = process.stderr.isTTY ? '\r\x1b[K' : '';
        process.stderr.write(
          `${clearLine}Interrupted before the server responded. The change may have been applied.\n`,
        );
      }
      dieBySignal(signal);
    };
    process.on(signal, listener);
  }
  // Let an oversized write fail with an error. Without a listener, the file locking package would exit the process.
  if (process.platform !== 'win32') process.on('SIGXFSZ', () => undefined);
}

/** Exits as a process without a handler for the signal would. */
export function dieBySignal(signal: NodeJS.Signals): void {
  // The kernel does not apply default signal actions to PID 1.
  if (process.pid === 1) process.exit(toShellExitCode(null, signal));
  process.removeAllListeners(signal);
  process.kill(process.pid, signal);
}

/** Passes signals to `handle` while `work` runs, instead of exiting. */
export async function withSignalHandler<T>(handle: (signal: Signal) => void, work: () => Promise<T>): Promise<T> {
  handler = handle;
  const listener = (signal: NodeJS.Signals): void => handle(signal as Signal);
  for (const signal of programSignals) process.on(signal, listener);
  try {
    return await work();
  } finally {
    handler = undefined;
    for (const signal of programSignals) process.off(signal, listener);
  }
}

/** Marks a write as in flight, so that an interrupt warns that the server may already have applied it. */
export async function withWriteInFlight<T>(work: () => Promise<T>): Promise<T> {
  isWriteInFlight = true;
  try {
    return await work();
  } finally {
    isWriteInFlight = false;
  }
}

/** The exit code that a shell would report for a child. */
export const toShellExitCode = (code: number | null, signal: NodeJS.Signals | null): number =>
  code ?? 128 + (signal ? constants.signals[signal] : 0);
