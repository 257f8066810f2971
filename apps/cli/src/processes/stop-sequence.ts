import { ignoresSignal, type ProcessEntry } from './process-table';
import { findLaunchers, findStopHandlers, withDescendants } from './signal-targets';

/**
 * Decides which members of a process tree get a stop signal, and when. The topmost handlers get it first, so that a
 * master can let its workers finish their jobs. Their start scripts get it too, or they would run their next command.
 * All other members, including a `tee` that a handler logs to, are deferred until those handlers have exited.
 *
 * Each method that returns members expects the caller to signal them.
 */
export class StopSequence {
  /** Members that have received a stop signal. A second signal could cut their graceful shutdown short. */
  readonly #stoppingPids = new Set<number>();
  #handlerPids = new Set<number>();
  readonly #deferredPids = new Set<number>();

  get hasDeferredMembers(): boolean {
    return this.#deferredPids.size > 0;
  }

  /** Returns the members that get the signal first, and defers the others. */
  begin(members: readonly ProcessEntry[], signal: NodeJS.Signals): readonly ProcessEntry[] {
    const handlers = findStopHandlers(members, signal);
    this.#handlerPids = new Set(handlers.map(({ pid }) => pid));
    for (const { pid } of members) this.#deferredPids.add(pid);
    return this.markSignaled(
      handlers.length === 0 ? members : [...findLaunchers(members, handlers), ...handlers],
      signal,
    );
  }

  /** Returns the deferred members that are next, or none while a handler is running. */
  resume(members: readonly ProcessEntry[], signal: NodeJS.Signals): readonly ProcessEntry[] {
    if (this.#hasRunningHandler(members)) return [];
    const deferred = members.filter(({ pid }) => this.#deferredPids.has(pid));
    this.#deferredPids.clear();
    return this.begin(deferred, signal);
  }

  /** Returns the members that get SIGTERM now. Once they are overdue, none waits for a handler. */
  terminate(members: readonly ProcessEntry[], isOverdue: boolean): readonly ProcessEntry[] {
    // Processes that a stopping member has started since its signal are part of its shutdown.
    const stopping = withDescendants(members, ({ pid }) => this.#stoppingPids.has(pid));
    const unsignaled = members.filter((member) => this.#deferredPids.has(member.pid) || !stopping.includes(member));
    if (isOverdue) return this.markSignaled(unsignaled, 'SIGTERM');
    return this.#hasRunningHandler(members) ? [] : this.begin(unsignaled, 'SIGTERM');
  }

  /** Records that the members get the signal, and returns them. */
  markSignaled(members: readonly ProcessEntry[], signal: NodeJS.Signals): readonly ProcessEntry[] {
    for (const { pid } of members) {
      this.#deferredPids.delete(pid);
      // The background jobs of a shell script ignore SIGINT and SIGQUIT, so they still need SIGTERM.
      if (signal === 'SIGTERM' || !ignoresSignal(pid, signal)) this.#stoppingPids.add(pid);
    }
    return members;
  }

  #hasRunningHandler(members: readonly ProcessEntry[]): boolean {
    return members.some(({ pid }) => this.#handlerPids.has(pid));
  }
}
