import type { CommittedEntry } from '@config-guardian/raft-node';
import { EntryTraces } from './entry-traces';
import type { WrittenBatch } from '../persister/options';

export type SnapshotOperation = 'taken' | 'installed';

/** Metrics hooks for a running node. They do nothing until telemetry replaces them. */
export class NodeObservation {
  readonly traces = new EntryTraces();
  onSync: (seconds: number) => void = noop;
  onBatch: (seconds: number, entries: number) => void = noop;
  onBarrier: (level: string, outcome: 'passed' | 'refused', seconds: number) => void = noop;
  onLeaderChange: () => void = noop;
  onRound: (seconds: number) => void = noop;
  onSnapshot: (operation: SnapshotOperation, seconds: number, bytes: number) => void = noop;

  /** Called when the log starts writing these entries. Call the returned function once they are durable. */
  startWrite(entries: readonly Pick<CommittedEntry, 'index' | 'data'>[]): () => void {
    const startedAt = performance.now();
    this.traces.recordWriteStart(entries, startedAt);
    return () => {
      this.onSync((performance.now() - startedAt) / 1000);
      this.traces.recordWrite(entries, startedAt);
    };
  }

  onWritten(batch: WrittenBatch): void {
    this.onBatch((performance.now() - batch.startedAt) / 1000, batch.to - batch.from);
    this.traces.recordBatch(batch);
  }
}

const noop = (): void => undefined;
