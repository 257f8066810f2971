// Every entry point imports this first. By default SIGUSR1 opens Node's debugger, through which any local user could read
// the process's secrets. A listener replaces that default.
import { close, url } from 'node:inspector';

process.on('SIGUSR1', () => undefined);

function closeDebugger(): void {
  if (url() !== undefined) close();
}

const isRequested = [...process.execArgv, process.env['NODE_OPTIONS']].join(' ').includes('--inspect');
if (!isRequested) {
  // Node handles a signal that arrived during boot twice: immediately, and in the first event loop iteration.
  closeDebugger();
  setImmediate(closeDebugger);
}
