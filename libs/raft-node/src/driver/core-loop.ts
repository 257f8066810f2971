import type { RawNode, Ready } from '@config-guardian/raft';

export interface LoopWork {
  /** Passes buffered input to the core. */
  gather(): void;
  process(ready: Ready): void;
  fail(error: unknown): void;
}

/**
 * The only code that drives the Raft core. An event (a message, tick, proposal or completed sync) only updates memory
 * and schedules a turn. The turn then does all the resulting work, so events that arrive together share messages and
 * syncs.
 */
export class CoreLoop {
  private isScheduled = false;
  private ended = false;

  constructor(
    private readonly node: RawNode,
    private readonly work: LoopWork,
  ) {}

  /** Schedules a turn to run after all events that are already pending in the event loop. */
  wake(): void {
    if (this.isScheduled || this.ended) return;
    this.isScheduled = true;
    setImmediate(() => this.turn());
  }

  /** Runs a change to the core and schedules a turn. An error in `work` is fatal for this member. */
  change(work: () => void): void {
    if (this.ended) return;
    try {
      work();
    } catch (error) {
      return this.work.fail(error);
    }
    this.wake();
  }

  turn(): void {
    this.isScheduled = false;
    if (this.ended) return;
    try {
      this.work.gather();
      while (!this.ended && this.node.hasReady()) this.work.process(this.node.ready());
    } catch (error) {
      this.work.fail(error);
    }
  }

  end(): void {
    this.ended = true;
  }
}
