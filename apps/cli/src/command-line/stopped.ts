import type { Lines } from './terminal-text';
import { toLines } from './terminal-text';

/** The exit codes of all commands except `run`, which ends with that of its child. 130 is what shells use for Ctrl-C. */
export const exitCodes = { differs: 1, failed: 2, 'login-needed': 4, interrupted: 130 } as const;

/** Ends a command without success. The message says what is wrong and what to do. */
export class Stopped extends Error {
  constructor(
    readonly why: keyof typeof exitCodes,
    readonly lines: Lines,
  ) {
    super(toLines(lines).join('\n'));
  }
}

export function stop(why: keyof typeof exitCodes, message: Lines): never {
  throw new Stopped(why, message);
}
