import type { Command } from 'commander';
import { CommanderError } from 'commander';
import { Refusal } from './api/refusal';
import { Unreachable } from './api/unreachable';
import { endWithoutOutput } from './command-line/new-secret';
import { endBySignals } from './command-line/signals';
import { exitCodes, Stopped } from './command-line/stopped';
import type { Lines } from './command-line/terminal-text';
import { printMessage } from './command-line/terminal-text';
import { Mistake } from './files/file-format';
import { describeSystemError } from './files/system-error';

/** Loads the commands that these arguments may need. */
type Load = (given: readonly string[]) => Promise<Command>;

/** Runs a command. Data goes to stdout and errors go to stderr. */
export async function run(given: readonly string[], program: Load): Promise<void> {
  endBySignals();
  endWithoutOutput();
  // A closed stderr must not abort the command halfway.
  process.stderr.on('error', () => undefined);
  try {
    const all = await program(given);
    if (given.length === 0) all.outputHelp();
    else await all.parseAsync(given[0] === '--version' ? ['-V'] : given, { from: 'user' });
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
  if (error instanceof Stopped) return [error.lines, exitCodes[error.why]];
  if (error instanceof Mistake) return [error.lines, exitCodes.differs];
  if (error instanceof Unreachable) return [error.message, exitCodes.failed];
  if (error instanceof Refusal) {
    if (error.status === 401) return [error.message, exitCodes['login-needed']];
    return [error.lines, error.isOfContent ? exitCodes.differs : exitCodes.failed];
  }
  if (!(error instanceof Error)) return [String(error), exitCodes.failed];
  // A stack trace would not help with a system error such as EACCES.
  const isOfSystem = (error as NodeJS.ErrnoException).code !== undefined;
  return [isOfSystem ? describeSystemError(error) : (error.stack ?? error.message).split('\n'), exitCodes.failed];
}
