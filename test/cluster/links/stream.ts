import type { Socket } from 'node:net';

/** One direction of one connection. Forwards, delays or drops bytes. */
export class Stream {
  isCut = false;
  delayMs = 0;
  #hasLost = false;
  /** Delayed bytes, in order. A queue is needed because Node timers do not preserve order within a millisecond. */
  readonly #waiting: { readonly due: number; readonly deliver: () => void }[] = [];
  #timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly from: Socket,
    private readonly to: Socket,
  ) {
    from.on('data', (chunk: Buffer) => this.#forward(() => this.#write(chunk)));
    from.on('end', () => this.#forward(() => this.to.end()));
    to.on('drain', () => from.resume());
  }

  get hasLost(): boolean {
    return this.#hasLost;
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#waiting.length = 0;
  }

  #forward(deliver: () => void): void {
    if (this.#isDropping()) return;
    if (this.delayMs === 0 && this.#waiting.length === 0) return deliver();
    this.#waiting.push({ due: performance.now() + this.delayMs, deliver });
    if (this.#waiting.length === 1) this.#scheduleNext();
  }

  #scheduleNext(): void {
    const [first] = this.#waiting;
    if (first === undefined) return;
    this.#timer = setTimeout(
      () => {
        this.#waiting.shift();
        if (!this.#isDropping()) first.deliver();
        this.#scheduleNext();
      },
      Math.ceil(Math.max(0, first.due - performance.now())),
    );
  }

  /** After one loss all later bytes are dropped too, because the receiver must not see a stream with a gap. */
  #isDropping(): boolean {
    this.#hasLost ||= this.isCut;
    return this.#hasLost;
  }

  #write(chunk: Buffer): void {
    if (!this.to.destroyed && !this.to.write(chunk)) this.from.pause();
  }
}
