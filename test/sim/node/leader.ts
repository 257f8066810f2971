import { type Configuration, configuration, type Entry, type MemberId, type Message } from '@config-guardian/raft';
import { writeTimestamp, withHeader } from '../../../libs/raft-node/src/driver/command-header';
import { toCommittedEntry } from '../../../libs/raft-node/src/driver/apply-queue';
import type { Random } from '../random';
import type { Commands } from './registry';
import type { SimulationContext } from './simulation-context';
import { type OfferedSnapshot, SnapshotOffer } from './snapshot-offer';
import type { ReferenceModel } from './reference-model';

const NODE = 'n#1';
const LEADERS: readonly MemberId[] = ['l#1', 'm#1'];
export const GROUP: Configuration = configuration([NODE, ...LEADERS]);

export interface LeaderOptions {
  readonly context: SimulationContext;
  readonly random: Random;
  readonly model: ReferenceModel;
  readonly commands: Commands;
  readonly send: (message: Message) => void;
}

/** How long to wait for a response before resending. */
const RESEND_INTERVAL_MS = 150;
const HEARTBEAT_MS = 50;

/**
 * Simulates the other two members of the group, which never lose data. One of them leads and commits with the other,
 * with or without the node under test. Uncommitted entries are overwritten when the leader changes. The log is
 * compacted early, so a lagging node needs a snapshot.
 */
export class Leader {
  term = 1;
  readonly offer: SnapshotOffer;
  private entries: Entry[] = [];
  private leader: MemberId = LEADERS[0]!;
  private firstIndex = 1;
  private termStartIndex = 1;
  private next = 1;
  private match = 0;
  private sentAt = -Infinity;
  private silentUntil = 0;

  constructor(private readonly options: LeaderOptions) {
    this.offer = new SnapshotOffer(options.model, options.random);
    this.append({ type: 'configuration', index: 1, term: 1, configuration: GROUP });
    this.commitTo(1);
    this.scheduleHeartbeat();
  }

  get lastIndex(): number {
    return this.entries.length;
  }

  get commit(): number {
    return this.options.model.lastIndex;
  }

  termAt(index: number): number {
    return this.entries[index - 1]?.term ?? 0;
  }

  /** Commits every entry in the log. */
  commitAll(): void {
    this.commitTo(this.lastIndex);
  }

  /** Elects a new leader in a later term, which may drop uncommitted entries. */
  change(): void {
    const { random, context } = this.options;
    this.term += random.between(1, 2);
    this.leader = random.pick(LEADERS)!;
    this.entries.length = random.between(this.commit, this.lastIndex);
    this.termStartIndex = this.lastIndex + 1;
    this.offer.withdraw();
    this.append({ type: 'no-op', index: this.termStartIndex, term: this.term });
    [this.match, this.next] = [0, this.lastIndex];
    context.counts['leader-changes'] += 1;
  }

  propose(count: number): void {
    const { commands, context, random } = this.options;
    for (let n = 0; n < count; n += 1) {
      const at = { index: this.lastIndex + 1, term: this.term };
      if (random.happens(0.01)) {
        const learners = random.happens(0.5) ? ['x#1'] : [];
        this.append({ type: 'configuration', ...at, configuration: configuration(GROUP.voters, learners) });
        continue;
      }
      const command = withHeader(7, at.index, commands.next(this.commit));
      writeTimestamp(command, context.time.wallClockMs);
      this.append({ type: 'command', ...at, data: command });
    }
    context.counts.proposals += count;
    if (random.happens(0.7)) this.commitTo(random.between(this.commit, this.lastIndex));
    this.replicate();
  }

  /** Stops replicating for a while, then compacts the leader's log past the end of the node's log. */
  leaveNodeBehind(): void {
    const { random, context } = this.options;
    const until = context.time.now + random.between(50, 500);
    this.silentUntil = until;
    context.time.later(
      until - context.time.now,
      () => (this.firstIndex = random.between(this.firstIndex, this.commit + 1)),
    );
  }

  receive(message: Message): void {
    if (message.term !== this.term || message.to !== this.leader || message.type !== 'append-response') return;
    if (message.reject) {
      if (message.index !== this.next - 1) return;
      this.next = Math.max(1, Math.min(message.index, message.rejectHint + 1));
    } else {
      this.match = Math.max(this.match, message.index);
      this.next = Math.max(this.next, this.match + 1);
      if (this.offer.current && this.match >= this.offer.current.index) this.offer.withdraw();
    }
    this.sentAt = -Infinity;
    this.replicate();
  }

  private append(entry: Entry): void {
    this.entries.push(entry);
  }

  private commitTo(index: number): void {
    if (index < this.termStartIndex) return;
    while (this.commit < index) this.options.model.commit(toCommittedEntry(this.entries[this.commit]!));
  }

  private scheduleHeartbeat(): void {
    const { time } = this.options.context;
    time.later(HEARTBEAT_MS, () => {
      const commit = Math.min(this.match, this.commit);
      this.send({ type: 'heartbeat', ...this.envelope, commit, context: 0 });
      this.replicate();
      this.scheduleHeartbeat();
    });
  }

  private replicate(): void {
    const { time } = this.options.context;
    if (this.match >= this.lastIndex || time.now < this.silentUntil || time.now - this.sentAt < RESEND_INTERVAL_MS)
      return;
    this.sentAt = time.now;
    if (this.next < this.firstIndex) return this.sendSnapshot(this.offer.current ?? this.offer.create(this.commit));
    const { random } = this.options;
    const prevIndex = this.next - 1;
    const entries = this.entries.slice(prevIndex, prevIndex + random.between(1, 40));
    const prevTerm = this.termAt(prevIndex);
    this.send({ type: 'append', ...this.envelope, prevIndex, prevTerm, entries, commit: this.commit });
  }

  private sendSnapshot({ index, data }: OfferedSnapshot): void {
    const { membership } = this.options.model.at(index)!;
    const snapshot = { index, term: this.termAt(index), configuration: JSON.parse(membership) as Configuration, data };
    this.send({ type: 'snapshot', ...this.envelope, snapshot });
  }

  private get envelope() {
    return { from: this.leader, to: NODE, term: this.term };
  }

  private send(message: Message): void {
    this.options.send(message);
  }
}
