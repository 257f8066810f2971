import type { RawNode, Ready } from '@config-guardian/raft';

export interface CoreLoopHandlers {
  /** Passes buffered input to the core. */
  flushInput(): void;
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
  private isEnded = false;

  constructor(
    private readonly node: RawNode,
    private readonly handlers: CoreLoopHandlers,
  ) {}

  /** Schedules a turn to run after all events that are already pending in the event loop. */
  scheduleTurn(): void {
    if (this.isScheduled || this.isEnded) return;
    this.isScheduled = true;
    setImmediate(() => this.turn());
  }

  /** Runs a change to the core and schedules a turn. An error in `work` is fatal for this member. */
  change(work: () => void): void {
    if (this.isEnded) return;
    try {
      work();
    } catch (error) {
      return this.handlers.fail(error);
    }
    this.scheduleTurn();
  }

  turn(): void {
    this.isScheduled = false;
    if (this.isEnded) return;
    try {
      this.handlers.flushInput();
      while (!this.isEnded && this.node.hasReady()) this.handlers.process(this.node.ready());
    } catch (error) {
      this.handlers.fail(error);
    }
  }

  end(): void {
    this.isEnded = true;
  }
}
