import { reasonOf } from '../files/system-error';
import type { Output } from './output';
import { exitCodes, stop } from './stopped';
import { printMessage } from './terminal-text';

/** A key, token or password that the server tells once, in its first answer. */
export interface NewSecret {
  /** Undefined when that answer was lost, and a repeated request got another one. */
  readonly secret: string | undefined;
  /** What it is: `the API key of shop`. */
  readonly name: string;
  /** What to do if nobody has seen it. */
  readonly otherwise: string;
}

let lost: string | undefined;

/** Ends the command when its output cannot be written. A secret on its way there is named, because it is shown only once. */
export function endWithoutOutput(): void {
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    // `head` and others close the pipe when they have read enough.
    if (error.code === 'EPIPE' && lost === undefined) process.exit();
    const why = error.code === 'EPIPE' ? 'nobody reads it' : reasonOf(error);
    printMessage([`The output cannot be written: ${why}.`, ...(lost === undefined ? [] : [lost])]);
    process.exit(exitCodes.failed);
  });
}

/** Prints what was made, with its secret. Resolves when it has been written; otherwise the command ends and says what is lost. */
export async function showOnce(out: Output, made: object, { secret, name, otherwise }: NewSecret): Promise<void> {
  if (secret === undefined)
    return stop('failed', `The answer with ${name} was lost on its way, and it is shown only once. ${otherwise}`);
  lost = `So nobody has seen ${name}, which is shown only once. ${otherwise}`;
  out.object(made, secret);
  // After a failure this never resolves: the error ends the process.
  await new Promise<void>((resolve) => process.stdout.write('', (error) => void (error ?? resolve())));
  lost = undefined;
}
