import { type MessagePort, parentPort, workerData } from 'node:worker_threads';
import { type LockWatch, watchLock } from './disk/directory-lock';
import { RealFileSystem } from './disk/real-file-system';
import { describeLog, type OpenedLog, type OpenLogOptions, openOrCreate } from './durable-log';
import { LogDamaged } from './wal/log-damage';
import type { HardState, SnapshotMark } from './wal/record';
import { encodeEntries } from './wal/record-codec';
import type { WriteAheadLog } from './wal/write-ahead-log';

/** A LogWrite with its entries already encoded, so that they can be transferred to the thread without copying. */
export interface EncodedWrite {
  readonly hardState: HardState | null;
  /** Empty if there are no entries. */
  readonly records: readonly Uint8Array[];
  readonly firstIndex: number;
  readonly lastIndex: number;
}

export type LogRequest =
  | { readonly op: 'write'; readonly steps: readonly EncodedWrite[] }
  | { readonly op: 'begin-install'; readonly mark: SnapshotMark }
  | { readonly op: 'end-install'; readonly index: number; readonly term: number }
  | { readonly op: 'read'; readonly from: number; readonly maxBytes: number }
  | { readonly op: 'seal' | 'compact'; readonly index: number }
  | { readonly op: 'close' };

export interface LogFailure {
  readonly message: string;
  /** Errors lose their class between threads, so these fields are sent to reconstruct a LogDamaged. */
  readonly damage?: Pick<LogDamaged, 'file' | 'offset' | 'reason'>;
}

/** Replies are sent in request order. The first reply describes the opened log. */
export type LogReply = { readonly value: OpenedLog | Uint8Array | number | null } | { readonly failure: LogFailure };

/** Serves requests from the main thread. This file is the worker thread of `LogThread`, so it may block on the disk. */
function serve(port: MessagePort, log: WriteAheadLog, lock: LockWatch | undefined): void {
  port.on('message', (request: LogRequest) => {
    reply(port, () => {
      if (request.op !== 'close') lock?.assertLockHeld();
      return handle(log, request);
    });
    if (request.op === 'close') port.close();
  });
}

function handle(log: WriteAheadLog, request: LogRequest): Uint8Array | number | null {
  switch (request.op) {
    case 'write':
      for (const { hardState, records, firstIndex, lastIndex } of request.steps) {
        if (hardState !== null) log.append([], hardState);
        if (records.length > 0) log.appendEncoded(records, firstIndex, lastIndex);
      }
      log.sync();
      return null;
    case 'begin-install':
      log.beginInstall(request.mark);
      log.sync();
      return null;
    case 'end-install':
      log.endInstall(request.index, request.term);
      return null;
    case 'read':
      return encodeEntries(log.read(request.from, request.maxBytes));
    case 'seal':
      return log.seal(request.index);
    case 'compact':
      log.compact(request.index);
      return log.firstIndex;
    case 'close':
      log.close();
      return null;
    default:
      return request satisfies never;
  }
}

function reply(port: MessagePort, work: () => Extract<LogReply, { value: unknown }>['value']): boolean {
  try {
    const value = work();
    port.postMessage({ value } satisfies LogReply, value instanceof Uint8Array ? [value.buffer as ArrayBuffer] : []);
    return true;
  } catch (error) {
    port.postMessage({ failure: failureOf(error) } satisfies LogReply);
    return false;
  }
}

function failureOf(error: unknown): LogFailure {
  const message = error instanceof Error ? error.message : String(error);
  if (!(error instanceof LogDamaged)) return { message };
  const { file, offset, reason } = error;
  return { message, damage: { file, offset, reason } };
}

if (parentPort !== null) {
  const port = parentPort;
  let log: WriteAheadLog | undefined;
  const openOptions = workerData as OpenLogOptions;
  const lock = watchLock(openOptions.directory);
  const isOpened = reply(port, () => {
    log = openOrCreate(new RealFileSystem(lock), openOptions);
    return describeLog(log);
  });
  if (isOpened && log !== undefined) serve(port, log, lock);
}
