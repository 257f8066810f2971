import type { FileSystem, LogContinuation } from '@config-guardian/raft-node';
import { logExists, RealFileSystem, StoppedLog, writeContinuedLog } from '@config-guardian/raft-node';
import { existsSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import type { DataSource } from 'typeorm';
import { DatabaseSession } from '../database/database-session';
import type { NodeIdentity } from './persister/meta';
import { readMeta } from './stored-rows';

/** The staging directory that holds a new log until the database has been switched to it. */
const nextTo = (logDirectory: string): string => `${logDirectory}.next`;

export type SettledSwap = 'none' | 'finished' | 'undone';

/**
 * Replaces the log and the database together, in three steps: write the new log, let `changeDatabase` change the
 * database in one synchronously committed transaction, then swap the log directories. After an interruption, the
 * database identifies the valid log and `recoverLogSwap` acts on that. The old log is kept alongside the new one. The
 * caller must hold the lock on their parent directory, and the old log must be closed.
 */
export async function swapLog<Result>(
  logDirectory: string,
  begin: LogContinuation,
  changeDatabase: () => Promise<Result>,
  fileSystem: FileSystem = new RealFileSystem(),
): Promise<Result> {
  removeNext(logDirectory, fileSystem);
  writeContinuedLog(nextTo(logDirectory), begin, fileSystem);
  const result = await changeDatabase();
  moveIn(logDirectory, fileSystem);
  return result;
}

/**
 * Completes or reverts an interrupted swap, depending on which log the database belongs to. Call this before opening
 * the log.
 */
export async function settleLogSwap(
  logDirectory: string,
  dataSource: DataSource,
  fileSystem: FileSystem = new RealFileSystem(),
): Promise<SettledSwap> {
  if (!existsSync(nextTo(logDirectory))) return 'none';
  const unlock = await fileSystem.lock(dirname(logDirectory));
  try {
    return await settleHeld(logDirectory, dataSource, fileSystem);
  } finally {
    unlock();
  }
}

/** Like `recoverLogSwap`, for a caller that already holds the directory lock. */
export async function settleHeld(
  logDirectory: string,
  dataSource: DataSource,
  fileSystem: FileSystem = new RealFileSystem(),
): Promise<SettledSwap> {
  const next = nextTo(logDirectory);
  if (!existsSync(next)) return 'none';
  const owner = await ownerOf(dataSource);
  if (owner && (await isOf(next, owner, fileSystem))) {
    moveIn(logDirectory, fileSystem);
    return 'finished';
  }
  if (owner && (await isOf(logDirectory, owner, fileSystem))) removeNext(logDirectory, fileSystem);
  // The empty database may be the wrong one, so keep the staged log: it could be the only copy.
  else if (!owner) moveAside(logDirectory, next, 'unused', fileSystem);
  // The database belongs to neither log. Leave both untouched; opening the database will fail.
  else return 'none';
  return 'undone';
}

/** Returns the database's owner. First waits for any transaction from a killed process that may still commit. */
async function ownerOf(dataSource: DataSource): Promise<NodeIdentity | undefined> {
  const session = await DatabaseSession.open(dataSource, 'config-guardian boot');
  try {
    await session.query('BEGIN; LOCK TABLE raft_meta IN SHARE ROW EXCLUSIVE MODE');
    return await readMeta(session, dataSource);
  } finally {
    session.close();
  }
}

/**
 * An incomplete staged log is unreadable. That is safe to treat as no match, because the database is changed only after
 * the log is complete.
 */
async function isOf(directory: string, owner: NodeIdentity, fileSystem: FileSystem): Promise<boolean> {
  if (!logExists(directory, fileSystem)) return false;
  const log = await StoppedLog.open(directory, fileSystem).catch(() => undefined);
  if (log === undefined) return false;
  const { clusterId, nodeId, incarnation } = log.identity;
  log.close();
  return owner.clusterId === clusterId && owner.nodeId === nodeId && owner.incarnation === incarnation;
}

function moveIn(logDirectory: string, fileSystem: FileSystem): void {
  if (logExists(logDirectory, fileSystem)) moveAside(logDirectory, logDirectory, 'before', fileSystem);
  else rmSync(logDirectory, { recursive: true, force: true });
  fileSystem.rename(nextTo(logDirectory), logDirectory);
  fileSystem.syncDirectory(dirname(logDirectory));
}

function moveAside(logDirectory: string, directory: string, what: 'before' | 'unused', fileSystem: FileSystem): void {
  const time = new Date().toISOString().replaceAll(':', '-');
  fileSystem.rename(directory, `${logDirectory}.${what}-${time}`);
  fileSystem.syncDirectory(dirname(logDirectory));
}

function removeNext(logDirectory: string, fileSystem: FileSystem): void {
  rmSync(nextTo(logDirectory), { recursive: true, force: true });
  fileSystem.syncDirectory(dirname(logDirectory));
}
