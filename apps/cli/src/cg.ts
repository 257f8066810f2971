import { agentCommand } from './agent/agent.command';
import { anEmptyProgram } from './command-line/a-command';
import { disableDebuggerSignal } from './command-line/no-debugger';
import { runUnderInit } from './programs/init-process';
import { run } from './run';

disableDebuggerSignal();
// Options may precede the command name, so search all arguments. An init process is harmless if the match is only an
// argument.
if (process.argv.includes('agent') || process.argv.includes('run')) runUnderInit();

void run(process.argv.slice(2), async (given) =>
  // The agent runs for months, so it does not load the other commands.
  given[0] === 'agent'
    ? anEmptyProgram().addCommand(agentCommand())
    : (await import('./program.later.js')).completedProgram(given),
);
