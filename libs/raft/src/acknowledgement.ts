import { advanceCommit } from './commit';
import type { MemberId } from './identity';
import type { AppendResponse, HeartbeatResponse } from './messages';
import type { Progress } from './progress';
import type { RaftState } from './raft-state';

/**
 * Handles an append response. Responses from outside the configuration, including earlier incarnations of a member, are
 * ignored.
 */
export function onAppendResponse(raft: RaftState, message: AppendResponse): void {
  const progress = raft.progress.get(message.from);
  if (progress === undefined) return;
  progress.recentActive = true;
  raft.dirty = true;
  if (message.reject) {
    // Terms never decrease along a log, so no index between the hint and the conflict can match either (Raft 5.3).
    const hint =
      message.logTerm > 0 ? raft.log.conflictAt(message.rejectHint, message.logTerm).index : message.rejectHint;
    progress.reject(message.index, hint);
    return;
  }
  onAccepted(raft, message.from, progress, message.index);
}

function onAccepted(raft: RaftState, from: MemberId, progress: Progress, index: number): void {
  const isNew = progress.acknowledge(index);
  // A member answers a late message from an earlier term with (current term, 0), which is not a response to the probe.
  const confirmsProbe = progress.state === 'probe' && progress.match === index && progress.next - 1 === index;
  if (!isNew && !confirmsProbe) return;
  switch (progress.state) {
    case 'probe':
      progress.becomeReplicate();
      break;
    case 'replicate':
      progress.inflights.freeUpTo(index);
      break;
    case 'snapshot':
      // If the log reaches back to the member's match index, appends can catch the member up, regardless of the
      // snapshot's index.
      if (progress.match + 1 >= raft.log.firstIndex()) progress.becomeReplicate();
      break;
  }
  advanceCommit(raft);
  if (raft.transferee === from) sendTimeoutNow(raft, progress);
}

export function onHeartbeatResponse(raft: RaftState, message: HeartbeatResponse): void {
  const progress = raft.progress.get(message.from);
  if (progress === undefined) return;
  progress.recentActive = true;
  progress.paused = false;
  if (progress.match < raft.log.lastIndex()) progress.needsEmptyAppend = true;
  raft.dirty = true;
}

/** Sends TimeoutNow once the transferee has the whole log, because it could not win the election before that. */
export function sendTimeoutNow(raft: RaftState, progress: Progress): void {
  if (raft.transferee === null || progress.match < raft.log.lastIndex()) return;
  raft.send({ type: 'timeout-now', from: raft.id, to: raft.transferee, term: raft.term });
}

export function reportUnreachable(raft: RaftState, member: MemberId): void {
  const progress = raft.progress.get(member);
  if (progress?.state === 'replicate') progress.becomeProbe();
}

/**
 * If the snapshot was sent, wait for the member to confirm it. If it failed, wait for a heartbeat response and start
 * again. A late report about a replaced snapshot is ignored.
 */
export function reportSnapshot(raft: RaftState, member: MemberId, outcome: 'sent' | 'failed', index?: number): void {
  const progress = raft.progress.get(member);
  if (progress?.state !== 'snapshot' || progress.pendingSnapshot !== (index ?? progress.pendingSnapshot)) return;
  if (outcome === 'sent') progress.becomeProbe();
  else progress.abandonSnapshot();
  progress.paused = true;
}
