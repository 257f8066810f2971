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
 * Delays append messages that carry only the commit index. The next append with entries carries the commit index too,
 * and under load follows almost immediately. Waiting for it saves a message, an acknowledgement and two wake-ups per
 * member in each round. The delay is a few event loop turns (microseconds when idle), and never extends past the next
 * tick. Omitting a message is safe, because Raft tolerates lost messages.
 */
export class CommitNotifier {
  private readonly delayedMessages = new Map<MemberId, AppendMessage>();
  private turnsLeft = 0;

  constructor(private readonly options: CommitNotifierOptions) {}

  send(message: Message): void {
    if (message.type !== 'append') return this.options.send(message);
    if (message.entries.length > 0) {
      this.delayedMessages.delete(message.to);
      return this.options.send(message);
    }
    this.delayedMessages.set(message.to, message);
    if (this.turnsLeft === 0) setImmediate(() => this.waitOrFlush());
    this.turnsLeft = DELAY_TURNS;
  }

  /** Sends the delayed messages now. */
  flush(): void {
    for (const message of this.delayedMessages.values()) this.options.send(message);
    this.delayedMessages.clear();
  }

  drop(): void {
    this.delayedMessages.clear();
  }

  private waitOrFlush(): void {
    this.turnsLeft -= 1;
    if (this.turnsLeft > 0 && this.delayedMessages.size > 0) return void setImmediate(() => this.waitOrFlush());
    this.turnsLeft = 0;
    if (!this.options.isAppendComing()) this.flush();
  }
}
