import { handlesSignal } from '../../programs/process-table';
import type { SignalSettings } from '../settings/agent-settings';
import { findProcesses } from './processes';
import type { Action } from './reloads';

/** The precision of the start time of a process. */
const marginMs = 20;

/** Whoever sends one of the others may want to end a process. */
const forReloads: readonly NodeJS.Signals[] = ['SIGHUP', 'SIGUSR1', 'SIGUSR2'];

export class NoSuchProcess extends Error {}

/** Sends a signal to the processes of a name. */
export class SignalAction implements Action {
  constructor(private readonly settings: SignalSettings) {}

  async run(changedAt: number): Promise<string> {
    const { signal, process: name } = this.settings;
    // Taken first, so that a slow search makes no process seem younger than the change.
    const sinceMs = performance.now() - changedAt;
    const found = await findProcesses(name);
    if (found.length === 0) throw new NoSuchProcess(`There is no process called ${name} that could get ${signal}.`);
    // Whoever has started since the change has read the new files. Some would die of a signal so early.
    const older = found.filter(({ ageMs }) => ageMs >= sinceMs - marginMs);
    const late: number[] = [];
    for (const { pid } of older)
      if (!forReloads.includes(signal) || handlesSignal(pid, signal)) send(pid, this.settings);
      else late.push(pid);
    if (late.length > 0)
      throw new Error(`${name} (${late.join(', ')}) does not wait for ${signal}, and would end because of it.`);
    const pids = (older.length > 0 ? older : found).map(({ pid }) => pid).join(', ');
    return older.length > 0
      ? `Sent ${signal} to ${name} (${pids}).`
      : `${name} (${pids}) has started since the change, so it needs no ${signal}.`;
  }
}

function send(pid: number, { signal, process: name }: SignalSettings): void {
  try {
    process.kill(pid, signal);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ESRCH') return; // ended in between
    throw new Error(`${name} (${pid}) cannot get ${signal}: the agent may not signal processes of that user.`, {
      cause: error,
    });
  }
}
