import { basename, dirname } from 'node:path';
import { DirectoryInUse, type FileSystem, type OpenFile } from './file-system';
import { seededRandom } from './seeded-random';
import { SimulatedContent } from './simulated-content';

export interface SimulatedDiskOptions {
  readonly seed: number;
  /** The total capacity in bytes. Beyond it, creating and writing files fails with ENOSPC. */
  readonly capacity?: number;
}

type DirectoryEntries = Map<string, SimulatedContent>;
type DirectoryChange = (entries: DirectoryEntries) => void;

/**
 * A deterministic in-memory disk, driven by a seed. Unsynced contents and directory entries survive a power loss only
 * by chance. Killing only the process keeps everything that was written.
 */
export class SimulatedDisk implements FileSystem {
  private readonly random: () => number;
  private cached: DirectoryEntries = new Map();
  private durable: DirectoryEntries = new Map();
  private unsyncedChanges: { readonly directory: string; readonly change: DirectoryChange }[] = [];
  private generation = 0;
  private locks = new Set<string>();
  private operationsLeft = Infinity;
  private faults: { readonly on: 'sync' | 'write'; readonly code: string }[] = [];
  /** Turns file syncs into no-ops, to prove that the durability tests would notice. */
  ignoreSyncs = false;
  /** Counters since the disk was created. */
  syncs = 0;
  writes = 0;

  constructor(private readonly options: SimulatedDiskOptions) {
    this.random = seededRandom(options.seed);
  }

  makeDirectory(): void {}

  list(directory: string): string[] {
    return [...this.cached.keys()].filter((path) => dirname(path) === directory).map((path) => basename(path));
  }

  create(path: string, size: number): OpenFile {
    const used = [...this.cached.values()].reduce((sum, content) => sum + content.size, 0);
    if (used + size > (this.options.capacity ?? Infinity)) throw diskError('ENOSPC', 'write');
    const content = new SimulatedContent(size);
    this.changeDirectory(path, (entries) => entries.set(path, content));
    return this.openHandle(content);
  }

  open(path: string): OpenFile {
    return this.openHandle(this.requireFile(path));
  }

  rename(from: string, to: string): void {
    const content = this.requireFile(from);
    this.changeDirectory(to, (entries) => {
      entries.delete(from);
      entries.set(to, content);
    });
  }

  remove(path: string): void {
    this.requireFile(path);
    this.changeDirectory(path, (entries) => entries.delete(path));
  }

  syncDirectory(directory: string): void {
    this.countSync();
    for (const { change } of this.unsyncedChanges.filter((op) => op.directory === directory)) change(this.durable);
    this.unsyncedChanges = this.unsyncedChanges.filter((op) => op.directory !== directory);
  }

  lock(directory: string): Promise<() => void> {
    if (this.locks.has(directory)) return Promise.reject(new DirectoryInUse(`The directory ${directory} is in use.`));
    this.locks.add(directory);
    return Promise.resolve(() => this.locks.delete(directory));
  }

  /** Makes the next sync or write fail once with this error code. */
  failNext(on: 'sync' | 'write', code: 'EIO' | 'ENOSPC' = 'EIO'): void {
    this.faults.push({ on, code });
  }

  /** Kills the process after `operations` more operations. Every later operation throws and has no effect. */
  dieAfter(operations: number): void {
    this.operationsLeft = operations;
  }

  /** Simulates killing the process. The page cache survives. */
  kill(): void {
    this.generation += 1;
    this.operationsLeft = Infinity;
    this.locks.clear();
    this.faults = [];
  }

  /** Simulates power loss. Each unsynced write and directory entry is randomly kept, lost or torn. */
  losePower(): void {
    this.kill();
    for (const content of new Set([...this.cached.values(), ...this.durable.values()])) content.losePower(this.random);
    for (const { change } of this.unsyncedChanges) if (this.random() < 0.5) change(this.durable);
    this.unsyncedChanges = [];
    this.cached = new Map(this.durable);
  }

  /** Flips one bit of a file, both in the cache and on disk. */
  flipBit(path: string, bit: number): void {
    this.requireFile(path).flip(bit);
  }

  private openHandle(content: SimulatedContent): OpenFile {
    const generation = this.generation;
    const assertOpen = (): void => {
      if (generation !== this.generation) throw diskError('EBADF', 'access');
    };
    return {
      size: content.size,
      readAt: (position, length) => (assertOpen(), content.read(position, length)),
      writeAt: (position, bytes) => {
        assertOpen();
        this.countOperation();
        this.writes += 1;
        this.injectFault('write');
        content.write(position, bytes);
      },
      sync: () => {
        assertOpen();
        this.countSync(() => content.failSync(this.random));
        if (!this.ignoreSyncs) content.sync();
      },
      close: () => undefined,
    };
  }

  private requireFile(path: string): SimulatedContent {
    const content = this.cached.get(path);
    if (content === undefined) throw diskError('ENOENT', 'open');
    return content;
  }

  private changeDirectory(path: string, change: DirectoryChange): void {
    this.countOperation();
    change(this.cached);
    this.unsyncedChanges.push({ directory: dirname(path), change });
  }

  private countOperation(): void {
    if (this.operationsLeft <= 0) throw diskError('ESHUTDOWN', 'access');
    this.operationsLeft -= 1;
  }

  private countSync(onFault?: () => void): void {
    this.countOperation();
    this.syncs += 1;
    this.injectFault('sync', onFault);
  }

  private injectFault(on: 'sync' | 'write', onFault?: () => void): void {
    const faultIndex = this.faults.findIndex((fault) => fault.on === on);
    if (faultIndex < 0) return;
    const [fault] = this.faults.splice(faultIndex, 1);
    onFault?.();
    throw diskError(fault!.code, on);
  }
}

function diskError(code: string, call: string): NodeJS.ErrnoException {
  return Object.assign(new Error(`${code}: simulated fault, ${call}`), { code });
}
