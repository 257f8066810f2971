import { agentCommand } from './agent/agent.command';
import { createRootCommand } from './command-line/define-command';
import { disableDebuggerSignal } from './command-line/no-debugger';
import { runUnderInit } from './programs/init-process';
import { run } from './run';

disableDebuggerSignal();
// Options may precede the command name, so search all arguments. An init process is harmless if the match is only an
// argument.
if (process.argv.includes('agent') || process.argv.includes('run')) runUnderInit();

void run(process.argv.slice(2), async (args) =>
  // The agent runs for months, so it does not load the other commands.
  args[0] === 'agent'
    ? createRootCommand().addCommand(agentCommand())
    : (await import('./program.later.js')).createProgramWithCompletion(args),
);
