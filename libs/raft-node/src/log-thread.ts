import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { DurableLog, OpenLogOptions, LogWrite, OpenedLog } from './durable-log';
import type { EncodedWrite, LogFailure, LogReply, LogRequest } from './log-worker';
import { LogDamaged } from './wal/log-damage';
import type { LogEntry, SnapshotMark } from './wal/record';
import { decodeRecords, encodeForThread } from './wal/record-codec';

interface PendingReply {
  resolve(value: never): void;
  reject(error: Error): void;
}

/** Runs the log in a worker thread, so that its blocking calls do not block the event loop. */
export class LogThread implements DurableLog {
  private readonly pendingReplies: PendingReply[] = [];
  private endError: Error | undefined;
  opened!: OpenedLog;

  private constructor(private readonly worker: Worker) {
    worker.on('message', (reply: LogReply) => {
      const next = this.pendingReplies.shift();
      if ('failure' in reply) next?.reject(reviveError(reply.failure));
      else next?.resolve(reply.value as never);
    });
    worker.on('error', (error: Error) => this.end(error));
    worker.on('exit', () => this.end(new Error('The write-ahead log thread has exited.')));
  }

  /** False in uncompiled code, because the test runner does not compile the files that a worker loads. */
  static isAvailable(): boolean {
    return existsSync(join(__dirname, 'log-worker.js'));
  }

  static async open(openOptions: OpenLogOptions): Promise<LogThread> {
    const thread = new LogThread(new Worker(join(__dirname, 'log-worker.js'), { workerData: openOptions }));
    thread.opened = await thread.nextReply<OpenedLog>();
    return thread;
  }

  write(writes: readonly LogWrite[]): Promise<void> {
    const steps = writes.map(encodeWrite);
    return this.request(
      { op: 'write', steps },
      steps
        .flatMap(({ records }) => records.map(({ buffer }) => buffer))
        .filter((buffer) => buffer instanceof ArrayBuffer),
    );
  }

  beginInstall(mark: SnapshotMark): Promise<void> {
    return this.request({ op: 'begin-install', mark });
  }

  endInstall(index: number, term: number): Promise<void> {
    return this.request({ op: 'end-install', index, term });
  }

  async read(from: number, maxBytes: number): Promise<LogEntry[]> {
    const records = await this.request<Uint8Array>({ op: 'read', from, maxBytes });
    const bytes = Buffer.from(records.buffer, records.byteOffset, records.byteLength);
    return [...decodeRecords(bytes)].flatMap((record) => (record.type === 'entry' ? [record] : []));
  }

  seal(index: number): Promise<number | null> {
    return this.request({ op: 'seal', index });
  }

  compact(index: number): Promise<number> {
    return this.request({ op: 'compact', index });
  }

  async close(): Promise<void> {
    if (this.endError !== undefined) return;
    const exited = new Promise<void>((resolve) => this.worker.once('exit', () => resolve()));
    await this.request<null>({ op: 'close' });
    await exited;
  }

  private request<T>(request: LogRequest, transfer: ArrayBuffer[] = []): Promise<T> {
    if (this.endError !== undefined) return Promise.reject(this.endError);
    this.worker.postMessage(request, transfer);
    return this.nextReply<T>();
  }

  private nextReply<T>(): Promise<T> {
    return new Promise<T>((resolve, reject) => this.pendingReplies.push({ resolve, reject }));
  }

  private end(error: Error): void {
    this.endError ??= error;
    for (const { reject } of this.pendingReplies.splice(0)) reject(this.endError);
  }
}

function encodeWrite({ hardState, entries }: LogWrite): EncodedWrite {
  const [firstIndex, lastIndex] = [entries[0]?.index ?? 0, entries.at(-1)?.index ?? 0];
  return { hardState, firstIndex, lastIndex, records: entries.length === 0 ? [] : encodeForThread(entries) };
}

function reviveError({ message, damage }: LogFailure): Error {
  return damage === undefined ? new Error(message) : new LogDamaged(damage.file, damage.offset, damage.reason);
}
