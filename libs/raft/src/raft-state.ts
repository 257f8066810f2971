import { membersOf } from './configuration';
import { ConfigurationHistory } from './configuration-history';
import type { Entry } from './entry';
import { invariant } from './errors';
import type { MemberId } from './identity';
import { Inflights } from './inflights';
import { RaftLog } from './log';
import type { Message } from './messages';
import type { Settings } from './options';
import { Progress } from './progress';
import { ReadIndex } from './read-index';
import type { Role } from './ready';

const scanChunkBytes = 1024 * 1024;

/** All state of one member. The protocol is a set of functions over this state, and only they change it. */
export class RaftState {
  readonly id: MemberId;
  readonly log: RaftLog;
  readonly history: ConfigurationHistory;
  term: number;
  vote: MemberId | null;
  leader: MemberId | null = null;
  role: Role = 'follower';
  /** Ticks since boot: the core's only notion of time. */
  now = 0;
  electionElapsed = 0;
  heartbeatElapsed = 0;
  electionTimeout = 0;
  readonly votes = new Map<MemberId, boolean>();

  /** The leader's view of each member of the current configuration, including itself. */
  progress = new Map<MemberId, Progress>();
  /** Members that the latest configuration removes. The leader notifies them once it is committed. */
  departing = new Map<MemberId, Progress>();
  /** The index of this leader's no-op. No later entry is from an earlier term. */
  noOpIndex = 0;
  uncommittedSize = 0;
  transferee: MemberId | null = null;
  transferElapsed = 0;
  readonly reads: ReadIndex;

  /** Messages that may be sent at any time. */
  outbox: Message[] = [];
  /** Messages that may be sent once everything currently in memory is durable. */
  messagesAfterWrite: Message[] = [];
  /** True if the leader has messages to build when the next Ready is taken. */
  dirty = false;

  constructor(readonly settings: Settings) {
    const { storage } = settings;
    const { hardState, configuration, configurationIndex } = storage.initialState();
    this.id = settings.id;
    this.term = hardState.term;
    this.vote = hardState.vote;
    this.log = new RaftLog(storage, hardState.commit, settings.applied);
    this.history = new ConfigurationHistory(configurationIndex, configuration);
    invariant(
      this.log.lastTerm() <= this.term,
      `the log's last term is ${this.log.lastTerm()}, but the stored term is ${this.term}`,
    );
    this.readConfigurations(configurationIndex);
    this.reads = new ReadIndex(this, settings.random);
    this.resetElectionTimer(settings.electionTicks);
  }

  get configuration() {
    return this.history.latest;
  }

  /**
   * The election timer is reset when a leader is heard from, a vote is granted, or this member's own election starts or
   * fails. A higher term alone does not reset it (Raft 5.2), or a member that cannot win would keep resetting the
   * timers of those that can.
   */
  becomeFollower(term: number, leader: MemberId | null): void {
    const { electionTicks, candidacyTicks } = this.settings;
    if (leader !== null || this.role === 'leader') this.resetElectionTimer(electionTicks);
    else if (term === this.term) this.resetElectionTimer(candidacyTicks);
    this.enterTerm(term);
    this.role = 'follower';
    this.leader = leader;
  }

  onLeaderContact(leader: MemberId): void {
    if (leader !== this.leader) this.resetElectionTimer(this.settings.electionTicks);
    this.setLeader(leader);
    this.electionElapsed = 0;
  }

  /** Changes neither the term nor the vote, so there is nothing to persist. */
  becomePreCandidate(): void {
    this.role = 'pre-candidate';
    this.setLeader(null);
    this.votes.clear();
    this.resetElectionTimer(this.settings.candidacyTicks);
  }

  becomeCandidate(): void {
    this.enterTerm(this.term + 1);
    this.role = 'candidate';
    this.vote = this.id;
    this.resetElectionTimer(this.settings.candidacyTicks);
  }

  becomeLeader(): void {
    this.enterTerm(this.term);
    this.electionElapsed = 0;
    this.trackConfiguration();
    this.role = 'leader';
    this.leader = this.id;
    this.noOpIndex = this.log.lastIndex() + 1;
  }

  /** Sets the leader within the current term. Reads that were sent to a previous leader will not be answered. */
  setLeader(leader: MemberId | null): void {
    if (leader === this.leader) return;
    this.leader = leader;
    this.reads.onLeaderChange();
  }

  resetElectionTimer(ticks: number): void {
    this.electionElapsed = 0;
    this.electionTimeout = ticks + Math.floor(this.settings.random() * ticks);
  }

  /**
   * Called when entries are appended or overwritten. A configuration among them takes effect, or is reverted,
   * immediately.
   */
  onEntriesAppended(entries: readonly Entry[]): void {
    if (this.history.append(entries)) this.history.forgetBefore(this.log.firstIndex() - 1);
  }

  /** Tracks progress for every member of the current configuration, and moves removed members to `departing`. */
  trackConfiguration(): void {
    const previousProgress = this.progress;
    this.progress = new Map();
    for (const member of membersOf(this.configuration)) {
      this.progress.set(member, previousProgress.get(member) ?? this.departing.get(member) ?? this.newProgress(member));
      this.departing.delete(member);
    }
    for (const [member, progress] of previousProgress) {
      if (!this.progress.has(member) && member !== this.id) this.departing.set(member, progress);
    }
  }

  /** For messages that do not depend on this member's disk. */
  send(message: Message): void {
    this.outbox.push(message);
  }

  /** For messages that promise something about this member's durable state (thesis 3.8). */
  sendWhenDurable(message: Message): void {
    this.messagesAfterWrite.push(message);
  }

  private newProgress(member: MemberId): Progress {
    const { maxInflightMsgs, maxInflightBytes } = this.settings;
    const progress = new Progress(this.log.lastIndex() + 1, new Inflights(maxInflightMsgs, maxInflightBytes));
    // A newly added member has had no chance to respond, so it counts as active until the next quorum check.
    progress.recentActive = member === this.id || this.role === 'leader';
    if (member === this.id) {
      progress.match = this.log.stableIndex();
      progress.becomeReplicate();
    }
    return progress;
  }

  private enterTerm(term: number): void {
    if (term !== this.term) {
      this.term = term;
      this.vote = null;
    }
    this.setLeader(null);
    this.votes.clear();
    this.progress = new Map();
    this.departing = new Map();
    this.uncommittedSize = 0;
    this.heartbeatElapsed = 0;
    this.transferee = null;
    this.dirty = false;
    this.reads.onTermEnd();
  }

  private readConfigurations(after: number): void {
    let next = Math.max(after + 1, this.log.firstIndex());
    while (next <= this.log.lastIndex()) {
      const entries = this.log.slice(next, this.log.lastIndex() + 1, scanChunkBytes);
      this.history.append(entries.filter((entry) => entry.type === 'configuration'));
      next += entries.length;
    }
  }
}
