import { closeSync, openSync, readlinkSync, readSync } from 'node:fs';

/** Returns the operating system's ID for the calling thread, or null without /proc. */
export function systemThreadId(): number | null {
  try {
    return Number(/\/task\/(\d+)$/.exec(readlinkSync('/proc/thread-self'))?.[1] ?? Number.NaN) || null;
  } catch {
    return null;
  }
}

/**
 * Measures a thread's CPU time, which does not advance while other processes have the CPU. Without /proc it falls back
 * to the whole process's CPU time, which can only overestimate.
 */
export class ThreadClock {
  readonly #schedstatFd: number | undefined;
  readonly #buffer = Buffer.alloc(64);

  constructor(threadId: number | null) {
    this.#schedstatFd = openSchedstat(threadId);
  }

  get cpuTimeMs(): number {
    try {
      // The first number is the CPU time in nanoseconds (see Linux's Documentation/scheduler/sched-stats.rst).
      if (this.#schedstatFd !== undefined)
        return (
          Number.parseInt(this.#buffer.toString('latin1', 0, readSync(this.#schedstatFd, this.#buffer, 0, 64, 0)), 10) /
          1e6
        );
    } catch {
      // The thread has exited. The pool handles that through its `exit` event.
    }
    const { user, system } = process.cpuUsage();
    return (user + system) / 1000;
  }

  close(): void {
    if (this.#schedstatFd !== undefined) closeSync(this.#schedstatFd);
  }
}

function openSchedstat(threadId: number | null): number | undefined {
  if (threadId === null) return undefined;
  try {
    return openSync(`/proc/self/task/${threadId}/schedstat`, 'r');
  } catch {
    return undefined;
  }
}
