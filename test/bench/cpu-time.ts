import { readdirSync, readFileSync } from 'node:fs';

/** Linux reports CPU time in hundredths of a second, regardless of the kernel's tick rate. */
const microsecondsPerTick = 10_000;

interface ProcessTime {
  readonly parent: number;
  readonly ticks: number;
}

/**
 * The CPU time in microseconds of a process (all threads) and of its descendants. On a shared machine it is more
 * meaningful than wall time. NaN without /proc.
 */
export function cpuTime(pid: number): { readonly own: number; readonly descendants: number } {
  const processes = readProcesses();
  const own = processes.get(pid)?.ticks ?? Number.NaN;
  const descendants = descendantsIn(processes, pid).reduce((sum, other) => sum + (processes.get(other)?.ticks ?? 0), 0);
  return { own: own * microsecondsPerTick, descendants: descendants * microsecondsPerTick };
}

/** All descendants of a process. */
export const descendantsOf = (pid: number): readonly number[] => descendantsIn(readProcesses(), pid);

const descendantsIn = (processes: ReadonlyMap<number, ProcessTime>, pid: number): readonly number[] =>
  [...processes.keys()].filter((other) => other !== pid && isDescendant(processes, other, pid));

function isDescendant(processes: ReadonlyMap<number, ProcessTime>, pid: number, ancestor: number): boolean {
  for (let at = processes.get(pid)?.parent; at !== undefined; at = processes.get(at)?.parent) {
    if (at === ancestor) return true;
  }
  return false;
}

function readProcesses(): Map<number, ProcessTime> {
  const processes = new Map<number, ProcessTime>();
  for (const name of listProcEntries()) {
    if (!/^\d+$/.test(name)) continue;
    const stat = statOf(name);
    // The command name is in parentheses and may contain anything. The numeric fields follow it.
    const fields = stat?.slice(stat.lastIndexOf(')') + 2).split(' ') ?? [];
    const [parent, user, system, childUser, childSystem] = [1, 11, 12, 13, 14].map((index) => Number(fields[index]));
    if (parent === undefined || user === undefined || Number.isNaN(user)) continue;
    // PostgreSQL forks a process per connection, and the time of exited children is accounted to their parent.
    const childTicks = (childUser ?? 0) + (childSystem ?? 0);
    processes.set(Number(name), { parent, ticks: user + (system ?? 0) + childTicks });
  }
  return processes;
}

function listProcEntries(): string[] {
  try {
    return readdirSync('/proc');
  } catch {
    return [];
  }
}

function statOf(pid: string): string | undefined {
  try {
    return readFileSync(`/proc/${pid}/stat`, 'utf8');
  } catch {
    return undefined; // The process has exited in the meantime.
  }
}
