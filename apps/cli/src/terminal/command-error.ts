import { type Lines, toLines } from './terminal-text';

/**
 * The exit codes of all commands except `run`, which exits with its child's code. `differs` reports a difference, a
 * conflict or invalid content, as `diff` does. Shells use 130 for Ctrl-C.
 */
export const exitCodes = { differs: 1, failed: 2, 'login-needed': 4, interrupted: 130 } as const;

/** Fails a command. The message should say what went wrong and what to do next. */
export class CommandError extends Error {
  constructor(
    readonly reason: keyof typeof exitCodes,
    readonly lines: Lines,
  ) {
    super(toLines(lines).join('\n'));
  }
}

/** Ends the command: prints the message and exits with the code for `reason`. */
export function abortCommand(reason: keyof typeof exitCodes, message: Lines): never {
  throw new CommandError(reason, message);
}

export const nothingChanged = 'Nothing was changed.';

/** Omits "Nothing was changed", for a failure in one of several writes. */
export const errorLinesOf = ({ lines }: CommandError): readonly string[] =>
  toLines(lines).filter((line) => line !== nothingChanged);
