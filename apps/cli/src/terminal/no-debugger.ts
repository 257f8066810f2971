import { close } from 'node:inspector';

/**
 * By default, SIGUSR1 opens Node's debugger, through which any local user could read the process's secrets. Installing
 * a listener overrides that. Also closes a debugger that a signal opened during startup, unless `--inspect` was passed.
 */
export function disableDebuggerSignal(): void {
  process.on('SIGUSR1', () => undefined);
  const isInspectRequested = [...process.execArgv, process.env['NODE_OPTIONS']].join(' ').includes('--inspect');
  if (isInspectRequested) return;
  closeDebugger();
  // Node acts on SIGUSR1 twice: immediately, and again in the first turn of the event loop.
  setImmediate(closeDebugger);
}

/** `close` is an alias of `process._debugEnd`, which does not need the slow-loading inspector module. */
const closeDebugger = (): void => ((process as { _debugEnd?: () => void })._debugEnd ?? close)();
