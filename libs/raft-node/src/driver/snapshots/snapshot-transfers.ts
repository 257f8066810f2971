import type { MemberId, RawNode, Snapshot, SnapshotMessage } from '@config-guardian/raft';
import type { Clock } from '../../clock';
import type { LogConsumer } from '../../replicated-log';
import { PeerError, type Transport } from '../../transport/transport';
import type { CoreLoop } from '../core-loop';
import type { LogCache } from '../log-cache';
import { SnapshotSender } from './snapshot-sender';
import { SnapshotReceiver } from './snapshot-receiver';

export interface SnapshotTransfersOptions {
  /** Undefined if this node neither sends nor receives snapshots. */
  readonly directory: string | undefined;
  readonly nodeId: string;
  readonly node: RawNode;
  readonly loop: CoreLoop;
  readonly cache: LogCache;
  readonly consumer: LogConsumer<unknown>;
  readonly transport: Pick<Transport, 'send' | 'request'> | undefined;
  readonly clock: Clock;
  readonly durableIndex: () => number;
  readonly warn: (message: string) => void;
}

/** Sends this member's snapshots to other members, and receives theirs. */
export class SnapshotTransfers {
  private readonly sender: SnapshotSender | undefined;
  private readonly receiver: SnapshotReceiver | undefined;

  constructor(private readonly options: SnapshotTransfersOptions) {
    const { directory, consumer, transport, node, cache, loop, clock, warn, nodeId, durableIndex } = options;
    const { snapshots } = consumer;
    if (directory === undefined || snapshots === undefined || transport === undefined) return;
    this.sender = new SnapshotSender({
      directory,
      nodeId,
      snapshots,
      clock,
      warn,
      firstLogIndex: () => cache.firstIndex(),
      appliedIndex: () => consumer.appliedIndex,
      configurationAt: (index) => node.configurationAt(index),
      report: (member, outcome, index) => this.report(member, outcome, index),
    });
    this.receiver = new SnapshotReceiver({
      directory,
      consumer,
      transport,
      clock,
      durableIndex,
      warn,
      isCovered: ({ index, term }) => node.status().commit >= index || cache.term(index) === term,
      step: (message) => {
        loop.change(() => node.step(message));
        loop.turn();
      },
    });
    cache.snapshotProvider = () => this.sender!.getOrPrepare();
  }

  async begin(): Promise<void> {
    await this.sender?.begin();
  }

  get retainedIndex(): number {
    return this.sender?.retainedIndex ?? Infinity;
  }

  receive(message: SnapshotMessage): void {
    this.receiver?.receive(message);
  }

  send(message: SnapshotMessage): void {
    this.options.transport?.send(message);
    if (this.sender === undefined) this.report(message.to, 'failed', message.snapshot.index);
    else this.sender.onSent(message);
  }

  serve(method: string, body: Uint8Array, from: MemberId): Promise<Uint8Array> {
    if (this.sender !== undefined) return this.sender.serve(method, body, from);
    return Promise.reject(new PeerError('snapshot-gone', 'This node has no snapshots.'));
  }

  onAccepted(): void {
    this.receiver?.onAccepted();
  }

  install(snapshot: Snapshot): Promise<void> {
    if (this.receiver !== undefined) return this.receiver.install(snapshot);
    return Promise.reject(new Error('This node cannot install snapshots.'));
  }

  onPersisted(): void {
    this.receiver?.onPersisted();
  }

  removeUnusedDownloads(): void {
    this.receiver?.removeUnusedDownloads();
  }

  tick(now: number): void {
    this.sender?.tick(now);
    this.receiver?.tick(now);
  }

  end(): void {
    this.sender?.end();
    this.receiver?.end();
  }

  /** Deferred to the next event loop turn, because this can be called in the middle of a turn of the core. */
  private report(member: MemberId, outcome: 'sent' | 'failed', index: number): void {
    setImmediate(() => this.options.loop.change(() => this.options.node.reportSnapshot(member, outcome, index)));
  }
}
