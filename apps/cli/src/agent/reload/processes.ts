import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';

export interface FoundProcess {
  readonly pid: number;
  /** How long it has been running. */
  readonly ageMs: number;
}

interface ProcessDetails extends FoundProcess {
  readonly parentPid: number;
  /** The name that `ps` shows, and the base names of the first two words of the command line. */
  readonly names: readonly [comm: string, program: string, script: string];
}

/** Linux truncates process names to this length. */
const maxNameLength = 15;
/** /proc reports times in hundredths of a second, regardless of the kernel's tick rate. */
const tickMs = 10;

/** macOS and Windows have no /proc. */
export const describeMissingProc = (folder = '/proc'): string | undefined =>
  existsSync(folder)
    ? undefined
    : `--signal cannot find processes, because this system has no ${folder}. Use --reload with a command that sends the signal.`;

/**
 * Finds processes by their `ps` name or the start of their command line. Omits a match whose parent also matches,
 * because only the master process should be signaled: nginx forwards signals to its workers itself, and the workers of
 * some other servers would be killed by the signal.
 */
export async function findProcesses(name: string, folder = '/proc'): Promise<readonly FoundProcess[]> {
  const problem = describeMissingProc(folder);
  if (problem !== undefined) throw new Error(problem);
  const uptimeMs = await readUptimeMs(folder);
  const entries = await Promise.all(
    (await readdir(folder)).map((pid) => readEntry(join(folder, pid), Number(pid), uptimeMs)),
  );
  const matches = entries.filter(
    (entry) => entry !== undefined && entry.pid !== process.pid && matchesName(entry, name),
  ) as readonly ProcessDetails[];
  const pids = new Set(matches.map(({ pid }) => pid));
  return matches.filter(({ parentPid }) => !pids.has(parentPid)).map(({ pid, ageMs }) => ({ pid, ageMs }));
}

const interpreters = /^(?:python|ruby|perl|php|node|bash|dash|sh)[\d.]*$/;

/**
 * Matches the process name, the program, or the script that an interpreter runs. The first argument of any other
 * program is only an input file, so it is not matched.
 */
const matchesName = ({ names: [comm, program, script] }: ProcessDetails, name: string): boolean =>
  name === comm ||
  name === program ||
  (name === script && (comm === name.slice(0, maxNameLength) || interpreters.test(program)));

/**
 * Returns the time since boot as the larger of two clocks, because each can be too small: containers may report their
 * own uptime, and the monotonic clock excludes time spent suspended.
 */
async function readUptimeMs(folder: string): Promise<number> {
  const uptime = await readFile(join(folder, 'uptime'), 'utf8').catch(() => '0');
  return Math.max(Number(uptime.split(' ')[0]) * 1_000, Number(process.hrtime.bigint()) / 1e6);
}

async function readEntry(folder: string, pid: number, uptimeMs: number): Promise<ProcessDetails | undefined> {
  if (!Number.isInteger(pid)) return undefined;
  try {
    const [stat, commandLine] = await Promise.all(
      ['stat', 'cmdline'].map((name) => readFile(join(folder, name), 'utf8')),
    );
    // The process name is in parentheses and may contain any character. The other fields follow it.
    const [begin, end] = [stat!.indexOf('(') + 1, stat!.lastIndexOf(')')];
    const fields = stat!.slice(end + 2).split(' ');
    const [state, parentPid, startedAt] = [fields[0], Number(fields[1]), Number(fields[19]) * tickMs];
    // Zombies cannot receive signals.
    if (state === 'Z') return undefined;
    const [program = '', script = ''] = commandLine!.split('\0');
    return {
      pid,
      parentPid,
      ageMs: uptimeMs - startedAt,
      names: [stat!.slice(begin, end), basename(program), basename(script)],
    };
  } catch {
    return undefined; // exited in the meantime
  }
}
