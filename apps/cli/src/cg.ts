import { disableDebuggerSignal } from './terminal/no-debugger';
import { runUnderInit } from './processes/init-process';
import { run } from './run';

disableDebuggerSignal();
// `cg agent` and `cg run` start child processes, so they need an init process when they run as PID 1. Options may
// precede the command name, so all arguments are searched. A false match is harmless.
if (process.argv.includes('agent') || process.argv.includes('run')) runUnderInit();

void run(process.argv.slice(2));
