import { type MemberId, nodeOf, type RawNode, type Refused } from '@config-guardian/raft';
import { LogError } from '../replicated-log';
import type { LeaderView } from './leader-view';

interface PendingTransfer {
  readonly deadlineMs: number;
  readonly resolve: () => void;
  readonly reject: (error: LogError) => void;
}

/** Transfers leadership from this node to another. */
export class LeadershipTransfers {
  private pendingTransfers: PendingTransfer[] = [];

  constructor(
    private readonly node: RawNode,
    private readonly view: LeaderView,
    private readonly scheduleTurn: () => void,
  ) {}

  /** Asks the specified node, or the most up-to-date voter, to take over. */
  begin(to: string | null): { readonly ok: true } | Refused {
    const member = this.findTarget(to);
    if (member === undefined) return { ok: false, reason: 'not-a-voter' };
    const result = this.node.transferLeadership(member);
    this.scheduleTurn();
    return result;
  }

  transfer(to: string | null, deadlineMs: number): Promise<void> {
    const result = this.begin(to);
    if (!result.ok) {
      return Promise.reject(new LogError('refused', `Cannot transfer leadership: ${result.reason}.`, result.reason));
    }
    return new Promise((resolve, reject) => this.pendingTransfers.push({ deadlineMs, resolve, reject }));
  }

  onLeaderChange(): void {
    if (this.view.leads || this.view.leader === null) return;
    for (const { resolve } of this.pendingTransfers.splice(0)) resolve();
  }

  /**
   * Rejects transfers that are past their deadline or that the core has aborted, which it does after an election
   * timeout.
   */
  expire(now: number): void {
    if (this.pendingTransfers.length === 0) return;
    const isAborted = this.view.leads && this.node.status().transferee === null;
    this.pendingTransfers = this.pendingTransfers.filter(({ deadlineMs, reject }) => {
      if (!isAborted && now < deadlineMs) return true;
      reject(new LogError('refused', 'No node took over leadership in time.', 'not-a-voter'));
      return false;
    });
  }

  end(error: LogError): void {
    for (const { reject } of this.pendingTransfers.splice(0)) reject(error);
  }

  private findTarget(to: string | null): MemberId | undefined {
    const { id, configuration, progress } = this.node.status();
    if (to !== null) return configuration.voters.find((member) => nodeOf(member) === to);
    const candidates = progress.filter(
      ({ member, recentActive }) => member !== id && recentActive && configuration.voters.includes(member),
    );
    return candidates.sort((a, b) => b.match - a.match)[0]?.member;
  }
}
