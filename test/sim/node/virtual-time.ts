import type { Clock } from '../../../libs/raft-node/src/clock';
import { EventQueue } from '../event-queue';

/** The start time of a simulation, in milliseconds since the epoch. */
const START_TIME = Date.UTC(2026, 0, 1);

/**
 * Simulated time that jumps from event to event. The code under test is asynchronous, so the event loop is drained of
 * immediates and file operations between events. That keeps runs deterministic.
 */
export class VirtualTime {
  now = 1_000;
  events = 0;
  private readonly queue = new EventQueue();
  /** Whether the last event ran, rather than being cancelled. */
  private didRun = false;

  later(ms: number, work: () => void): () => void {
    let cancelled = false;
    this.queue.add(this.now + Math.max(0, Math.ceil(ms)), () => {
      if (cancelled) return;
      this.didRun = true;
      work();
    });
    return () => (cancelled = true);
  }

  get wallClockMs(): number {
    return START_TIME + this.now;
  }

  /** A clock for one process. Its timers are dropped when the process dies. */
  clockOf(nodeProcess: { readonly hasExited: boolean }): Clock {
    return {
      wall: () => this.wallClockMs,
      monotonic: () => this.now,
      after: (ms, work) => this.later(ms, () => !nodeProcess.hasExited && work()),
    };
  }

  /** Runs events until the condition holds or the time is up. Returns whether the condition was met. */
  async until(end: number, condition: () => boolean): Promise<boolean> {
    await drainEventLoop();
    while (!condition()) {
      const event = this.queue.removeFirst();
      if (event === undefined) return false;
      if (event.at > end) {
        this.queue.add(event.at, event.run);
        return false;
      }
      this.now = event.at;
      this.didRun = false;
      event.run();
      if (!this.didRun) continue;
      this.events += 1;
      await drainEventLoop();
    }
    return true;
  }
}

/** Drains the event loop. Promises settle within one iteration, but immediates and file operations may take more. */
async function drainEventLoop(): Promise<void> {
  do await new Promise((resolve) => setImmediate(resolve));
  while (process.getActiveResourcesInfo().some((name) => pendingResourceTypes.has(name)));
}

const pendingResourceTypes: ReadonlySet<string> = new Set([
  'Immediate',
  'FSReqPromise',
  'FSReqCallback',
  'FileHandleCloseReq',
  'CloseReq',
]);
