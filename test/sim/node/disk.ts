import type { FileSystem, OpenFile } from '../../../libs/raft-node/src/disk/file-system';
import { readFrame } from '../../../libs/raft-node/src/wal/frame';
import { decodeRecords } from '../../../libs/raft-node/src/wal/record-codec';
import type { Random } from '../random';
import type { WatchedDisk } from '../watched-disk';
import type { SimulationContext } from './simulation-context';
import type { CrashKind, Side, Step } from './steps';

export interface DiskOptions {
  readonly context: SimulationContext;
  readonly disk: WatchedDisk;
  /** The process that uses the disk. */
  readonly nodeProcess: { readonly hasExited: boolean };
  readonly random: Random;
  readonly die: (crash: CrashKind, step: Step) => void;
  /** Called when the start or end marker of a snapshot install becomes durable. */
  readonly onMark: (installing: number | null) => void;
}

interface WriteSteps {
  readonly write: Step;
  readonly sync: Step;
  readonly installing?: number | null;
}

const logSteps: WriteSteps = { write: 'log write', sync: 'log sync' };

/** The disk as one run of the process sees it, with a crash point before and after every operation. */
export class SteppedDisk implements FileSystem {
  constructor(private readonly options: DiskOptions) {}

  makeDirectory(): void {
    this.options.disk.makeDirectory();
  }

  list(directory: string): string[] {
    return this.options.disk.list(directory);
  }

  create(path: string, size: number): OpenFile {
    return this.file(this.step('segment create', () => this.options.disk.create(path, size)));
  }

  open(path: string): OpenFile {
    return this.file(this.options.disk.open(path));
  }

  rename(from: string, to: string): void {
    this.step('segment create', () => this.options.disk.rename(from, to));
  }

  remove(path: string): void {
    this.step('segment remove', () => this.options.disk.remove(path));
    this.options.context.counts['log compactions'] += 1;
  }

  syncDirectory(directory: string): void {
    this.step('directory sync', () => this.options.disk.syncDirectory(directory));
  }

  lock(directory: string): Promise<() => void> {
    return this.options.disk.lock(directory);
  }

  /** Simulates disk latency, so that work waiting for the disk interleaves with other work. */
  waitWhileStalled(): Promise<void> | undefined {
    const { context, random } = this.options;
    const roll = random.next();
    if (roll < 0.4) return undefined;
    const ms = roll < 0.97 ? random.between(1, 12) : random.between(30, 300);
    return new Promise((resolve) => context.time.later(ms, resolve));
  }

  private file(file: OpenFile): OpenFile {
    let lastWriteSteps = logSteps;
    return {
      size: file.size,
      readAt: (position, length) => file.readAt(position, length),
      writeAt: (position, bytes) => {
        lastWriteSteps = classifyWrite(bytes);
        this.step(lastWriteSteps.write, () => file.writeAt(position, bytes));
      },
      sync: () => {
        const { sync, installing } = lastWriteSteps;
        this.step(sync, () => {
          file.sync();
          if (installing !== undefined) this.options.onMark(installing);
        });
      },
      close: () => file.close(),
    };
  }

  private step<T>(step: Step, work: () => T): T {
    this.reachCrashPoint(step, 'before');
    const result = work();
    this.reachCrashPoint(step, 'after');
    return result;
  }

  private reachCrashPoint(step: Step, side: Side): void {
    const { context, nodeProcess, die } = this.options;
    if (nodeProcess.hasExited) throw shutdownError();
    const crash = context.plan.take(step, side);
    if (crash === undefined) return;
    context.crashes[step][side] += 1;
    die(crash, step);
    if (crash !== 'database-crash') throw shutdownError();
  }
}

/** Every log write either starts with a frame or is all zeroes. */
function classifyWrite(bytes: Uint8Array): WriteSteps {
  const frame = readFrame(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength), 0);
  if (typeof frame === 'string') return logSteps;
  if (frame.kind === 'segment') return { write: 'segment create', sync: 'segment create' };
  for (const record of decodeRecords(frame.payload)) {
    if (record.type === 'installing') return { write: 'mark write', sync: 'mark sync', installing: record.index };
    if (record.type === 'installed') return { write: 'install-end write', sync: 'install-end sync', installing: null };
  }
  return logSteps;
}

function shutdownError(): Error {
  return Object.assign(new Error('ESHUTDOWN: the process is gone'), { code: 'ESHUTDOWN' });
}
