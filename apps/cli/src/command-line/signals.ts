import { constants } from 'node:os';

const signals = ['SIGHUP', 'SIGINT', 'SIGQUIT', 'SIGTERM'] as const;
/** These have a meaning only for a program that `cg` has started. */
const programSignals = ['SIGUSR1', 'SIGUSR2', 'SIGALRM', 'SIGWINCH'] as const;
export const forwardedSignals = [...signals, ...programSignals] as const;

export type Signal = (typeof forwardedSignals)[number];

/** SIGHUP is not one of them, because many services reload on it. */
export const isStopSignal = (signal: NodeJS.Signals): boolean => ['SIGINT', 'SIGQUIT', 'SIGTERM'].includes(signal);

let handler: ((signal: Signal) => void) | undefined;
let isChanging = false;

/**
 * Ends a command between two turns of the event loop, so no file is left half-written. The process dies by the signal
 * itself, as shells expect: otherwise Ctrl-C would not end the loop of a script around it.
 */
export function endBySignals(): void {
  for (const signal of signals) {
    const listener = (): void => {
      if (handler) return handler(signal);
      if (isChanging) {
        const overProgress = process.stderr.isTTY ? '\r\x1b[K' : '';
        process.stderr.write(`${overProgress}Ended before the server answered: the change may have been made.\n`);
      }
      dieBySignal(signal);
    };
    process.on(signal, listener);
  }
  // A write that is too large fails, and says so. Unless somebody listens, the package that locks files ends the process.
  if (process.platform !== 'win32') process.on('SIGXFSZ', () => undefined);
}

/** Exits as a process without a handler for the signal would. */
export function dieBySignal(signal: NodeJS.Signals): void {
  // The kernel does not apply default signal actions to PID 1.
  if (process.pid === 1) process.exit(shellCode(null, signal));
  process.removeAllListeners(signal);
  process.kill(process.pid, signal);
}

/** Passes signals to `handle` while `work` runs, instead of ending the command. */
export async function handlingSignals<T>(handle: (signal: Signal) => void, work: () => Promise<T>): Promise<T> {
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

/** Whoever ends the command while `work` sends a change is told that the server may have it already. */
export async function whileChanging<T>(work: () => Promise<T>): Promise<T> {
  isChanging = true;
  try {
    return await work();
  } finally {
    isChanging = false;
  }
}

/** The exit code that a shell would report for a child. */
export const shellCode = (code: number | null, signal: NodeJS.Signals | null): number =>
  code ?? 128 + (signal ? constants.signals[signal] : 0);
