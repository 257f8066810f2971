/** The window of append messages sent and not yet acknowledged, limited in messages and in bytes. A ring buffer. */
export class Inflights {
  private indexes: number[] = [];
  private sizes: number[] = [];
  private start = 0;
  private length = 0;
  private totalBytes = 0;

  constructor(
    private readonly maxMsgs: number,
    private readonly maxBytes: number,
  ) {}

  get count(): number {
    return this.length;
  }

  get bytes(): number {
    return this.totalBytes;
  }

  full(): boolean {
    return this.length >= this.maxMsgs || this.totalBytes >= this.maxBytes;
  }

  /** `index` is the last index in the message. Messages must be added in order. */
  add(index: number, size: number): void {
    if (this.length === this.indexes.length) this.grow();
    const slot = (this.start + this.length) % this.indexes.length;
    this.indexes[slot] = index;
    this.sizes[slot] = size;
    this.length++;
    this.totalBytes += size;
  }

  /** An acknowledgement of `index` acknowledges every message up to it. */
  freeUpTo(index: number): void {
    while (this.length > 0 && this.indexes[this.start]! <= index) {
      this.totalBytes -= this.sizes[this.start]!;
      this.start = (this.start + 1) % this.indexes.length;
      this.length--;
    }
  }

  clear(): void {
    this.start = 0;
    this.length = 0;
    this.totalBytes = 0;
  }

  /** Grown on demand: most members never have more than a few messages in flight. */
  private grow(): void {
    const size = Math.min(this.maxMsgs, Math.max(8, this.indexes.length * 2));
    const indexes = new Array<number>(size).fill(0);
    const sizes = new Array<number>(size).fill(0);
    for (let i = 0; i < this.length; i++) {
      const slot = (this.start + i) % this.indexes.length;
      indexes[i] = this.indexes[slot]!;
      sizes[i] = this.sizes[slot]!;
    }
    this.indexes = indexes;
    this.sizes = sizes;
    this.start = 0;
  }
}
