import {
  type FileSystem,
  type LogContinuation,
  logExists,
  RealFileSystem,
  StoppedLog,
  writeContinuedLog,
} from '@config-guardian/raft-node';
import { existsSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import type { DataSource } from 'typeorm';
import { DatabaseSession } from '../../database/database-session';
import type { NodeIdentity } from '../persister/meta';
import { readMeta } from '../stored-rows';

/** The staging directory that holds a new log until the database has been switched to it. */
const stagingDirectoryOf = (logDirectory: string): string => `${logDirectory}.next`;

export type SwapRecovery = 'none' | 'finished' | 'undone';

/**
 * Replaces the log and the database together, in three steps: write the new log, let `changeDatabase` change the
 * database in one synchronously committed transaction, then swap the log directories. After an interruption, the
 * database identifies the valid log and `recoverLogSwap` acts on that. The old log is kept alongside the new one. The
 * caller must hold the lock on their parent directory, and the old log must be closed.
 */
export async function swapLog<Result>(
  logDirectory: string,
  newLog: LogContinuation,
  changeDatabase: () => Promise<Result>,
  fileSystem: FileSystem = new RealFileSystem(),
): Promise<Result> {
  removeStagedLog(logDirectory, fileSystem);
  writeContinuedLog(stagingDirectoryOf(logDirectory), newLog, fileSystem);
  const result = await changeDatabase();
  activateStagedLog(logDirectory, fileSystem);
  return result;
}

/**
 * Completes or reverts an interrupted swap, depending on which log the database belongs to. Call this before opening
 * the log.
 */
export async function recoverLogSwap(
  logDirectory: string,
  dataSource: DataSource,
  fileSystem: FileSystem = new RealFileSystem(),
): Promise<SwapRecovery> {
  if (!existsSync(stagingDirectoryOf(logDirectory))) return 'none';
  const unlock = await fileSystem.lock(dirname(logDirectory));
  try {
    return await recoverLogSwapLocked(logDirectory, dataSource, fileSystem);
  } finally {
    unlock();
  }
}

/** Like `recoverLogSwap`, for a caller that already holds the directory lock. */
export async function recoverLogSwapLocked(
  logDirectory: string,
  dataSource: DataSource,
  fileSystem: FileSystem = new RealFileSystem(),
): Promise<SwapRecovery> {
  const staged = stagingDirectoryOf(logDirectory);
  if (!existsSync(staged)) return 'none';
  const owner = await ownerOf(dataSource);
  if (owner && (await belongsTo(staged, owner, fileSystem))) {
    activateStagedLog(logDirectory, fileSystem);
    return 'finished';
  }
  if (owner && (await belongsTo(logDirectory, owner, fileSystem))) removeStagedLog(logDirectory, fileSystem);
  // The empty database may be the wrong one, so keep the staged log: it could be the only copy.
  else if (!owner) moveAside(logDirectory, staged, 'unused', fileSystem);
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
 * Returns true if the log in the directory belongs to the owner. A staged log that is incomplete cannot be read and
 * counts as no match. That is safe, because the database is changed only after the staged log is complete.
 */
async function belongsTo(directory: string, owner: NodeIdentity, fileSystem: FileSystem): Promise<boolean> {
  if (!logExists(directory, fileSystem)) return false;
  const log = await StoppedLog.open(directory, fileSystem).catch(() => undefined);
  if (log === undefined) return false;
  const { clusterId, nodeId, incarnation } = log.identity;
  log.close();
  return owner.clusterId === clusterId && owner.nodeId === nodeId && owner.incarnation === incarnation;
}

function activateStagedLog(logDirectory: string, fileSystem: FileSystem): void {
  if (logExists(logDirectory, fileSystem)) moveAside(logDirectory, logDirectory, 'before', fileSystem);
  else rmSync(logDirectory, { recursive: true, force: true });
  fileSystem.rename(stagingDirectoryOf(logDirectory), logDirectory);
  fileSystem.syncDirectory(dirname(logDirectory));
}

function moveAside(logDirectory: string, directory: string, suffix: 'before' | 'unused', fileSystem: FileSystem): void {
  const time = new Date().toISOString().replaceAll(':', '-');
  fileSystem.rename(directory, `${logDirectory}.${suffix}-${time}`);
  fileSystem.syncDirectory(dirname(logDirectory));
}

function removeStagedLog(logDirectory: string, fileSystem: FileSystem): void {
  rmSync(stagingDirectoryOf(logDirectory), { recursive: true, force: true });
  fileSystem.syncDirectory(dirname(logDirectory));
}
