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

/** Linux shows at most so many characters of the name of a process. */
const longestName = 15;
/** It counts time in hundredths of a second there, whatever the kernel's own tick is. */
const tickMs = 10;

/**
 * The processes of this name, as `ps` shows it or as their command line begins. Of those that started each other only the
 * first: the master of nginx passes a signal on, and a worker of some other server would die of it.
 */
export async function findProcesses(name: string, folder = '/proc'): Promise<readonly FoundProcess[]> {
  const now = await sinceBootMs(folder);
  const entries = await Promise.all((await readdir(folder)).map((pid) => entryOf(join(folder, pid), Number(pid), now)));
  const found = entries.filter(
    (entry) => entry !== undefined && entry.pid !== process.pid && isCalled(entry, name),
  ) as readonly Entry[];
  const pids = new Set(found.map(({ pid }) => pid));
  return found.filter(({ parent }) => !pids.has(parent)).map(({ pid, ageMs }) => ({ pid, ageMs }));
}

const interpreters = /^(?:python|ruby|perl|php|node|bash|dash|sh)[\d.]*$/;

/** A script is the second word of its command line. Behind other programs that is what they work on. */
const isCalled = ({ names: [shown, program, script] }: Entry, name: string): boolean =>
  name === shown ||
  name === program ||
  (name === script && (shown === name.slice(0, longestName) || interpreters.test(program)));

/** Containers may show an uptime of their own, and the clock of the process leaves out the sleep of a laptop. */
async function sinceBootMs(folder: string): Promise<number> {
  const uptime = await readFile(join(folder, 'uptime'), 'utf8').catch(() => '0');
  return Math.max(Number(uptime.split(' ')[0]) * 1_000, Number(process.hrtime.bigint()) / 1e6);
}

async function entryOf(folder: string, pid: number, now: number): Promise<Entry | undefined> {
  if (!Number.isInteger(pid)) return undefined;
  try {
    const [stat, commandLine] = await Promise.all(
      ['stat', 'cmdline'].map((name) => readFile(join(folder, name), 'utf8')),
    );
    // The name of the program stands in brackets and may hold anything; the others follow it.
    const [begin, end] = [stat!.indexOf('(') + 1, stat!.lastIndexOf(')')];
    const fields = stat!.slice(end + 2).split(' ');
    const [state, parent, startedAt] = [fields[0], Number(fields[1]), Number(fields[19]) * tickMs];
    // A zombie takes no signals.
    if (state === 'Z') return undefined;
    const [program = '', script = ''] = commandLine!.split('\0');
    return {
      pid,
      parent,
      ageMs: now - startedAt,
      names: [stat!.slice(begin, end), basename(program), basename(script)],
    };
  } catch {
    return undefined; // ended in between
  }
}
