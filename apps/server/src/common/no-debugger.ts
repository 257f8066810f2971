// Every entry point imports this first. By default SIGUSR1 opens Node's debugger, through which any local user could read
// the process's secrets. A listener replaces that default.
import { close, url } from 'node:inspector';

process.on('SIGUSR1', () => undefined);

// A signal may have arrived while Node was booting.
const isRequested = [...process.execArgv, process.env['NODE_OPTIONS']].join(' ').includes('--inspect');
if (!isRequested && url() !== undefined) close();
