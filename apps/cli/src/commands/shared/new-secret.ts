import { systemErrorReason } from '../../files/system-error';
import type { Output } from './output';
import { exitCodes, abortCommand } from '../../terminal/command-error';
import { type Lines, printMessage } from '../../terminal/terminal-text';

/** A key, token or password that the server returns only once. */
export interface NewSecret {
  /** Undefined if the first response was lost: the response to a retry omits the secret. */
  readonly secret: Lines | undefined;
  /** A description for messages, such as `the API key of shop`. */
  readonly name: string;
  /** How to recover if the secret is lost. */
  readonly recoveryHint: string;
}

let lostSecretMessage: string | undefined;

/** Exits when stdout cannot be written. If a secret was being printed, reports that it is lost. */
export function exitOnOutputError(): void {
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    // `head` and others close the pipe when they have read enough.
    if (error.code === 'EPIPE' && lostSecretMessage === undefined) process.exit();
    const reason = error.code === 'EPIPE' ? 'the pipe is closed' : systemErrorReason(error);
    printMessage([
      `Cannot write the output: ${reason}.`,
      ...(lostSecretMessage === undefined ? [] : [lostSecretMessage]),
    ]);
    process.exit(exitCodes.failed);
  });
}

/**
 * Prints the created resource with its secret, and resolves once it is flushed. If that fails, the process exits and
 * reports the lost secret.
 */
export async function showOnce(out: Output, created: object, { secret, name, recoveryHint }: NewSecret): Promise<void> {
  if (secret === undefined)
    return abortCommand('failed', `The response with ${name} was lost, and it cannot be shown again. ${recoveryHint}`);
  lostSecretMessage = `As a result, ${name} was lost and cannot be shown again. ${recoveryHint}`;
  out.object(created, secret);
  // On failure this never resolves: the stdout error handler exits the process.
  await new Promise<void>((resolve) => process.stdout.write('', (error) => void (error ?? resolve())));
  lostSecretMessage = undefined;
}
