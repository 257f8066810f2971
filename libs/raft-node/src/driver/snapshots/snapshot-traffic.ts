import type { MemberId, RawNode, Snapshot, SnapshotMessage } from '@config-guardian/raft';
import type { Clock } from '../../clock';
import type { LogConsumer } from '../../replicated-log';
import type { Transport } from '../../transport/transport';
import { PeerError } from '../../transport/transport';
import type { CoreLoop } from '../core-loop';
import type { LogCache } from '../log-cache';
import { SnapshotFeed } from './snapshot-feed';
import { SnapshotIntake } from './snapshot-intake';

export interface TrafficParts {
  /** Undefined if this node neither sends nor receives snapshots. */
  readonly directory: string | undefined;
  readonly nodeId: string;
  readonly node: RawNode;
  readonly loop: CoreLoop;
  readonly cache: LogCache;
  readonly consumer: LogConsumer<unknown>;
  readonly link: Pick<Transport, 'send' | 'request'> | undefined;
  readonly clock: Clock;
  readonly durableIndex: () => number;
  readonly warn: (message: string) => void;
}

/** Sends this member's snapshots to other members, and receives theirs. */
export class SnapshotTraffic {
  private readonly feed: SnapshotFeed | undefined;
  private readonly intake: SnapshotIntake | undefined;

  constructor(private readonly parts: TrafficParts) {
    const { directory, consumer, link, node, cache, loop, clock, warn, nodeId, durableIndex } = parts;
    const { snapshots } = consumer;
    if (directory === undefined || snapshots === undefined || link === undefined) return;
    this.feed = new SnapshotFeed({
      ...{ directory, nodeId, snapshots, clock, warn },
      logBegins: () => cache.firstIndex(),
      configurationAt: (index) => node.configurationAt(index),
      report: (member, outcome, index) => this.report(member, outcome, index),
    });
    this.intake = new SnapshotIntake({
      ...{ directory, consumer, link, clock, durableIndex, warn },
      isCovered: ({ index, term }) => node.status().commit >= index || cache.term(index) === term,
      step: (message) => {
        loop.change(() => node.step(message));
        loop.turn();
      },
    });
    cache.giveSnapshot = () => this.feed!.getOrPrepare();
  }

  async begin(): Promise<void> {
    await this.feed?.begin();
  }

  get heldIndex(): number {
    return this.feed?.heldIndex ?? Infinity;
  }

  receive(message: SnapshotMessage): void {
    this.intake?.receive(message);
  }

  send(message: SnapshotMessage): void {
    this.parts.link?.send(message);
    if (this.feed === undefined) this.report(message.to, 'failed', message.snapshot.index);
    else this.feed.onSent(message);
  }

  serve(method: string, body: Uint8Array, from: MemberId): Promise<Uint8Array> {
    if (this.feed !== undefined) return this.feed.serve(method, body, from);
    return Promise.reject(new PeerError('snapshot-gone', 'This node has no snapshots.'));
  }

  handedOut(): void {
    this.intake?.handedOut();
  }

  install(snapshot: Snapshot): Promise<void> {
    if (this.intake !== undefined) return this.intake.install(snapshot);
    return Promise.reject(new Error('This node cannot install snapshots.'));
  }

  onSettled(): void {
    this.intake?.onSettled();
  }

  tick(now: number): void {
    this.feed?.tick(now);
    this.intake?.tick(now);
  }

  end(): void {
    this.feed?.end();
    this.intake?.end();
  }

  /** Deferred to the next event loop turn, because this can be called in the middle of a turn of the core. */
  private report(member: MemberId, outcome: 'sent' | 'failed', index: number): void {
    setImmediate(() => this.parts.loop.change(() => this.parts.node.reportSnapshot(member, outcome, index)));
  }
}
