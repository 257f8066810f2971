import type { DurableLog } from '../durable-log';

export interface LogPurgerOptions {
  readonly log: Pick<DurableLog, 'seal'>;
  readonly delayMs: number;
  /** Compacts the log up to the index. Returns false if that is not possible yet. */
  readonly compact: (index: number) => boolean;
  readonly fail: (error: unknown) => void;
}

/**
 * Removes entries from the disk regardless of the retention limits. Only whole files can be removed, so it first seals
 * the current file, and compacts the log once the database has everything in that file.
 */
export class LogPurger {
  private requestedIndex = 0;
  private sealedIndex = 0;
  private state: 'idle' | 'sealing' | { readonly compactTo: number; readonly dueAt: number } = 'idle';

  constructor(private readonly options: LogPurgerOptions) {}

  request(index: number): void {
    this.requestedIndex = Math.max(this.requestedIndex, index);
  }

  tick(now: number, releasedIndex: number): void {
    const { state, requestedIndex } = this;
    if (state === 'idle') {
      if (requestedIndex > this.sealedIndex && requestedIndex <= releasedIndex) this.seal(requestedIndex, now);
    } else if (state !== 'sealing' && now >= state.dueAt && state.compactTo <= releasedIndex) {
      if (this.options.compact(state.compactTo)) this.state = 'idle';
    }
  }

  private seal(index: number, now: number): void {
    const { log, delayMs, fail } = this.options;
    this.state = 'sealing';
    this.sealedIndex = index;
    log.seal(index).then((compactTo) => {
      this.state = compactTo === null ? 'idle' : { compactTo, dueAt: now + delayMs };
    }, fail);
  }
}
