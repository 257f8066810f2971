import type { ChildProcess } from 'node:child_process';
import { spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import type { Signal } from '../command-line/signals';
import { shellCode } from '../command-line/signals';
import { stop } from '../command-line/stopped';
import { printMessage } from '../command-line/terminal-text';

/** Starts a program with the input and output of this one. `advice` is for too many variables. */
export function startProgram(
  name: string,
  given: readonly string[],
  variables: NodeJS.ProcessEnv,
  advice: string,
): ChildProcess {
  try {
    return spawn(name, given, { env: variables, stdio: 'inherit' });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'E2BIG') throw error;
    return stop('failed', `All variables together are more than this machine passes to a program. ${advice}`);
  }
}

/** Resolves with the exit code that a shell would report. */
export async function endOfProgram(child: ChildProcess, name: string): Promise<number> {
  try {
    return await new Promise<number>((resolve, reject) => {
      child.once('error', reject);
      child.once('close', (code, signal) => resolve(shellCode(code, signal)));
    });
  } catch (error) {
    const isMissing = (error as NodeJS.ErrnoException).code === 'ENOENT';
    printMessage(isMissing ? `There is no program "${name}".` : `"${name}" cannot be run: ${(error as Error).message}`);
    return isMissing ? 127 : 126;
  }
}

/**
 * Passes a signal on to the program. On a shared terminal Ctrl-C reaches it directly, and a second signal could cut short
 * its shutdown.
 */
export function signalForwarder(): (child: ChildProcess, signal: Signal) => void {
  const isShared = hasTerminal();
  return (child, signal) => void ((signal === 'SIGTERM' || !isShared) && child.kill(signal));
}

function hasTerminal(): boolean {
  try {
    closeSync(openSync('/dev/tty', 'r'));
    return true;
  } catch {
    return false;
  }
}
