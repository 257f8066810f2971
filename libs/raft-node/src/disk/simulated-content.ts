const SECTOR_BYTES = 512;

/** The contents of one simulated file: the page cache that reads see, the durable bytes, and the unsynced writes. */
export class SimulatedContent {
  private cached: Buffer;
  private durable: Buffer;
  private unsynced: { readonly position: number; readonly bytes: Buffer }[] = [];

  constructor(readonly size: number) {
    this.cached = Buffer.alloc(size);
    this.durable = Buffer.alloc(size);
  }

  read(position: number, length: number): Buffer {
    return Buffer.from(this.cached.subarray(position, position + length));
  }

  write(position: number, bytes: Uint8Array): void {
    if (position + bytes.byteLength > this.size) throw new RangeError('write beyond the end of the preallocated file');
    this.cached.set(bytes, position);
    this.unsynced.push({ position, bytes: Buffer.from(bytes) });
  }

  sync(): void {
    for (const { position, bytes } of this.unsynced) this.durable.set(bytes, position);
    this.unsynced = [];
  }

  /** Simulates a failed fsync on Linux: some writes reach the disk, and the kernel does not retry the others. */
  failSync(random: () => number): void {
    for (const write of this.unsynced) if (random() < 0.5) this.durable.set(write.bytes, write.position);
    this.unsynced = [];
  }

  /** Simulates power loss. For each unsynced write, all, some or none of its sectors reach the disk. */
  losePower(random: () => number): void {
    for (const { position, bytes } of this.unsynced) {
      const roll = random();
      if (roll < 0.3) continue;
      for (let offset = 0; offset < bytes.length;) {
        const next = Math.min(
          bytes.length,
          (Math.floor((position + offset) / SECTOR_BYTES) + 1) * SECTOR_BYTES - position,
        );
        if (roll > 0.7 || random() < 0.5) this.durable.set(bytes.subarray(offset, next), position + offset);
        offset = next;
      }
    }
    this.unsynced = [];
    this.cached = Buffer.from(this.durable);
  }

  flip(bit: number): void {
    const [offset, mask] = [Math.floor(bit / 8), 1 << (bit % 8)];
    this.cached[offset]! ^= mask;
    this.durable[offset]! ^= mask;
  }
}
