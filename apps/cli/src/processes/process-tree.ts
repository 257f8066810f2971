import { type ChildProcess, spawn, type StdioOptions } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import { isStopSignal, toShellExitCode } from '../terminal/signals';
import { hasVariable, listProcesses, type ProcessEntry } from './process-table';
import { findShell } from './shell';
import { findTopmostHandlers, withDescendants } from './signal-targets';
import { StopSequence } from './stop-sequence';

const pollIntervalMs = 50;
/** A process that outlives SIGKILL for this long belongs to another user, or is stuck in the kernel. */
const killTimeoutMs = 10_000;

/** How long `cg` waits for its own copy of a signal from the terminal. */
const terminalSignalTimeoutMs = 1_000;

export interface TreeOptions {
  readonly env: NodeJS.ProcessEnv;
  readonly stdio: StdioOptions;
  /**
   * Keeps the command in the process group of `cg`. Node can create a group only together with a new session, in which the
   * command would lose /dev/tty and job control.
   */
  readonly sharesTerminal: boolean;
}

export interface StopOptions {
  /** The time between SIGTERM and SIGKILL. After half of it, every process gets SIGTERM, even if its parent handles it. */
  readonly timeoutMs: number;
  /** Leaves processes running if they have started their own session. */
  readonly sparesDaemons?: boolean;
  readonly onTimeout?: () => void;
}

/**
 * A command and every process that it starts. A process is a member of the tree if it is in the command's session,
 * descends from a member, or has inherited the tree's marker variable. The marker finds daemons, which have left the
 * session and no longer have a member as their parent.
 */
export class ProcessTree {
  readonly child: ChildProcess;
  readonly #marker = `CG_TREE_${randomBytes(8).toString('hex')}`;
  readonly #sharesTerminal: boolean;
  readonly #watchdog: ChildProcess | undefined;
  /** Members that were seen before, with their start times. They stay members when their parent exits. */
  #knownMembers = new Map<number, number>();
  readonly #stopSequence = new StopSequence();
  #resumeTimer: NodeJS.Timeout | undefined;
  #hasReceivedStopSignal = false;

  constructor(name: string, args: readonly string[], { env, stdio, sharesTerminal }: TreeOptions) {
    this.#sharesTerminal = sharesTerminal;
    this.child = spawn(name, args, { env: { ...env, [this.#marker]: '1' }, stdio, detached: !sharesTerminal });
    if (!sharesTerminal && this.child.pid !== undefined) this.#watchdog = startWatchdog(this.child.pid);
  }

  /** Forwards a signal that `cg` has received. */
  forward(signal: NodeJS.Signals): void {
    this.#hasReceivedStopSignal ||= isStopSignal(signal);
    const table = listProcesses();
    const members = this.#findMembers(table);
    if (this.#isFromTerminal(signal, table)) {
      if (!isStopSignal(signal)) return;
      const group = table?.find(isSelf)?.group;
      this.#stopSequence.markSignaled(
        members.filter((member) => group === undefined || member.group === group),
        signal,
      );
    } else if (isStopSignal(signal)) {
      this.#signal(this.#stopSequence.begin(members, signal), members, signal);
      this.#resumeLater(signal);
    } else {
      const handlers = findTopmostHandlers(members, signal);
      if (handlers.length === 0) this.child.kill(signal);
      for (const { pid } of handlers) send(pid, signal);
    }
  }

  /**
   * Ctrl-C signals `cg` and the command together, but Node may report the command's exit first, because any thread can
   * handle either signal. If the exit code suggests this, waits for the signal, so that the command is not taken to
   * have exited by itself.
   */
  async waitForTerminalSignal(exitCode: number): Promise<void> {
    const isInterrupted = (['SIGINT', 'SIGQUIT'] as const).some((signal) => toShellExitCode(null, signal) === exitCode);
    if (!this.#sharesTerminal || !isInterrupted) return;
    // Counts polls instead of reading the clock, so that a stalled process still polls for signals before it gives up.
    for (let polls = terminalSignalTimeoutMs / pollIntervalMs; polls > 0 && !this.#hasReceivedStopSignal; polls--)
      await wait(pollIntervalMs);
  }

  /** Sends SIGTERM, then SIGKILL, and waits until all processes have exited. Resolves with the PIDs that survive SIGKILL. */
  async stop({ timeoutMs, sparesDaemons = false, onTimeout }: StopOptions): Promise<readonly number[]> {
    const killAt = performance.now() + timeoutMs;
    const overdueAt = killAt - timeoutMs / 2;
    // `giveUpAt` is set with the first SIGKILL. The first round sends SIGTERM even if the timeout is zero.
    for (let giveUpAt = Infinity, isFirst = true; ; isFirst = false) {
      const table = listProcesses();
      const members = this.#findMembers(table).filter((member) => !(sparesDaemons && this.#isDaemon(member, table)));
      if (members.length === 0 || performance.now() > giveUpAt) return members.map(({ pid }) => Math.abs(pid));
      if (isFirst || performance.now() < killAt)
        this.#signal(this.#stopSequence.terminate(members, performance.now() >= overdueAt), members, 'SIGTERM');
      else {
        if (giveUpAt === Infinity) {
          giveUpAt = performance.now() + killTimeoutMs;
          onTimeout?.();
        }
        this.#signal(members, members, 'SIGKILL');
      }
      await wait(pollIntervalMs);
    }
  }

  /** The PIDs of all live members. */
  pids(): readonly number[] {
    return this.#findMembers(listProcesses()).map(({ pid }) => Math.abs(pid));
  }

  /** Stops supervising. Members that are still running are left alone, even when `cg` exits. */
  async release(): Promise<void> {
    clearTimeout(this.#resumeTimer);
    const watchdog = this.#watchdog;
    if (watchdog?.pid !== undefined && watchdog.kill('SIGKILL')) await once(watchdog, 'exit');
  }

  /** Passes a forwarded signal on to the deferred members, because the command may be waiting for one of them. */
  #resumeLater(signal: NodeJS.Signals): void {
    clearTimeout(this.#resumeTimer);
    if (!this.#stopSequence.hasDeferredMembers) return;
    this.#resumeTimer = setTimeout(() => {
      const members = this.#findMembers(listProcesses());
      this.#signal(this.#stopSequence.resume(members, signal), members, signal);
      this.#resumeLater(signal);
    }, pollIntervalMs);
  }

  #signal(targets: readonly ProcessEntry[], members: readonly ProcessEntry[], signal: NodeJS.Signals): void {
    // Signalling the group also reaches a process that was forked after the scan.
    const group = targets.length === members.length && !this.#sharesTerminal ? this.child.pid : undefined;
    // A negative PID addresses a whole process group.
    const pids = new Set(targets.map((target) => (target.group === group ? -group : target.pid)));
    for (const pid of pids) send(pid, signal);
  }

  #findMembers(table: readonly ProcessEntry[] | undefined): readonly ProcessEntry[] {
    const { pid: root, exitCode, signalCode } = this.child;
    if (root === undefined) return [];
    const isRunning = exitCode === null && signalCode === null;
    if (!table) {
      // Without a process table, use one entry for the whole group, or for the command itself if it shares the
      // terminal.
      const pid = this.#sharesTerminal ? root : -root;
      const exists = this.#sharesTerminal ? isRunning : send(pid, 0);
      return exists ? [{ pid, name: '', parent: 0, group: 0, session: root, foregroundGroup: 0, startedAt: 0 }] : [];
    }
    const cgStartedAt = table.find(isSelf)?.startedAt ?? 0;
    const members = withDescendants(
      table,
      ({ pid, session, startedAt }) =>
        (isRunning && pid === root) ||
        (!this.#sharesTerminal && session === root) ||
        this.#knownMembers.get(pid) === startedAt ||
        (startedAt >= cgStartedAt && hasVariable(pid, this.#marker)),
    );
    this.#knownMembers = new Map(members.map(({ pid, startedAt }) => [pid, startedAt]));
    return members;
  }

  #isDaemon({ session }: ProcessEntry, table: readonly ProcessEntry[] | undefined): boolean {
    return session !== this.child.pid && !(this.#sharesTerminal && session === table?.find(isSelf)?.session);
  }

  /** A terminal sends these signals to its whole foreground group, so the command has received them already. */
  #isFromTerminal(signal: NodeJS.Signals, table: readonly ProcessEntry[] | undefined): boolean {
    const self = table?.find(isSelf);
    const isForeground = self === undefined || self.group === self.foregroundGroup;
    return this.#sharesTerminal && isForeground && ['SIGINT', 'SIGQUIT', 'SIGWINCH'].includes(signal);
  }
}

const isSelf = ({ pid }: ProcessEntry): boolean => pid === process.pid;

/** Returns false if there is no such process, or if it belongs to another user. */
function send(pid: number, signal: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(pid, signal);
  } catch {
    return false;
  }
}

/**
 * Starts a shell that kills the command's process group when `cg` dies. It is needed because `cg` cannot forward
 * SIGKILL, and a SIGKILL to the group of `cg` does not reach the command's group. The shell blocks on a pipe that
 * closes when `cg` dies. A container image without a shell has no watchdog.
 */
function startWatchdog(group: number): ChildProcess {
  const script = 'read -r line; kill -s KILL -- "-$1"';
  return spawn(findShell(), ['-c', script, 'cg-watchdog', String(group)], {
    env: {},
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  }).on('error', () => undefined);
}
