import { type Entry, isJoint, type MembershipChange, type RawNode, type RefusalReason } from '@config-guardian/raft';
import { LogError } from '../replicated-log';

interface PendingChange {
  readonly change: MembershipChange;
  readonly deadlineMs: number;
  position: { readonly index: number; readonly term: number } | null;
  readonly resolve: () => void;
  readonly reject: (error: LogError) => void;
}

/** Transient rejections, after which the change is retried until its deadline. */
const transientReasons = new Set<RefusalReason>(['term-not-committed', 'transferring']);

/** Handles membership change requests on the leader. */
export class MembershipChanges {
  private pendingChanges: PendingChange[] = [];

  constructor(
    private readonly node: RawNode,
    private readonly scheduleTurn: () => void,
  ) {}

  change(change: MembershipChange, deadlineMs: number): Promise<void> {
    return new Promise((resolve, reject) => {
      this.pendingChanges.push({ change, deadlineMs, position: null, resolve, reject });
      this.scheduleTurn();
    });
  }

  /** Proposes the changes that the core has not accepted yet. */
  flush(): void {
    for (const pending of [...this.pendingChanges]) {
      if (pending.position !== null) continue;
      const proposal = this.node.proposeConfChange(pending.change);
      if (proposal.ok) pending.position = proposal;
      else if (!transientReasons.has(proposal.reason)) this.settle(pending, toLogError(proposal.reason));
    }
  }

  onApplied(entries: readonly Entry[]): void {
    if (this.pendingChanges.length === 0) return;
    for (const entry of entries) {
      for (const pending of [...this.pendingChanges]) {
        const { position } = pending;
        if (position === null) continue;
        if (entry.term > position.term) this.settle(pending, leadershipLostError);
        else if (entry.index >= position.index && entry.type === 'configuration') this.onCommitted(pending, entry);
      }
    }
  }

  expire(now: number): void {
    for (const pending of [...this.pendingChanges]) {
      if (now < pending.deadlineMs) continue;
      if (pending.position === null)
        this.settle(pending, new LogError('no-leader', 'The leader could not start the change in time.'));
      else
        this.settle(
          pending,
          new LogError('outcome-unknown', 'The change was not confirmed as committed before the deadline.'),
        );
    }
    if (this.pendingChanges.some(({ position }) => position === null)) this.scheduleTurn();
  }

  end(error: LogError): void {
    for (const pending of [...this.pendingChanges]) this.settle(pending, error);
  }

  /** A joint configuration is only the first half of a change, so the change stays pending until the final one commits. */
  private onCommitted(pending: PendingChange, { configuration }: Entry & { readonly type: 'configuration' }): void {
    if (!isJoint(configuration)) this.settle(pending, undefined);
  }

  private settle(pending: PendingChange, error: LogError | undefined): void {
    this.pendingChanges = this.pendingChanges.filter((other) => other !== pending);
    if (error === undefined) pending.resolve();
    else pending.reject(error);
  }
}

/** The next leader may or may not complete the change. */
const leadershipLostError = new LogError(
  'outcome-unknown',
  'Leadership changed while the change was in progress. Check the member list.',
);

function toLogError(reason: RefusalReason): LogError {
  if (reason === 'not-leader') return new LogError('no-leader', 'Leadership changed.', reason);
  return new LogError('refused', `This membership change is not allowed: ${reason}.`, reason);
}
