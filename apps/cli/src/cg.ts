import { agentCommand } from './agent/agent.command';
import { anEmptyProgram } from './command-line/a-command';
import { disableDebuggerSignal } from './command-line/no-debugger';
import { runUnderInit } from './programs/init-process';
import { run } from './run';

disableDebuggerSignal();
// Options may precede the command's name. An init does no harm if the word turns out to be an argument.
if (process.argv.includes('agent') || process.argv.includes('run')) runUnderInit();

void run(process.argv.slice(2), async (given) =>
  // The agent stays for months, so it loads nothing that only the others need.
  given[0] === 'agent'
    ? anEmptyProgram().addCommand(agentCommand())
    : (await import('./program.later.js')).completedProgram(given),
);
