import type { MemberId } from './identity';

export interface MemberChange {
  /** `add-voter` promotes a learner, `add-learner` demotes a voter. */
  readonly type: 'add-voter' | 'add-learner' | 'remove';
  readonly member: MemberId;
}

export interface MembershipChange {
  readonly type: 'change';
  readonly changes: readonly MemberChange[];
  /** `auto` uses a joint configuration only if more than one voter changes. `joint` always does; only tests use it. */
  readonly transition: 'auto' | 'joint';
}

/** Why a proposal, change, read or transfer was refused. Nothing was written. */
export type RefusalReason =
  | 'not-leader'
  | 'no-leader'
  | 'overloaded'
  | 'no-commands'
  | 'transferring'
  | 'removed'
  | 'change-in-progress'
  | 'term-not-committed'
  | 'no-change'
  | 'no-voters'
  | 'two-incarnations'
  | 'already-leader'
  | 'not-a-voter';

export interface Refused {
  readonly ok: false;
  readonly reason: RefusalReason;
}

export function refuse(reason: RefusalReason): Refused {
  return { ok: false, reason };
}

/**
 * `index` is where the first entry was appended. The proposal is committed once an entry with this `term` is committed
 * there.
 */
export type Proposal = { readonly ok: true; readonly index: number; readonly term: number } | Refused;
