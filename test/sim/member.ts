import {
  type Entry,
  type MemberId,
  type Message,
  type Proposal,
  RawNode,
  type Ready,
  type Snapshot,
} from '@config-guardian/raft';
import type { WriteAheadLog } from '../../libs/raft-node/src/wal/write-ahead-log';
import type { MemberView } from './checker/member-view';
import type { Database } from './database';
import { MemberStorage } from './member-storage';
import type { World } from './world';

/** The services that a member needs from its machine. */
export interface MemberHost {
  readonly world: World;
  send(message: Message): void;
  /** Schedules work. It is dropped if the process dies first. */
  later(delay: number, work: () => void): void;
  /** The current latency of the disk or the database. */
  delay(device: 'disk' | 'database'): number;
  /** Called before each disk write. `installs` is true if it includes a snapshot. */
  aboutToWrite(installs: boolean): void;
}

/**
 * One process: the real Raft core and log, with a driver that behaves like the real one. Messages are sent while their
 * write is pending, writes queued in the meantime share a sync, and entries are applied asynchronously.
 */
export class Member {
  readonly node: RawNode;
  private readonly storage: MemberStorage;
  private writes: Ready[] = [];
  private writing = false;
  private unapplied: Entry[] = [];
  private applying = false;
  private readonly proposals = new Map<number, { readonly term: number; readonly acknowledged: () => void }>();
  private readonly reads = new Map<number, (saw: number | null) => void>();
  private confirmedReads: { readonly id: number; readonly index: number }[] = [];

  constructor(
    readonly id: MemberId,
    private readonly view: MemberView,
    private readonly log: WriteAheadLog,
    private readonly database: Database,
    private readonly host: MemberHost,
  ) {
    const { world } = host;
    const storage = MemberStorage.open(log, database);
    this.storage = storage;
    const applied = database.position().index;
    this.node = new RawNode({ ...world.core, id, storage, random: world.random.fork().next, applied });
    const { hardState, configuration } = storage.initialState();
    const base = storage.firstIndex() - 1;
    const entries = storage.entries(base + 1, storage.lastIndex() + 1, Infinity);
    const start = { ...hardState, applied, configuration, base: { index: base, term: storage.term(base)! }, entries };
    world.checker.booted(view, start);
  }

  step(message: Message): void {
    this.node.step(message);
    if (message.type !== 'append-response' || this.view.role !== 'leader') return;
    this.drain();
    if (this.view.role === 'leader') this.host.world.checker.checkProgress(this.view, this.node.status().progress);
  }

  propose(command: Uint8Array, acknowledged: () => void): Proposal {
    const proposal = this.node.propose([command]);
    if (proposal.ok) this.proposals.set(proposal.index, { term: proposal.term, acknowledged });
    return proposal;
  }

  /** Calls `done` with the applied index that the read saw, or with null if the read must be retried. */
  read(done: (saw: number | null) => void): void {
    const request = this.node.readIndex();
    if (request.ok) this.reads.set(request.id, done);
    else done(null);
  }

  /** Processes Readys until there are none left. */
  drain(): void {
    while (this.node.hasReady()) this.processReady(this.node.ready());
  }

  /** Compacts the entries that are durable in the database, except for the last `keep`. */
  compactLog(keep: number): boolean {
    const index = this.database.durableIndex - keep;
    if (index < this.storage.firstIndex()) return false;
    this.storage.release(index);
    this.host.world.checker.checkCompaction(this.view, this.log.firstIndex, this.database.durableIndex);
    return true;
  }

  private processReady(ready: Ready): void {
    const { world } = this.host;
    world.mark(ready.messages.length + ready.entries.length * 31 + (ready.hardState?.commit ?? 0) * 977);
    if (world.tracing) this.describe(ready);
    world.checker.ready(this.view, ready);
    world.checker.checkConfiguration(this.view, this.node.status());
    if (ready.receipt !== null) this.writes.push(ready);
    for (const message of ready.messages) this.host.send(message);
    this.unapplied.push(...ready.committed);
    this.confirmedReads.push(...ready.readStates);
    for (const id of ready.abortedReads) this.finishRead(id, null);
    this.startWriting();
    this.startApplying();
    this.serveReads();
  }

  private startWriting(): void {
    if (this.writing || this.writes.length === 0) return;
    this.writing = true;
    // Writes that arrive while the disk is busy wait for the next batch.
    const work = this.writes;
    this.writes = [];
    this.host.later(this.host.delay('disk'), () => {
      const snapshot = work.findLast((ready) => ready.snapshot !== null)?.snapshot ?? null;
      this.host.aboutToWrite(snapshot !== null);
      this.storage.write(work);
      if (snapshot !== null) this.installed(snapshot);
      this.node.markPersisted(work.at(-1)!.receipt!);
      this.writing = false;
      this.startWriting();
    });
  }

  private installed({ index }: Snapshot): void {
    const { world } = this.host;
    world.counts['snapshots installed']++;
    this.unapplied = this.unapplied.filter((entry) => entry.index > index);
    world.checker.applied(this.view, index, this.database.position().state);
    this.serveReads();
  }

  private startApplying(): void {
    if (this.applying || this.unapplied.length === 0) return;
    this.applying = true;
    this.host.later(this.host.delay('database'), () => {
      this.applying = false;
      const entries = this.unapplied;
      this.unapplied = [];
      if (entries.length > 0) this.apply(entries);
      this.startApplying();
    });
  }

  private apply(entries: readonly Entry[]): void {
    const { world } = this.host;
    this.database.apply(entries);
    const { index, state } = this.database.position();
    world.checker.applied(this.view, index, state);
    this.node.markApplied(index);
    for (const entry of entries) {
      const proposal = this.proposals.get(entry.index);
      if (proposal === undefined) continue;
      this.proposals.delete(entry.index);
      if (proposal.term !== entry.term) continue;
      world.checker.reads.writeAcknowledged(entry.index);
      proposal.acknowledged();
    }
    this.serveReads();
  }

  private serveReads(): void {
    if (this.confirmedReads.length === 0) return;
    const saw = this.database.position().index;
    const ready = this.confirmedReads.filter(({ index }) => index <= saw);
    this.confirmedReads = this.confirmedReads.filter(({ index }) => index > saw);
    for (const { id } of ready) this.finishRead(id, saw);
  }

  private finishRead(id: number, saw: number | null): void {
    const done = this.reads.get(id);
    this.reads.delete(id);
    done?.(saw);
  }

  private describe({ softState, hardState, snapshot, entries, committed }: Ready): void {
    const parts: string[] = [];
    if (softState !== null) parts.push(`is ${softState.role}, leader ${softState.leader ?? 'unknown'}`);
    if (hardState !== null) parts.push(`term ${hardState.term} vote ${hardState.vote} commit ${hardState.commit}`);
    if (snapshot !== null) parts.push(`installs the snapshot at ${snapshot.index}/${snapshot.term}`);
    if (entries.length > 0) parts.push(`appends ${entries.map(({ index, term }) => `${index}/${term}`).join(' ')}`);
    if (committed.length > 0) parts.push(`may apply up to ${committed.at(-1)!.index}`);
    if (parts.length > 0) this.host.world.trace(this.id, parts.join('; '));
  }
}
