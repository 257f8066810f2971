import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { constants } from 'node:os';

export interface ProcessEntry {
  readonly pid: number;
  readonly name: string;
  readonly parent: number;
  readonly group: number;
  readonly session: number;
  /** The foreground process group of its terminal. */
  readonly foregroundGroup: number;
  /**
   * Distinguishes a process from a later one with the same PID. The unit depends on the platform, so use it only for
   * comparisons.
   */
  readonly startedAt: number;
}

/** All live processes, or undefined if this system cannot list them. */
export function listProcesses(): readonly ProcessEntry[] | undefined {
  try {
    if (process.platform === 'win32') return undefined;
    if (process.platform !== 'linux') return listWithPs();
    // If /proc belongs to another PID namespace, its PIDs refer to different processes.
    if (readlinkSync('/proc/self') !== String(process.pid)) return undefined;
    return readdirSync('/proc').flatMap((pid) => (/^\d+$/.test(pid) ? (readEntry(Number(pid)) ?? []) : []));
  } catch {
    return undefined;
  }
}

/** For macOS and the BSDs. Their `ps` shows no session ID, so the process group is used instead. */
export function listWithPs(): readonly ProcessEntry[] {
  const columns = ['pid', 'ppid', 'pgid', 'tpgid', 'state', 'lstart', 'comm'].flatMap((column) => ['-o', `${column}=`]);
  const options = { encoding: 'utf8', maxBuffer: Infinity, env: { LC_ALL: 'C' } } as const;
  const lines = execFileSync('/bin/ps', ['-A', ...columns], options).split('\n');
  return lines.flatMap((line) => {
    const fields = line.trim().split(/\s+/);
    const [pid = 0, parent = 0, group = 0, foregroundGroup = 0] = fields.map(Number);
    if (pid === 0 || fields[4]?.startsWith('Z')) return [];
    const startedAt = Date.parse(fields.slice(5, 10).join(' '));
    return [{ pid, name: fields.slice(10).join(' '), parent, group, session: group, foregroundGroup, startedAt }];
  });
}

function readEntry(pid: number): ProcessEntry | undefined {
  const stat = readProc(pid, 'stat');
  // The name is in parentheses and may contain any character. See proc_pid_stat(5) for the fields after it.
  const nameEnd = stat.lastIndexOf(')');
  const [state, ...fields] = stat.slice(nameEnd + 2).split(' ');
  const numbers = fields.map(Number);
  const [parent = 0, group = 0, session = 0, , foregroundGroup = 0] = numbers;
  const [threads = 0, , startedAt = 0] = numbers.slice(16);
  // A process shows as a zombie once its main thread has exited, but it holds its ports until its last thread has
  // exited.
  if (stat === '' || ((state === 'Z' || state === 'X') && threads <= 1)) return undefined;
  return { pid, name: stat.slice(stat.indexOf('(') + 1, nameEnd), parent, group, session, foregroundGroup, startedAt };
}

/** Whether the process was started with this environment variable. Linux only. */
export const hasVariable = (pid: number, name: string): boolean => readProc(pid, 'environ').includes(`${name}=`);

/** A script has its own name, but its first argument is the interpreter. Linux only. */
export const isShell = (pid: number): boolean => /^([^\0]*\/)?-?(a|ba|da|k|mk|z)?sh\0/.test(readProc(pid, 'cmdline'));

/** Whether the process has a handler for the signal, or blocks it in order to read it later. Linux only. */
export const handlesSignal = (pid: number, signal: NodeJS.Signals): boolean => isInMask(pid, signal, 'Cgt|Blk');

/** Linux only. */
export const ignoresSignal = (pid: number, signal: NodeJS.Signals): boolean => isInMask(pid, signal, 'Ign');

function isInMask(pid: number, signal: NodeJS.Signals, kinds: string): boolean {
  const masks = readProc(pid, 'status').matchAll(new RegExp(`^Sig(?:${kinds}):\\s*([0-9a-f]+)$`, 'gm'));
  return [...masks].some(([, mask]) => ((BigInt(`0x${mask}`) >> BigInt(constants.signals[signal] - 1)) & 1n) === 1n);
}

/** Returns an empty string if the process has exited or cannot be inspected. */
function readProc(pid: number, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'latin1');
  } catch {
    return '';
  }
}
