import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import { hostname } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { DirectoryInUse } from './file-system';

/** The lock's owner touches the lock file at this interval. */
const HEARTBEAT_MS = 1_000;
const STALE_AFTER_MS = 5_000;
/** A lock from another host is watched for longer, because its heartbeat may be delayed and its clock may differ. */
const REMOTE_STALE_AFTER_MS = 10_000;
/** Two hosts' clocks never differ by this much, so a lock whose heartbeat is older than this has been abandoned. */
const ABANDONED_MS = 600_000;
/** No other process can have taken over the lock within this time of a heartbeat. */
const CHECK_VALID_MS = 2_500;
/** A killed process lingers briefly while the OS reclaims its memory. */
const EXIT_GRACE_MS = 2_000;

/** The contents of the lock file. The field names are stored on disk. */
interface LockOwner {
  readonly token: string;
  readonly pid: number;
  /** The process start time according to the kernel. It distinguishes processes that reuse a PID. */
  readonly started: string;
  /** The boot ID and PID namespace of the process. A PID is meaningful only to processes with the same value. */
  readonly world: string;
}

/** Call this function to release the lock. */
export type HeldLock = (() => void) & {
  /** Throws if another process has taken over the lock. Usually costs only one comparison. */
  assertLockHeld(): void;
};

/**
 * Locks a directory with a lock file that names its owner, because Node has no flock. An owner in the same PID
 * namespace is checked by its PID. An owner elsewhere (such as another container on the same volume) counts as alive
 * while it keeps touching the file. A killed process's lock is taken over automatically. A process that was paused and
 * lost its lock exits as soon as it notices.
 */
export async function lockDirectory(
  directory: string,
  onLost: (message: string) => void = exitImmediately,
): Promise<HeldLock> {
  const path = join(directory, 'lock');
  const self: LockOwner = {
    token: randomUUID(),
    pid: process.pid,
    started: processStartTime(process.pid) ?? '',
    world: currentNamespace(),
  };
  const startedAt = performance.now();
  // Waiting for an owner that may be exiting does not count as an attempt.
  for (let attempt = 0; attempt < 5;) {
    if (createExclusively(path, self)) return startHeartbeat(path, self, onLost);
    const owner = readOwner(path);
    if (owner !== 'missing' && owner !== 'unreadable' && (await isAlive(path, owner))) {
      if (owner.pid !== process.pid && performance.now() - startedAt < EXIT_GRACE_MS) {
        await sleep(20);
        continue;
      }
      throw new DirectoryInUse(
        `The directory ${directory} is in use by process ${owner.pid}: two nodes cannot share one data directory.`,
        owner.pid,
      );
    }
    attempt += 1;
    if (owner === 'missing' || (owner === 'unreadable' && (await hasHeartbeat(path)))) continue;
    removeStaleLock(path, owner);
  }
  throw new DirectoryInUse(
    `The directory ${directory} is being locked by another process: two nodes cannot share one data directory.`,
  );
}

export const diskFullMessage = (directory: string): string =>
  `The disk that holds ${directory} is full: free up space in DATA_DIR and restart this node.`;

/** Creates the file and its content atomically, so that no process can read a partial owner record. */
function createExclusively(path: string, owner: LockOwner): boolean {
  const tempPath = `${path}.${owner.token}`;
  try {
    fs.writeFileSync(tempPath, JSON.stringify(owner), { mode: 0o600 });
    fs.linkSync(tempPath, path);
    return true;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'EEXIST') return false;
    if (code !== 'ENOSPC') throw error;
    throw new Error(diskFullMessage(dirname(path)), { cause: error });
  } finally {
    fs.rmSync(tempPath, { force: true });
  }
}

function startHeartbeat(path: string, self: LockOwner, onLost: (message: string) => void): HeldLock {
  const watch = new LockWatch(path, self.token, onLost);
  const heartbeat = setInterval(() => {
    if (watch.check()) fs.utimes(path, new Date(), new Date(), () => undefined);
    else clearInterval(heartbeat);
  }, HEARTBEAT_MS);
  heartbeat.unref();
  const unlock = (): void => {
    clearInterval(heartbeat);
    const owner = readOwner(path);
    if (typeof owner === 'object' && owner.token === self.token) fs.unlinkSync(path);
  };
  return Object.assign(unlock, { assertLockHeld: () => watch.assertLockHeld() });
}

/** Watches this process's lock from another thread. Returns undefined if the directory is not locked. */
export function watchLock(
  directory: string,
  onLost: (message: string) => void = exitImmediately,
): LockWatch | undefined {
  const path = join(directory, 'lock');
  const owner = readOwner(path);
  if (owner === 'missing') return undefined;
  const isOurs =
    owner !== 'unreadable' &&
    owner.pid === process.pid &&
    owner.started === (processStartTime(process.pid) ?? '') &&
    owner.world === currentNamespace();
  // The empty token matches no owner, so a lock that belongs to another process is reported as lost.
  const watch = new LockWatch(path, isOurs ? owner.token : '', onLost);
  watch.check();
  return watch;
}

/**
 * Detects a lost lock. The monotonic clock keeps running while a process is paused, so a gap between checks shows that
 * another process may have taken the lock.
 */
export class LockWatch {
  private checkedAt = performance.now();
  private isLost = false;

  constructor(
    private readonly path: string,
    private readonly token: string,
    private readonly onLost: (message: string) => void,
  ) {}

  /**
   * Calls `onLost` and throws if another process has the lock. Costs only a comparison if the last check was recent.
   */
  assertLockHeld(): void {
    if (!this.isLost && performance.now() - this.checkedAt < CHECK_VALID_MS) return;
    if (!this.check()) throw new DirectoryInUse(`This process no longer holds the lock ${this.path}.`);
  }

  /** Reads the lock file, and returns whether this process still holds the lock. Calls `onLost` once if not. */
  check(): boolean {
    if (this.isLost) return false;
    const now = performance.now();
    const owner = readOwner(this.path);
    const wasPaused = now - this.checkedAt >= STALE_AFTER_MS;
    // During a pause, another process may have taken and released the lock, so a missing or unreadable lock file then
    // counts as a lost lock. The exception is a deleted directory, which leaves no lock to lose.
    if (typeof owner === 'object' ? owner.token === this.token : !wasPaused || !fs.existsSync(dirname(this.path))) {
      this.checkedAt = now;
      return true;
    }
    this.isLost = true;
    const status = typeof owner === 'object' ? `was taken by process ${owner.pid}` : `is ${owner}`;
    this.onLost(`${this.path} ${status} after this process was paused. Exiting without writing anything more.`);
    return false;
  }
}

/** A graceful shutdown is not possible, because it would write to files that now belong to another process. */
function exitImmediately(message: string): void {
  fs.writeSync(2, `${JSON.stringify({ level: 60, time: Date.now(), msg: 'the node must stop', err: message })}\n`);
  process.kill(process.pid, 'SIGKILL');
}

function readOwner(path: string): LockOwner | 'missing' | 'unreadable' {
  try {
    return JSON.parse(fs.readFileSync(path, 'utf8')) as LockOwner;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT' ? 'missing' : 'unreadable';
  }
}

/**
 * Removes a stale lock. Two processes may find the same dead owner, and the faster one may already have created a new
 * lock. If this process moves that live lock by accident, it puts the lock back and the caller retries.
 */
function removeStaleLock(path: string, staleOwner: LockOwner | 'unreadable'): void {
  const stalePath = `${path}.${randomUUID()}.stale`;
  try {
    fs.renameSync(path, stalePath);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return;
    throw error;
  }
  const movedOwner = readOwner(stalePath);
  const isSameLock =
    typeof staleOwner === 'object'
      ? typeof movedOwner === 'object' && movedOwner.token === staleOwner.token
      : movedOwner === 'unreadable';
  if (!isSameLock) {
    try {
      fs.linkSync(stalePath, path);
    } catch {
      // A third process created a lock in the meantime, and that lock wins.
    }
  }
  fs.unlinkSync(stalePath);
}

async function isAlive(path: string, owner: LockOwner): Promise<boolean> {
  if (owner.world !== currentNamespace())
    return hasHeartbeat(path, bootIdOf(owner.world) === bootIdOf(currentNamespace()));
  const started = processStartTime(owner.pid);
  return started !== undefined && started === owner.started;
}

/** Watches the lock file until it is touched or counts as stale. `isSameClock` is false for another host. */
async function hasHeartbeat(path: string, isSameClock = true): Promise<boolean> {
  const timeoutMs = isSameClock ? STALE_AFTER_MS : REMOTE_STALE_AFTER_MS;
  const maxAgeMs = isSameClock ? STALE_AFTER_MS : ABANDONED_MS;
  const initialMtime = mtimeOf(path);
  const startedAt = performance.now();
  while (performance.now() - startedAt < timeoutMs) {
    const currentMtime = mtimeOf(path);
    if (currentMtime === undefined) return false;
    if (currentMtime !== initialMtime) return true;
    if (Date.now() - currentMtime > maxAgeMs) return false;
    await sleep(250);
  }
  return false;
}

function bootIdOf(namespace: string): string {
  return namespace.split(' ')[0]!;
}

function mtimeOf(path: string): number | undefined {
  return fs.statSync(path, { throwIfNoEntry: false })?.mtimeMs;
}

/**
 * Returns a process's start time, or undefined if it is not running. Without /proc, returns the same value for every
 * running process.
 */
export function processStartTime(pid: number): string | undefined {
  try {
    const stat = fs.readFileSync(`/proc/${pid}/stat`, 'latin1');
    // The fields after the command name, which may contain spaces: 0 is the state (Z for a zombie), 19 the start time.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    return fields[0] === 'Z' ? undefined : fields[19];
  } catch {
    if (fs.existsSync('/proc/self/stat')) return undefined;
  }
  try {
    process.kill(pid, 0);
    return 'alive';
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM' ? 'alive' : undefined;
  }
}

function currentNamespace(): string {
  try {
    return `${fs.readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()} ${fs.readlinkSync('/proc/self/ns/pid')}`;
  } catch {
    return hostname();
  }
}
