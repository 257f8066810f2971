import { spawnSync } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { toShellExitCode } from '../terminal/signals';
import { abortCommand } from '../terminal/command-error';
import { printMessage } from '../terminal/terminal-text';
import { ProcessTree } from './process-tree';
import { findShell } from './shell';

export const environmentTooLargeMessage =
  'The environment variables are too large for this system to pass to a program.';

/** Starts a program that inherits stdio. `advice` is appended to the error if the environment is too large. */
export function startProgram(
  name: string,
  args: readonly string[],
  variables: NodeJS.ProcessEnv,
  advice: string,
): ProcessTree {
  try {
    return new ProcessTree(name, args, { env: variables, stdio: 'inherit', sharesTerminal: hasTerminal() });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'E2BIG') throw error;
    return abortCommand('failed', `${environmentTooLargeMessage} ${advice}`);
  }
}

/** Every system allows this many bytes of arguments and variables. */
const guaranteedBytes = 30_000;
/** Room for the program's full path and its process tree marker. */
const reserveBytes = 4_200;

/**
 * Whether the command can be started with these variables. The size limit depends on the system and the stack size, so
 * it is probed by starting a no-op shell with arguments of the same size.
 */
export function fitsInEnvironment(command: readonly string[], variables: NodeJS.ProcessEnv): boolean {
  const texts = [...command, ...Object.entries(variables).map(([name, value]) => `${name}=${value}`)];
  const sizes = [reserveBytes, ...texts.map((text) => Buffer.byteLength(text))];
  if (sizes.reduce((sum, size) => sum + size) < guaranteedBytes) return true;
  const padding = sizes.map((size) => 'x'.repeat(size));
  const { error } = spawnSync(findShell(), ['-c', ':', ...padding], { env: {}, stdio: 'ignore' });
  return (error as NodeJS.ErrnoException | undefined)?.code !== 'E2BIG';
}

/** Resolves with the exit code that a shell would report. */
export async function waitForExitCode(tree: ProcessTree, name: string): Promise<number> {
  try {
    const exitCode = await new Promise<number>((resolve, reject) => {
      tree.child.once('error', reject);
      tree.child.once('close', (code, signal) => resolve(toShellExitCode(code, signal)));
    });
    await tree.waitForTerminalSignal(exitCode);
    return exitCode;
  } catch (error) {
    const isMissing = (error as NodeJS.ErrnoException).code === 'ENOENT';
    printMessage(isMissing ? `Command not found: ${name}` : `Cannot run "${name}": ${(error as Error).message}`);
    return isMissing ? 127 : 126;
  }
}

function hasTerminal(): boolean {
  // Windows has no process groups, and would open a new console for a detached program.
  if (process.platform === 'win32') return true;
  try {
    closeSync(openSync('/dev/tty', 'r'));
    return true;
  } catch {
    return false;
  }
}
