import { onAppendResponse, onHeartbeatResponse } from './acknowledgement';
import { advanceCommit } from './commit';
import { campaign, onVoteRequest, onVoteResponse, promotable, inLeaderLease } from './election';
import { invariant } from './errors';
import { onAppend, onHeartbeat, onSnapshot } from './follower';
import { tickLeader } from './leader';
import type { AppendMessage, HeartbeatMessage, Message, SnapshotMessage } from './messages';
import type { RaftState } from './raft-state';
import { broadcastHeartbeat, replicate } from './replication';

export function tick(raft: RaftState): void {
  raft.now++;
  raft.reads.expire(raft.now - raft.settings.electionTicks);
  if (raft.role === 'leader') {
    tickLeader(raft);
    return;
  }
  raft.electionElapsed++;
  if (raft.electionElapsed < raft.electionTimeout) return;
  if (!promotable(raft)) {
    // This member cannot become leader, but it must stop sending reads to a leader that is gone.
    raft.setLeader(null);
    return;
  }
  raft.electionElapsed = 0;
  campaign(raft, raft.settings.preVote ? 'pre-vote' : 'vote');
}

/** Handles one message. Messages for another incarnation of this node are ignored. */
export function step(raft: RaftState, message: Message): void {
  if (message.to !== raft.id) return;
  if (message.term > raft.term && !followLaterTerm(raft, message)) return;
  if (message.term < raft.term) {
    respondToEarlierTerm(raft, message);
    return;
  }
  dispatch(raft, message);
}

/**
 * Moves to the message's higher term immediately (Raft 5.1), except for pre-votes. Returns false if the message must be
 * ignored because this member has recently heard from a leader.
 */
function followLaterTerm(raft: RaftState, message: Message): boolean {
  switch (message.type) {
    case 'pre-vote':
      return !inLeaderLease(raft, message);
    case 'vote':
      if (inLeaderLease(raft, message)) return false;
      break;
    case 'pre-vote-response':
      // A granted pre-vote carries the requested term, which no member is in yet.
      if (!message.reject) return true;
      break;
    default:
      break;
  }
  raft.becomeFollower(message.term, isFromLeader(message) ? message.from : null);
  return true;
}

/**
 * Tells a leader or candidate from an earlier term about the current term (Raft 5.1). Otherwise a leader might never
 * step down, and a candidate might trail forever behind another member whose configuration does not include it.
 */
function respondToEarlierTerm(raft: RaftState, message: Message): void {
  const { id: from, term } = raft;
  const to = message.from;
  if (isFromLeader(message)) {
    raft.sendWhenDurable({ type: 'append-response', from, to, term, reject: false, index: 0 });
  } else if (message.type === 'pre-vote' || message.type === 'vote') {
    const type = message.type === 'vote' ? 'vote-response' : 'pre-vote-response';
    raft.sendWhenDurable({ type, from, to, term, reject: true });
  }
}

function isFromLeader(message: Message): message is AppendMessage | HeartbeatMessage | SnapshotMessage {
  return message.type === 'append' || message.type === 'heartbeat' || message.type === 'snapshot';
}

function dispatch(raft: RaftState, message: Message): void {
  switch (message.type) {
    case 'vote':
    case 'pre-vote':
      return onVoteRequest(raft, message);
    case 'vote-response':
    case 'pre-vote-response':
      return onVoteResponse(raft, message);
    case 'append':
    case 'heartbeat':
    case 'snapshot':
      return onLeaderMessage(raft, message);
    case 'append-response':
      return raft.role === 'leader' ? onAppendResponse(raft, message) : undefined;
    case 'heartbeat-response':
      if (raft.role !== 'leader') return;
      onHeartbeatResponse(raft, message);
      return raft.reads.onHeartbeatResponse(message);
    case 'timeout-now':
      return raft.role === 'follower' ? campaign(raft, 'transfer') : undefined;
    case 'read-index':
      return raft.reads.onRequest(message);
    case 'read-index-response':
      return raft.reads.onResponse(message);
  }
}

function onLeaderMessage(raft: RaftState, message: AppendMessage | HeartbeatMessage | SnapshotMessage): void {
  invariant(raft.role !== 'leader', `${message.from} is also the leader of term ${raft.term}`);
  if (raft.role !== 'follower') raft.becomeFollower(raft.term, message.from);
  raft.onLeaderContact(message.from);
  if (message.type === 'append') onAppend(raft, message);
  else if (message.type === 'heartbeat') onHeartbeat(raft, message);
  else onSnapshot(raft, message);
}

/** Builds the messages that were deferred until the next Ready: appends, heartbeats for reads, and read batches. */
export function flush(raft: RaftState): void {
  if (raft.role === 'leader') {
    if (raft.reads.needsRound()) {
      broadcastHeartbeat(raft, raft.reads.roundToSend());
      raft.reads.confirm();
    }
    if (raft.dirty) replicate(raft);
    raft.dirty = false;
  } else if (raft.leader !== null && raft.reads.hasUnsent()) {
    raft.reads.sendBatch(raft.leader, raft.now);
  }
}

/** Called when this member's log is durable up to `stableIndex`, so a leader can count itself toward the quorum. */
export function onLogPersisted(raft: RaftState): void {
  if (raft.role !== 'leader') return;
  if (raft.progress.get(raft.id)?.acknowledge(raft.log.stableIndex())) advanceCommit(raft);
}
