import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { EmbeddedPostgresError, errorCode } from './embedded-postgres.error';
import { postgresProcessesOf } from './running-process';

/** The contents of postmaster.pid: the server's PID is on the first line, and its state on the eighth. */
export interface PostmasterFile {
  readonly processId: number;
  readonly ready: boolean;
  /** The server has been asked to shut down. */
  readonly stopping: boolean;
}

export function postmasterFilePath(cluster: string): string {
  return join(cluster, 'postmaster.pid');
}

export async function readPostmasterFile(cluster: string): Promise<PostmasterFile | undefined> {
  try {
    const lines = (await readFile(postmasterFilePath(cluster), 'utf8')).split('\n');
    const [processId, state] = [Number(lines[0]), lines[7]?.trim()];
    if (!Number.isInteger(processId) || processId <= 0) return undefined;
    return { processId, ready: state === 'ready', stopping: state === 'stopping' };
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return undefined;
    throw error;
  }
}

const quitAfterMs = 60_000;
const killAfterMs = 70_000;
const giveUpAfterMs = 80_000;

/**
 * Stops any server left behind by a dead node. The caller holds the directory lock, so no process on this cluster
 * belongs to a running node: it is either a server that is shutting down, or backends whose postmaster was killed.
 */
export async function stopOrphanedServer(
  cluster: string,
  report: (message: string) => void,
  signal: AbortSignal,
): Promise<void> {
  const startedAt = performance.now();
  const sentSignals = new Set<string>();
  for (let isFirstCheck = true; ; isFirstCheck = false) {
    const file = await readPostmasterFile(cluster);
    const remaining = postgresProcessesOf(cluster, file?.processId);
    if (remaining.length === 0) break;
    if (isFirstCheck) report(`waiting for the previous PostgreSQL to exit (process ${remaining.join(', ')})`);
    const waitedMs = performance.now() - startedAt;
    if (waitedMs > giveUpAfterMs) {
      throw new EmbeddedPostgresError(
        'in-use',
        `PostgreSQL is still running on ${cluster} (process ${remaining.join(', ')}) and will not exit. Stop it manually.`,
      );
    }
    for (const step of nextSignals(remaining, file?.processId, waitedMs)) {
      if (sentSignals.has(step.key)) continue;
      sentSignals.add(step.key);
      sendSignal(step.processId, step.signal);
    }
    await wait(20, undefined, { signal });
  }
  // PostgreSQL would mistake any process with that PID, even a zombie, for a running server.
  await rm(postmasterFilePath(cluster), { force: true });
}

interface SignalStep {
  readonly key: string;
  readonly processId: number;
  readonly signal: NodeJS.Signals;
}

function nextSignals(remaining: readonly number[], postmaster: number | undefined, waitedMs: number): SignalStep[] {
  const hasPostmaster = postmaster !== undefined && remaining.includes(postmaster);
  const signal: NodeJS.Signals =
    waitedMs > killAfterMs ? 'SIGKILL' : waitedMs > quitAfterMs || !hasPostmaster ? 'SIGQUIT' : 'SIGINT';
  // A postmaster stops its own backends. Without one, signal each backend.
  return (hasPostmaster ? [postmaster] : remaining).map((processId) => ({
    key: `${processId} ${signal}`,
    processId,
    signal,
  }));
}

function sendSignal(processId: number, signal: NodeJS.Signals): void {
  try {
    process.kill(processId, signal);
  } catch (error) {
    if (errorCode(error) !== 'ESRCH') throw error;
  }
}
