import type { Command } from 'commander';
import { CommanderError } from 'commander';
import { ApiError } from './api/api-error';
import { ConnectionError } from './api/connection-error';
import { exitOnOutputError } from './commands/shared/new-secret';
import { exitOnSignals } from './terminal/signals';
import { exitCodes, CommandError } from './terminal/command-error';
import type { Lines } from './terminal/terminal-text';
import { printMessage } from './terminal/terminal-text';
import { FormatError } from './files/file-format';
import { describeSystemError } from './files/system-error';

/** Loads the commands that these arguments may need. */
type LoadProgram = (args: readonly string[]) => Promise<Command>;

/** Runs a command. Data goes to stdout and errors go to stderr. */
export async function run(args: readonly string[], loadProgram: LoadProgram): Promise<void> {
  exitOnSignals();
  exitOnOutputError();
  // A closed stderr must not abort the command halfway.
  process.stderr.on('error', () => undefined);
  try {
    const root = await loadProgram(args);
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
