import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import type { CommandSignatures } from './compare-commands';

const register = join(__dirname, '..', 'sim', 'register.cjs');

/**
 * Returns the commands of this build's programs. Uses a child process, because Jest cannot load all of `cg`'s modules.
 */
export function currentCommands(): CommandSignatures {
  const args = ['--no-warnings', '--require', register, join(__dirname, 'print-commands.ts')];
  return JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' })) as CommandSignatures;
}
