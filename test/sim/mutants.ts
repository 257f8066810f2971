/**
 * A deliberate bug: a text replacement in one source file, applied while a simulation loads it. Production code is
 * never modified.
 */
export interface Mutant {
  readonly name: string;
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

const core = (name: string) => `libs/raft/src/${name}.ts`;
const node = (name: string) => `libs/raft-node/src/${name}.ts`;
const driver = 'test/sim/member.ts';
const storage = 'test/sim/member-storage.ts';

export const MUTANTS: readonly Mutant[] = [
  {
    name: 'vote not persisted',
    file: core('raw-node'),
    find: 'return this.raft.term !== this.reportedHardState.term || this.raft.vote !== this.reportedHardState.vote;',
    replace: 'return this.raft.term !== this.reportedHardState.term;',
  },
  {
    name: 'term and vote not written to the log',
    file: storage,
    find: 'if (hardState !== null) this.log.append(',
    replace: 'if (hardState !== null && snapshot !== null) this.log.append(',
  },
  {
    name: 'votes and acknowledgements sent before the sync',
    file: core('raft-state'),
    find: 'this.messagesAfterWrite.push(message);',
    replace: 'if (message.to === this.id) this.messagesAfterWrite.push(message); else this.outbox.push(message);',
  },
  {
    name: 'the driver reports persistence before the sync',
    file: driver,
    find: 'this.storage.write(work);\n',
    replace: 'this.node.markPersisted(work.at(-1)!.receipt!); this.drain(); this.storage.write(work);\n',
  },
  {
    name: 'sync skipped',
    file: node('wal/write-ahead-log'),
    find: 'active.file.writeAt(this.endOffset, frame);\n    active.file.sync();',
    replace: 'active.file.writeAt(this.endOffset, frame);',
  },
  {
    name: 'an entry from an old term committed by counting replicas',
    file: core('commit'),
    find: 'if (index <= raft.log.committed || index < raft.noOpIndex) return;',
    replace: 'if (index <= raft.log.committed) return;',
  },
  {
    name: 'the leader counts itself before its sync',
    file: core('commit'),
    find: '(member) => raft.progress.get(member)?.match ?? 0);',
    replace: '(member) => member === raft.id ? raft.log.lastIndex() : raft.progress.get(member)?.match ?? 0);',
  },
  {
    name: 'a joint commit needs only the incoming majority',
    file: core('quorum'),
    find: 'return Math.min(majorityIndex(config.voters, acked), majorityIndex(config.outgoing, acked));',
    replace: 'return majorityIndex(config.voters, acked);',
  },
  {
    name: 'a joint election needs only the incoming majority',
    file: core('quorum'),
    find: 'const outgoing = majorityVote(config.outgoing, votes);',
    replace: 'const outgoing = incoming;',
  },
  {
    name: 'half is a majority',
    file: core('quorum'),
    find: 'return Math.floor(size / 2) + 1;',
    replace: 'return Math.ceil(size / 2);',
  },
  {
    name: 'an outgoing voter counted in the incoming majority',
    file: core('quorum'),
    find: 'return Math.min(majorityIndex(config.voters, acked), majorityIndex(config.outgoing, acked));',
    replace:
      'return Math.min(majorityIndex([...new Set([...config.voters, ...config.outgoing])], acked), majorityIndex(config.outgoing, acked));',
  },
  {
    name: 'a removed member still counted',
    file: core('configuration-history'),
    find: 'return this.configurations.at(-1)!.configuration;',
    replace:
      'return { ...this.configurations.at(-1)!.configuration, voters: [...new Set([...this.configurations.at(-1)!.configuration.voters, ...this.configurations[0]!.configuration.voters])] };',
  },
  {
    name: 'a learner counted',
    file: core('quorum'),
    find: 'return Math.min(majorityIndex(config.voters, acked), majorityIndex(config.outgoing, acked));',
    replace:
      "return Math.min(majorityIndex([...config.voters, ...('learners' in config ? (config.learners as string[]) : [])], acked), majorityIndex(config.outgoing, acked));",
  },
  {
    name: 'a configuration takes effect only once committed',
    file: core('raft-state'),
    find: 'return this.history.latest;',
    replace: 'return this.history.at(this.log.committed) ?? this.history.latest;',
  },
  {
    name: 'a change accepted while another is uncommitted',
    file: core('leader'),
    find: "if (raft.history.latestIndex > raft.log.committed) return refuse('change-in-progress');",
    replace: '',
  },
  {
    name: 'a change accepted before the term’s first commit',
    file: core('leader'),
    find: "if (!committedInTerm(raft)) return refuse('term-not-committed');",
    replace: '',
  },
  {
    name: 'an overwritten configuration stays in effect',
    file: core('configuration-history'),
    find: 'let hasChanged = entries.length > 0 && this.truncateFrom(entries[0]!.index);',
    replace: 'let hasChanged = false;',
  },
  {
    name: 'two votes in a term',
    file: core('election'),
    find: 'const canVote = raft.vote === message.from || (raft.vote === null && raft.leader === null);',
    replace: 'const canVote = raft.leader === null;',
  },
  {
    name: 'the candidate’s log not compared',
    file: core('log'),
    find: 'return lastTerm > term || (lastTerm === term && lastIndex >= this.lastIndex());',
    replace: 'return true;',
  },
  {
    name: 'the candidate’s log compared by length only',
    file: core('log'),
    find: 'return lastTerm > term || (lastTerm === term && lastIndex >= this.lastIndex());',
    replace: 'return term >= 0 && lastIndex >= this.lastIndex();',
  },
  {
    name: 'the vote of an earlier term kept',
    file: core('raft-state'),
    find: 'this.vote = null;\n    }\n    this.setLeader(null);',
    replace: '}\n    this.setLeader(null);',
  },
  {
    name: 'appends accepted without checking the previous entry',
    file: core('follower'),
    find: 'if (!log.matches(prevIndex, prevTerm)) {',
    replace: 'if (prevIndex > log.lastIndex()) {',
  },
  {
    name: 'conflicting entries not overwritten',
    file: core('log'),
    find: 'while (matchingCount < entries.length && this.matches(entries[matchingCount]!.index, entries[matchingCount]!.term))\n      matchingCount++;',
    replace:
      'while (matchingCount < entries.length && entries[matchingCount]!.index <= this.lastIndex()) matchingCount++;',
  },
  {
    name: 'heartbeats carry a commit index beyond the match index',
    file: core('replication'),
    find: 'const commit = Math.min(progress.match, raft.log.committed);',
    replace: 'const commit = Math.min(Math.max(progress.match, progress.next - 1), raft.log.committed);',
  },
  {
    name: 'a stale response from an earlier term accepted',
    file: core('raft'),
    find: 'if (message.term < raft.term) {',
    replace: "if (message.term < raft.term && message.type !== 'append-response') {",
  },
  {
    name: 'a stale vote from an earlier term counted',
    file: core('raft'),
    find: 'if (message.term < raft.term) {',
    replace: "if (message.term < raft.term && message.type !== 'vote-response') {",
  },
  {
    name: 'responses from an earlier incarnation counted',
    file: core('acknowledgement'),
    find: 'const progress = raft.progress.get(message.from);\n  if (progress === undefined) return;\n  progress.recentActive = true;\n  raft.dirty = true;\n  if (message.reject) {',
    replace:
      "const progress = raft.progress.get(message.from) ?? [...raft.progress].find(([member]) => member.split('#')[0] === message.from.split('#')[0])?.[1];\n  if (progress === undefined) return;\n  progress.recentActive = true;\n  raft.dirty = true;\n  if (message.reject) {",
  },
  {
    name: 'a node with a new disk keeps its incarnation',
    file: 'test/sim/machine.ts',
    find: 'String.fromCharCode(97 + this.incarnation++)',
    replace: 'String.fromCharCode(97 + 0 * this.incarnation++)',
  },
  {
    name: 'an overwritten write counts as durable (ABA)',
    file: core('log-unstable'),
    find: 'for (const write of this.writes) write.index = Math.min(write.index, index - 1);',
    replace: '',
  },
  {
    name: 'apply before the local sync',
    file: core('log'),
    find: 'const hi = Math.min(this.committed, this.stableIndex()) + 1;',
    replace: 'const hi = this.committed + 1;',
  },
  {
    name: 'a read without a round of heartbeats',
    file: core('read-index'),
    find: 'else this.readsAwaitingRound.push({ origin, index: log.committed, round: this.nextRound });',
    replace: 'else this.respond(origin, log.committed);',
  },
  {
    name: 'a read before the term’s first commit',
    file: core('read-index'),
    find: 'if (log.committed < noOpIndex) this.readsBeforeNoOp.push(origin);\n    else this',
    replace: 'this',
  },
  {
    name: 'a response to an earlier read round counts for the latest',
    file: core('read-index'),
    find: 'if (round > (this.ackedRounds.get(member) ?? 0)) this.ackedRounds.set(member, round);',
    replace: 'if (round >= 0) this.ackedRounds.set(member, this.nextRound - 1);',
  },
  {
    name: 'a reused read context',
    file: core('read-index'),
    find: 'this.context++;',
    replace: '',
  },
  {
    name: 'a read served before its index is applied',
    file: driver,
    find: 'const ready = this.confirmedReads.filter(({ index }) => index <= saw);',
    replace: 'const ready = this.confirmedReads;',
  },
  {
    name: 'the log compacted beyond the database’s durable index',
    file: driver,
    find: 'const index = this.database.durableIndex - keep;',
    replace: 'const index = this.database.position().index - keep;',
  },
  {
    name: 'a snapshot installed before its marker is in the log',
    file: storage,
    find: 'this.log.sync();\n    this.state.install(snapshot);',
    replace: 'this.state.install(snapshot);\n    this.log.sync();',
  },
  {
    name: 'an interrupted snapshot install not finished',
    file: storage,
    find: 'if (installing !== null && installing.index === index) {',
    replace: 'if (installing !== null && installing.index > index) {',
  },
  {
    name: 'a snapshot index that is one too high',
    file: 'test/sim/database.ts',
    find: 'return { index, term, configuration, data };',
    replace: 'return { index: index + 1, term, configuration, data };',
  },
  {
    name: 'an old snapshot replaces a newer log',
    file: core('follower'),
    find: 'if (snapshot.index <= log.committed) return false;',
    replace: '',
  },
  {
    name: 'recovery drops the last batch',
    file: node('wal/recovery'),
    find: "if (typeof frame === 'string') return undefined;",
    replace:
      "if (typeof frame === 'string' || (offset > 0 && readFrame(bytes, frame.end) === 'no-header')) return undefined;",
  },
  {
    name: 'recovery truncates corruption as if it were a torn write',
    file: node('wal/recovery'),
    find: "if (tail.kind === 'damaged') throw new LogDamaged(path, offset, tail.reason);",
    replace: "if (tail.kind === 'damaged') return 0;",
  },
];
