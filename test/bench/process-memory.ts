import { readFileSync } from 'node:fs';
import { descendantsOf } from './cpu-time';

/**
 * Returns the memory in megabytes of these processes and their descendants. Uses the proportional set size, so shared
 * memory such as PostgreSQL's buffers counts once. NaN without /proc.
 */
export function memoryMb(pids: readonly number[]): number {
  const all = new Set(pids.flatMap((pid) => [pid, ...descendantsOf(pid)]));
  return [...all].reduce((sum, pid) => sum + proportionalKb(pid), 0) / 1024;
}

function proportionalKb(pid: number): number {
  try {
    return Number(/^Pss: +(\d+) kB$/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8'))?.[1]);
  } catch (error) {
    // The process has exited.
    if (['ENOENT', 'ESRCH'].includes((error as NodeJS.ErrnoException).code ?? '')) return 0;
    throw error;
  }
}
