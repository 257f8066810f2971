import { handlesSignal } from '../../processes/process-table';
import type { SignalSettings } from '../settings/agent-settings';
import { findProcesses } from './processes';
import type { ReloadAction } from './reload-scheduler';

/** The precision of process start times. */
const startTimePrecisionMs = 20;

/**
 * These signals are only sent to processes that have a handler for them. Any other signal may be meant to terminate
 * the process, so it is always sent.
 */
const reloadSignals: readonly NodeJS.Signals[] = ['SIGHUP', 'SIGUSR1', 'SIGUSR2'];

export class NoSuchProcessError extends Error {}

/** Sends a signal to all processes with a given name. */
export class SignalAction implements ReloadAction {
  constructor(private readonly settings: SignalSettings) {}

  async run(changedAt: number): Promise<string> {
    const { signal, process: name } = this.settings;
    // Measured before the search, so that a slow search cannot make a process look younger than the change.
    const changeAgeMs = performance.now() - changedAt;
    const processes = await findProcesses(name);
    if (processes.length === 0) throw new NoSuchProcessError(`Cannot send ${signal}: no process is named ${name}.`);
    // A process that started after the change has read the new files, and a signal so early could kill it.
    const outdatedProcesses = processes.filter(({ ageMs }) => ageMs >= changeAgeMs - startTimePrecisionMs);
    const withoutHandler: number[] = [];
    for (const { pid } of outdatedProcesses)
      if (!reloadSignals.includes(signal) || handlesSignal(pid, signal)) send(pid, this.settings);
      else withoutHandler.push(pid);
    if (withoutHandler.length > 0)
      throw new Error(
        `${name} (${withoutHandler.join(', ')}) has no handler for ${signal}, so the signal would kill it.`,
      );
    const pids = (outdatedProcesses.length > 0 ? outdatedProcesses : processes).map(({ pid }) => pid).join(', ');
    return outdatedProcesses.length > 0
      ? `Sent ${signal} to ${name} (${pids}).`
      : `${name} (${pids}) started after the change, so ${signal} is not needed.`;
  }
}

function send(pid: number, { signal, process: name }: SignalSettings): void {
  try {
    process.kill(pid, signal);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ESRCH') return; // exited in the meantime
    throw new Error(
      `Cannot send ${signal} to ${name} (${pid}): the agent is not permitted to signal that user's processes.`,
      {
        cause: error,
      },
    );
  }
}
