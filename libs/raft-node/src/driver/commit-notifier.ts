import type { AppendMessage, MemberId, Message } from '@config-guardian/raft';
import { PAUSE_TURNS } from './batch-gate';

export interface CommitNotifierOptions {
  send(message: Message): void;
  /**
   * Whether proposals are waiting for the current batch. If so, an append that carries the commit index will follow.
   */
  isAppendComing(): boolean;
}

/** The number of event loop turns that it takes to apply entries, respond to callers and send their next proposals. */
const DELAY_TURNS = 3 + PAUSE_TURNS;

/**
 * Delays appends that carry only the commit index. The next append with entries carries it too, and under load follows
 * almost immediately. Waiting for that one saves a message, an acknowledgement and two wake-ups per member in each
 * round. The delay is a few event loop turns (microseconds when idle), and never extends past the next tick. To Raft,
 * an omitted message is the same as a lost one.
 */
export class CommitNotifier {
  private readonly delayed = new Map<MemberId, AppendMessage>();
  private turns = 0;

  constructor(private readonly parts: CommitNotifierOptions) {}

  send(message: Message): void {
    if (message.type !== 'append') return this.parts.send(message);
    if (message.entries.length > 0) {
      this.delayed.delete(message.to);
      return this.parts.send(message);
    }
    this.delayed.set(message.to, message);
    if (this.turns === 0) setImmediate(() => this.waitOrFlush());
    this.turns = DELAY_TURNS;
  }

  /** Sends the delayed messages now. */
  flush(): void {
    for (const message of this.delayed.values()) this.parts.send(message);
    this.delayed.clear();
  }

  drop(): void {
    this.delayed.clear();
  }

  private waitOrFlush(): void {
    this.turns -= 1;
    if (this.turns > 0 && this.delayed.size > 0) return void setImmediate(() => this.waitOrFlush());
    this.turns = 0;
    if (!this.parts.isAppendComing()) this.flush();
  }
}
