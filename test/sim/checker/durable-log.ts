import type { LogRecord } from '../../../libs/raft-node/src/wal/record';
import { readFrame } from '../../../libs/raft-node/src/wal/frame';
import { decodeRecords } from '../../../libs/raft-node/src/wal/record-codec';
import type { WriteAheadLog } from '../../../libs/raft-node/src/wal/write-ahead-log';
import { LogModel } from './log-model';

/**
 * The log that would survive a crash right now. It is decoded from the synced bytes, independently of what the log
 * believes it has written.
 */
export class DurableLog {
  log = new LogModel();
  term = 0;
  vote: string | null = null;

  /** Records bytes that just became durable. Every log write either starts with a frame or is all zeroes. */
  synced(bytes: Buffer): void {
    const frame = readFrame(bytes, 0);
    if (typeof frame === 'string') return;
    for (const record of decodeRecords(frame.payload)) this.apply(record);
  }

  /** Resets the model after a crash, because some unsynced writes may have survived too. */
  recovered(log: WriteAheadLog): void {
    this.log = new LogModel(log.firstIndex - 1, log.termAt(log.firstIndex - 1));
    for (let index = log.firstIndex; index <= log.lastIndex; index++) this.log.put({ index, term: log.termAt(index)! });
    ({ term: this.term, vote: this.vote } = log.hardState);
  }

  private apply(record: LogRecord): void {
    switch (record.type) {
      case 'entry':
        return this.log.put(record);
      case 'hard-state':
        ({ term: this.term, vote: this.vote } = record);
        return;
      case 'installed':
        if (!record.keepsSuffix) this.log.restart(record);
        return;
      case 'configuration':
      case 'installing':
      case 'segment':
        return;
      default:
        record satisfies never;
    }
  }
}
