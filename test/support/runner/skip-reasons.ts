import { execFileSync } from 'node:child_process';
import { accessSync, constants, existsSync, mkdtempSync, rmdirSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { isRoot } from '../postgres/postgres-directory';

/** A limit that installing a tool does not lift, such as missing privileges or another operating system. */
interface MachineLimit {
  readonly machineLimit: string;
}

/**
 * Why a test cannot run here, or undefined if it can. A string describes something that CI installs, so in CI it fails
 * the test. Only a machine limit skips a test there.
 */
export type SkipReason = string | MachineLimit | undefined;

export const machineLimit = (description: string): MachineLimit => ({ machineLimit: description });

export const withoutRoot: SkipReason = isRoot ? undefined : machineLimit('the tests are not running as root');
export const withoutProc: SkipReason = existsSync('/proc/self/stat')
  ? undefined
  : machineLimit('/proc is not available');

export function withoutTools(...tools: readonly string[]): string | undefined {
  const missing = tools.filter((tool) => !isInstalled(tool));
  return missing.length === 0 ? undefined : `not installed on this machine: ${missing.join(', ')}`;
}

export function withoutMounts(): SkipReason {
  const mountPoint = mkdtempSync(join(tmpdir(), 'mount-'));
  try {
    execFileSync('mount', ['-t', 'tmpfs', 'none', mountPoint], { stdio: 'ignore' });
    execFileSync('umount', [mountPoint]);
    return undefined;
  } catch {
    return machineLimit('mounting a file system needs root, and is not permitted everywhere');
  } finally {
    rmdirSync(mountPoint);
  }
}

/** Why other OS users cannot run files in this folder: they often cannot enter home directories. */
export function withoutTraversal(path = process.cwd()): SkipReason {
  if ((statSync(path).mode & 0o001) === 0) return machineLimit(`other OS users cannot enter ${path}`);
  return path === dirname(path) ? undefined : withoutTraversal(dirname(path));
}

/** A test that runs only if there is no skip reason. */
export function itUnless(reason: SkipReason, name: string, test: jest.ProvidesCallback, timeoutMs?: number): void {
  if (reason === undefined) it(name, test, timeoutMs);
  else if (isRequired(reason)) failTest(name, reason);
  else {
    printSkip(name, reason);
    it.skip(name, test);
  }
}

/** Like `itUnless`, for a suite. */
export function describeUnless(reason: SkipReason, name: string, suite: () => void): void {
  if (reason === undefined) describe(name, suite);
  else if (isRequired(reason)) failTest(name, reason);
  else {
    printSkip(name, reason);
    describe.skip(name, suite);
  }
}

export const describeReason = (reason: string | MachineLimit): string =>
  typeof reason === 'string' ? reason : reason.machineLimit;

const isRequired = (reason: string | MachineLimit): boolean =>
  typeof reason === 'string' && process.env['CI'] !== undefined;

function failTest(name: string, reason: string | MachineLimit): void {
  it(name, () => {
    throw new Error(`CI must run this test, but cannot: ${describeReason(reason)}. See .ci/install.`);
  });
}

function printSkip(name: string, reason: string | MachineLimit): void {
  // Writes to stderr directly, because Jest hides the output of a suite whose tests are all skipped.
  process.stderr.write(`NOT CHECKED: ${name}: ${describeReason(reason)}\n`);
}

function isInstalled(tool: string): boolean {
  return (process.env['PATH'] ?? '').split(delimiter).some((directory) => {
    try {
      accessSync(join(directory, tool), constants.X_OK);
      return true;
    } catch {
      return false;
    }
  });
}
