import { execFileSync } from 'node:child_process';
import { accessSync, constants, existsSync, mkdtempSync, rmdirSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { isRoot } from '../postgres/postgres-directory';

/** Why a test cannot run on this machine, or undefined if it can. */
export type SkipReason = string | undefined;

export const withoutRoot: SkipReason = isRoot ? undefined : 'the tests are not running as root';
export const withoutProc: SkipReason = existsSync('/proc/self/stat') ? undefined : '/proc is not available';

export function withoutTools(...tools: readonly string[]): SkipReason {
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
    return 'mounting a file system needs root, and is not permitted everywhere';
  } finally {
    rmdirSync(mountPoint);
  }
}

/** Why other OS users cannot run files in this folder: they often cannot enter home directories. */
export function withoutTraversal(path = process.cwd()): SkipReason {
  if ((statSync(path).mode & 0o001) === 0) return `other OS users cannot enter ${path}`;
  return path === dirname(path) ? undefined : withoutTraversal(dirname(path));
}

/** Throws in CI, which installs this dependency, so that its absence there is an error rather than a skip. */
export function requiredInCi(reason: SkipReason): SkipReason {
  if (reason !== undefined && process.env['CI'] !== undefined) throw new Error(reason);
  return reason;
}

/** A test that is skipped, with the reason printed, if there is a skip reason. */
export function itUnless(reason: SkipReason, name: string, test: jest.ProvidesCallback, timeoutMs?: number): void {
  (reason === undefined ? it : reportSkipped(name, reason, it.skip))(name, test, timeoutMs);
}

/** Like `itUnless`, for a suite. */
export function describeUnless(reason: SkipReason, name: string, suite: () => void): void {
  (reason === undefined ? describe : reportSkipped(name, reason, describe.skip))(name, suite);
}

function reportSkipped<Skip>(name: string, reason: string, skip: Skip): Skip {
  // Writes to stderr directly, because Jest hides the output of a suite whose tests are all skipped.
  process.stderr.write(`NOT CHECKED: ${name}: ${reason}\n`);
  return skip;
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
