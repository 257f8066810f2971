import type { FileSystem, OpenFile } from '../../libs/raft-node/src/disk/file-system';
import { SimulatedDisk } from '@config-guardian/raft-node/testing';
import type { Random } from './random';

interface FileImage {
  durable: Buffer;
  unsynced: { readonly position: number; readonly bytes: Buffer }[];
  /** The offset of the last write. In a log's last segment, that is the start of the last batch. */
  lastWrite: number;
}

/** Wraps the simulated disk and independently tracks the durable bytes of each file, as of its last sync. */
export class WatchedDisk implements FileSystem {
  private readonly inner: SimulatedDisk;
  private images = new Map<string, FileImage>();
  private durableImages = new Map<string, FileImage>();

  constructor(
    seed: number,
    private readonly onSynced: (bytes: Buffer) => void,
  ) {
    this.inner = new SimulatedDisk({ seed });
  }

  makeDirectory(): void {
    this.inner.makeDirectory();
  }

  list(directory: string): string[] {
    return this.inner.list(directory);
  }

  create(path: string, size: number): OpenFile {
    const image = { durable: Buffer.alloc(size), unsynced: [], lastWrite: 0 };
    const file = this.watch(this.inner.create(path, size), image);
    this.images.set(path, image);
    return file;
  }

  open(path: string): OpenFile {
    return this.watch(this.inner.open(path), this.images.get(path)!);
  }

  rename(from: string, to: string): void {
    this.inner.rename(from, to);
    this.images.set(to, this.images.get(from)!);
    this.images.delete(from);
  }

  remove(path: string): void {
    this.inner.remove(path);
    this.images.delete(path);
  }

  syncDirectory(directory: string): void {
    this.inner.syncDirectory(directory);
    this.durableImages = new Map(this.images);
  }

  lock(directory: string): Promise<() => void> {
    return this.inner.lock(directory);
  }

  failNext(on: 'sync' | 'write', code: 'EIO' | 'ENOSPC'): void {
    this.inner.failNext(on, code);
  }

  dieAfter(operations: number): void {
    this.inner.dieAfter(operations);
  }

  kill(): void {
    this.inner.kill();
  }

  /** Returns whether there was anything unsynced to lose. */
  losePower(): boolean {
    const unsynced = [...this.images.values()].some((image) => image.unsynced.length > 0);
    this.inner.losePower();
    const images = new Map<string, FileImage>();
    for (const name of this.inner.list('/log')) {
      const path = `/log/${name}`;
      const file = this.inner.open(path);
      const lastWrite = this.images.get(path)?.lastWrite ?? 0;
      images.set(path, { durable: file.readAt(0, file.size), unsynced: [], lastWrite });
    }
    this.images = images;
    this.durableImages = new Map(images);
    return unsynced;
  }

  /** Flips a random bit before the last batch. Returns false if there is nothing to flip yet. */
  flipBit(random: Random): boolean {
    const paths = [...this.images.keys()].filter((path) => path.endsWith('.wal')).sort();
    const path = random.pick(paths);
    if (path === undefined) return false;
    const { durable, lastWrite } = this.images.get(path)!;
    const bytes = path === paths.at(-1) ? lastWrite : durable.length;
    if (bytes === 0) return false;
    const bit = random.below(bytes * 8);
    this.inner.flipBit(path, bit);
    durable[bit >> 3]! ^= 1 << (bit & 7);
    return true;
  }

  /** A copy of the disk with only the durable data, as after a worst-case crash. */
  asIfCrashed(): FileSystem {
    const copy = new SimulatedDisk({ seed: 0 });
    for (const [path, image] of this.durableImages) {
      const file = copy.create(path, image.durable.length);
      file.writeAt(0, image.durable);
      file.sync();
    }
    copy.syncDirectory('/log');
    return copy;
  }

  private watch(file: OpenFile, image: FileImage): OpenFile {
    return {
      size: file.size,
      readAt: (position, length) => file.readAt(position, length),
      writeAt: (position, bytes) => {
        file.writeAt(position, bytes);
        image.unsynced.push({ position, bytes: Buffer.from(bytes) });
        image.lastWrite = position;
      },
      sync: () => {
        const writes = image.unsynced;
        try {
          file.sync();
        } catch (error) {
          // A failed sync leaves the pending writes undefined. A sync that never ran because the process died changes
          // nothing.
          if (!String(error).includes('ESHUTDOWN')) image.unsynced = [];
          throw error;
        }
        image.unsynced = [];
        for (const { position, bytes } of writes) {
          image.durable.set(bytes, position);
          this.onSynced(bytes);
        }
      },
      close: () => file.close(),
    };
  }
}
