import { CommanderError } from 'commander';
import { agentCommand } from './agent/agent.command';
import { ApiError } from './api/api-error';
import { ConnectionError } from './api/connection-error';
import { exitOnOutputError } from './commands/shared/new-secret';
import { exitOnSignals } from './terminal/signals';
import { exitCodes, CommandError } from './terminal/command-error';
import { createRootCommand } from './terminal/define-command';
import { type Lines, printMessage } from './terminal/terminal-text';
import { FormatError } from './files/file-format';
import { describeSystemError } from './files/system-error';
import { createProgramFor } from './program';

/** Runs a command. Data goes to stdout and errors go to stderr. */
export async function run(args: readonly string[]): Promise<void> {
  exitOnSignals();
  exitOnOutputError();
  // A closed stderr must not abort the command halfway.
  process.stderr.on('error', () => undefined);
  try {
    // The agent runs for months, so it saves memory by not loading the list of commands.
    const root = args[0] === 'agent' ? createRootCommand().addCommand(agentCommand()) : await createProgramFor(args);
    if (args.length === 0) root.outputHelp();
    else await root.parseAsync(args[0] === '--version' ? ['-V'] : args, { from: 'user' });
  } catch (error) {
    if (error instanceof CommanderError) {
      // Commander has already printed the message. It also throws for --help and --version.
      process.exitCode = error.exitCode === 0 ? 0 : exitCodes.failed;
      return;
    }
    const [message, exitCode] = describeFailure(error);
    printMessage(message);
    process.exitCode = exitCode;
  }
}

function describeFailure(error: unknown): readonly [message: Lines, exitCode: number] {
  if (error instanceof CommandError) return [error.lines, exitCodes[error.reason]];
  if (error instanceof FormatError) return [error.lines, exitCodes.differs];
  if (error instanceof ConnectionError) return [error.message, exitCodes.failed];
  if (error instanceof ApiError) {
    if (error.status === 401) return [error.message, exitCodes['login-needed']];
    return [error.lines, error.isContentError ? exitCodes.differs : exitCodes.failed];
  }
  if (!(error instanceof Error)) return [String(error), exitCodes.failed];
  // A stack trace would not help with a system error such as EACCES.
  const isSystemError = (error as NodeJS.ErrnoException).code !== undefined;
  return [isSystemError ? describeSystemError(error) : (error.stack ?? error.message).split('\n'), exitCodes.failed];
}
