import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';

/**
 * `NODE_OPTIONS` that make a process run garbage collection on SIGUSR2. Only then does its memory reflect actual use.
 */
export const forcedGcOptions = `--expose-gc --require ${join(process.cwd(), 'test', 'support', 'preloads', 'collect-on-signal.cjs')}`;

/** Enough time to collect a heap of a few hundred MB, and for the allocator to return memory to the OS. */
const collectMs = 2_000;

/** Forces garbage collection in processes that were started with `forcedGcOptions`. */
export async function forceGc(pids: readonly number[]): Promise<void> {
  for (const pid of pids) process.kill(pid, 'SIGUSR2');
  await wait(collectMs);
}

/** A process's resident memory in kB. Throws if there is no /proc or the process has exited. */
export function residentKb(pid: number): number {
  const kilobytes = /^VmRSS:\s+(\d+) kB/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1];
  // A zombie process is listed without this line.
  if (kilobytes === undefined) throw new Error(`Process ${pid} has exited.`);
  return Number(kilobytes);
}
