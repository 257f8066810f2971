import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { Readiness } from '../../../apps/server/src/common/readiness';
import { configs } from '../../../apps/server/src/content/configs/tables/configs.table';
import type { ConsensusNode } from '../../../apps/server/src/storage/consensus/consensus-node';
import { DomainEvents } from '../../../apps/server/src/storage/consensus/domain-events';
import type { AppliedEntry } from '../../../apps/server/src/storage/consensus/state-machine';
import { IssuedIndexes } from '../../../apps/server/src/storage/consensus/succession/issued-indexes';
import { hashApiKey } from '../../../apps/server/src/access/projects/api-key';
import { apiKeys, projects } from '../../../apps/server/src/access/projects/projects.table';
import { FrameReader } from '../../../apps/server/src/delivery/read/workers/frames';
import type { NodeMessage } from '../../../apps/server/src/delivery/read/workers/messages';
import { ReadFeed } from '../../../apps/server/src/delivery/read/workers/read-feed';
import type { ServedConfigs } from '../../../apps/server/src/delivery/read/served-configs';
import { Replica } from '../../../apps/server/src/delivery/read/workers/replica';
import { WorkerChannel } from '../../../apps/server/src/delivery/read/workers/worker-channel';
import type { MachineWithLog } from '../storage/state-machine';

export const keys = ['a', 'b', 'c', 'd'];
export const testApiKeys = ['0', '1', '2'].map((n) => `cfg_${n.padStart(43, 'x')}`);

/** A connection that accepts one chunk per event loop turn, so that the node experiences backpressure. */
class SlowConnection extends Duplex {
  constructor(private readonly deliver: (chunk: Buffer) => void) {
    super({ writableHighWaterMark: 64 });
  }

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    setImmediate(() => {
      this.deliver(chunk);
      done();
    });
  }

  override _read(): void {}
}

interface PendingBarrier {
  readonly replica: Replica;
  minIndex: number;
}

/** The configs here reference no secrets. */
const noSecrets = { tryResolve: (row: object) => row } as unknown as ServedConfigs;

/** A node with an in-memory log, and the read workers that it feeds. */
export class ReadFeedFixture {
  readonly replicas: Replica[] = [];
  readonly readiness = new Readiness();
  /** Read barriers that have not been sent yet, with the index that each must reflect. */
  readonly pendingBarriers = new Set<PendingBarrier>();
  /** Changes to apply just before a read barrier is confirmed, in the same event loop turn. */
  readonly beforeConfirmed: (() => void)[] = [];
  /** The number of configs in each message. */
  readonly configsPerMessage: number[] = [];
  readonly #events = new DomainEvents();
  readonly #listeners: ((applied: AppliedEntry) => void)[] = [];
  /** The configs at each index, serialized. */
  readonly #states = new Map<number, string>();
  /** The indexes at which the project was deleted. */
  readonly #deletedAt = new Set<number>();
  readonly #feed: ReadFeed;
  readonly #channels: WorkerChannel[] = [];
  #appliedIndex: number;

  constructor(
    readonly machine: MachineWithLog,
    servedConfigs = noSecrets,
  ) {
    this.readiness.open();
    this.#appliedIndex = machine.index;
    const getAppliedIndex = () => this.#appliedIndex;
    const node = {
      isStarted: true,
      machine: machine.machine,
      applied: {
        get value() {
          return getAppliedIndex();
        },
      },
      issuedIndexes: new IssuedIndexes('cluster-1', () => machine.machine),
      observation: { onBarrier: () => undefined },
      barrier: { wasConfirmed: true, ageMs: 0, confirm: () => Promise.resolve(this.beforeConfirmed.shift()?.()) },
      onApplied: (listener: (applied: AppliedEntry) => void) => this.#listeners.push(listener),
    };
    this.#feed = new ReadFeed(node as unknown as ConsensusNode, this.readiness, this.#events, servedConfigs);
    this.#states.set(machine.index, this.#serializeState());
  }

  /** Adds a read worker. */
  join(): void {
    const replica: Replica = new Replica((requestId, level) => {
      this.#feed.confirm(channel, requestId, level);
      for (const pending of this.pendingBarriers)
        if (pending.replica === replica && this.pendingBarriers.delete(pending)) pending.minIndex = this.#appliedIndex;
    });
    const reader = new FrameReader((received) => {
      const message = received as NodeMessage;
      if (message.type === 'changes') this.configsPerMessage.push(message.configs.length);
      replica.receive(message);
    });
    const wire = new SlowConnection((chunk) => reader.push(chunk));
    const channel = new WorkerChannel(wire as unknown as Socket, {
      onMessage: () => undefined,
      onBacklogExceeded: () => undefined,
    });
    this.#feed.add(channel);
    this.#channels.push(channel);
    this.replicas.push(replica);
  }

  /** Removes all workers. */
  leave(): void {
    for (const channel of this.#channels.splice(0)) this.#feed.remove(channel);
    this.replicas.splice(0);
  }

  /** Applies a batch as the node does: all entries first, then the listeners. */
  apply(writes: readonly (() => AppliedEntry)[]): void {
    const batch = writes.map((write) => write());
    for (const applied of batch) for (const listener of this.#listeners) listener(applied);
    this.#appliedIndex = this.machine.index;
    this.#states.set(this.#appliedIndex, this.#serializeState());
  }

  /** Signals that the whole state was replaced, as after installing a snapshot. */
  replace(): void {
    this.#events.emitReplaced(this.#appliedIndex);
  }

  get applied(): number {
    return this.#appliedIndex;
  }

  /** Asserts that the replica matches the state that the node had at the replica's index. */
  check(replica: Replica): void {
    if (!replica.isServing) return;
    // A worker keeps the configs of a deleted project, but no API key gives access to them.
    const isDeleted = this.#deletedAt.has(replica.index);
    const rows = keys.map((key) => (isDeleted ? undefined : replica.config('p1', key)));
    const modIndexes = rows.map((row) => (typeof row === 'object' ? row.modIndex : null));
    const validKeys = testApiKeys.map((apiKey) => replica.projectOfHash(hashApiKey(apiKey)) !== undefined);
    expect(JSON.stringify({ modIndexes, validKeys })).toBe(this.#states.get(replica.index));
  }

  close(): void {
    this.#feed.onModuleDestroy();
  }

  #serializeState(): string {
    const { state } = this.machine;
    if (state.of(projects).get('p1') === undefined) this.#deletedAt.add(this.machine.index);
    const modIndexes = keys.map((key) => state.of(configs).get('p1', key)?.modIndex ?? null);
    const validKeys = testApiKeys.map((apiKey) => state.of(apiKeys).get(hashApiKey(apiKey)) !== undefined);
    return JSON.stringify({ modIndexes, validKeys });
  }
}
