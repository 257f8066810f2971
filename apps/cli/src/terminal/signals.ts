import { constants } from 'node:os';

const terminationSignals = ['SIGHUP', 'SIGINT', 'SIGQUIT', 'SIGTERM'] as const;
/** `cg` has no use for these signals itself, but forwards them to its child process. */
const childOnlySignals = ['SIGUSR1', 'SIGUSR2', 'SIGALRM', 'SIGWINCH'] as const;
export const forwardedSignals = [...terminationSignals, ...childOnlySignals] as const;

export type Signal = (typeof forwardedSignals)[number];

/** Excludes SIGHUP, because many services reload on it. */
export const isStopSignal = (signal: NodeJS.Signals): boolean => ['SIGINT', 'SIGQUIT', 'SIGTERM'].includes(signal);

let handler: ((signal: Signal) => void) | undefined;
let isWriteInFlight = false;

/**
 * Handles termination signals between event loop turns, so that no file is left half-written. The process then
 * re-raises the signal instead of exiting with a code, because otherwise Ctrl-C would not break out of a loop in the
 * calling shell script.
 */
export function exitOnSignals(): void {
  for (const signal of terminationSignals) {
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
  // Let a write beyond the file size limit fail with an error. Without a SIGXFSZ listener, the file locking package
  // would exit the process.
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
  for (const signal of childOnlySignals) process.on(signal, listener);
  try {
    return await work();
  } finally {
    handler = undefined;
    for (const signal of childOnlySignals) process.off(signal, listener);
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
