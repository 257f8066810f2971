import type { LogEntry } from './record';

interface Batch {
  readonly parts: Uint8Array[];
  bytes: number;
  /** Undefined until the batch contains an entry. */
  lastIndex?: number;
}

/** Unsynced records, grouped into batches that each become one frame. */
export class PendingBatches {
  private batches: Batch[] = [];

  constructor(private readonly batchBytes: number) {}

  get count(): number {
    return this.batches.length;
  }

  get lastIndex(): number | undefined {
    return this.batches.findLast((batch) => batch.lastIndex !== undefined)?.lastIndex;
  }

  /** Adds all parts to the same batch, because a record must not be split across frames. */
  add(parts: readonly Uint8Array[]): void {
    const bytes = parts.reduce((sum, part) => sum + part.byteLength, 0);
    const last = this.batches.at(-1);
    if (last === undefined || (last.bytes > 0 && last.bytes + bytes > this.batchBytes))
      this.batches.push({ parts: [], bytes: 0 });
    const batch = this.batches.at(-1)!;
    batch.parts.push(...parts);
    batch.bytes += bytes;
  }

  addEntries(parts: readonly Uint8Array[], firstIndex: number, lastIndex: number): void {
    // Each index occurs at most once per frame, so readers need not check a frame for overwritten entries.
    const lastBufferedIndex = this.batches.at(-1)?.lastIndex;
    if (lastBufferedIndex !== undefined && firstIndex <= lastBufferedIndex) this.batches.push({ parts: [], bytes: 0 });
    this.add(parts);
    this.batches.at(-1)!.lastIndex = lastIndex;
  }

  drain(): readonly (readonly Uint8Array[])[] {
    const drained = this.batches.map((batch) => batch.parts);
    this.batches = [];
    return drained;
  }
}

/** Splits entries into chunks of at most `limit` bytes of data, each with at least one entry. */
export function* splitBySize(entries: readonly LogEntry[], limit: number): Generator<readonly LogEntry[]> {
  let [from, bytes] = [0, 0];
  for (const [position, entry] of entries.entries()) {
    if (position > from && bytes + entry.data.byteLength > limit) {
      yield entries.slice(from, position);
      [from, bytes] = [position, 0];
    }
    bytes += entry.data.byteLength;
  }
  if (from < entries.length) yield from === 0 ? entries : entries.slice(from);
}
