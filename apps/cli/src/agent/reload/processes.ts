import { readdir, readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';

export interface FoundProcess {
  readonly pid: number;
  /** How long it has been running. */
  readonly ageMs: number;
}

interface Entry extends FoundProcess {
  readonly parent: number;
  readonly names: readonly [shown: string, program: string, script: string];
}

/** Linux truncates process names to this length. */
const maxNameLength = 15;
/** /proc reports times in hundredths of a second, regardless of the kernel's tick rate. */
const tickMs = 10;

/**
 * Finds processes by their `ps` name or the start of their command line. Omits matches whose parent also matches: the
 * nginx master forwards signals itself, and the workers of some other servers would be killed by them.
 */
export async function findProcesses(name: string, folder = '/proc'): Promise<readonly FoundProcess[]> {
  const now = await sinceBootMs(folder);
  const entries = await Promise.all(
    (await readdir(folder)).map((pid) => readEntry(join(folder, pid), Number(pid), now)),
  );
  const found = entries.filter(
    (entry) => entry !== undefined && entry.pid !== process.pid && matchesName(entry, name),
  ) as readonly Entry[];
  const pids = new Set(found.map(({ pid }) => pid));
  return found.filter(({ parent }) => !pids.has(parent)).map(({ pid, ageMs }) => ({ pid, ageMs }));
}

const interpreters = /^(?:python|ruby|perl|php|node|bash|dash|sh)[\d.]*$/;

/**
 * For an interpreter, the first argument is the script. For other programs it is only an input file, so it does not
 * match.
 */
const matchesName = ({ names: [comm, program, script] }: Entry, name: string): boolean =>
  name === comm ||
  name === program ||
  (name === script && (comm === name.slice(0, maxNameLength) || interpreters.test(program)));

/**
 * Uses the larger of two clocks: containers may report their own uptime, and the monotonic clock excludes time spent
 * suspended.
 */
async function sinceBootMs(folder: string): Promise<number> {
  const uptime = await readFile(join(folder, 'uptime'), 'utf8').catch(() => '0');
  return Math.max(Number(uptime.split(' ')[0]) * 1_000, Number(process.hrtime.bigint()) / 1e6);
}

async function readEntry(folder: string, pid: number, now: number): Promise<Entry | undefined> {
  if (!Number.isInteger(pid)) return undefined;
  try {
    const [stat, commandLine] = await Promise.all(
      ['stat', 'cmdline'].map((name) => readFile(join(folder, name), 'utf8')),
    );
    // The process name is in parentheses and may contain any character. The other fields follow it.
    const [begin, end] = [stat!.indexOf('(') + 1, stat!.lastIndexOf(')')];
    const fields = stat!.slice(end + 2).split(' ');
    const [state, parent, startedAt] = [fields[0], Number(fields[1]), Number(fields[19]) * tickMs];
    // Zombies cannot receive signals.
    if (state === 'Z') return undefined;
    const [program = '', script = ''] = commandLine!.split('\0');
    return {
      pid,
      parent,
      ageMs: now - startedAt,
      names: [stat!.slice(begin, end), basename(program), basename(script)],
    };
  } catch {
    return undefined; // exited in the meantime
  }
}
