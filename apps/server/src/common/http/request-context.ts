import type { Request } from 'express';
import type { Caller, TokenLimits } from '../caller';
import type { Deadline } from '../deadline';
import type { RequestFingerprint, RequestFingerprinter } from './request-fingerprint';
import type { Rejected } from '../problems/rejected';
import type { WarningReport } from './warning-report';

export type ReadLevel = 'linearizable' | 'local';

export interface ReadConsistency {
  readonly level: ReadLevel;
  /** Only with `local`: the maximum age of the state, in milliseconds. */
  readonly maxStalenessMs: number | null;
  /** The response must reflect at least this log index. */
  readonly minIndex: number | null;
}

export const linearizable: ReadConsistency = { level: 'linearizable', maxStalenessMs: null, minIndex: null };

/** Per-request state. Created by middleware; guards add the actor. */
export interface RequestContext extends Caller {
  readonly requestId: string;
  /** W3C traceparent as received, or null. */
  readonly trace: string | null;
  readonly deadline: Deadline;
  readonly idempotencyKey: string | null;
  /** If-Match as received, or null. */
  readonly ifMatch: string | null;
  /** If-None-Match as received, or null. */
  readonly ifNoneMatch: string | null;
  /** The client's address, resolved according to TRUST_PROXY. */
  readonly address: string;
  /** Distinguishes this request from others with the same command ID. Set once the body is read. */
  fingerprint: string;
  /** Set only with an Idempotency-Key. */
  matchesStored?: RequestFingerprint['matchesStored'];
  /** Fingerprints the request once its body is read. */
  readonly fingerprinter?: RequestFingerprinter;
  /** The rejection to throw when the route runs. Set if the body was left unread because authentication failed. */
  bodyRejection?: Rejected;
  /** The authenticated user; null on public routes. */
  actorId: string | null;
  /** The API token's restrictions, if the request uses one. */
  token?: TokenLimits;
  /** The session that the access token was issued for. */
  sessionId?: string | null;
  /** The ID of the command that this request proposes. */
  commandId: string;
  /**
   * Whether the access guard authorized this request against local state without a read barrier. That state may be
   * stale, so a barrier must run before the caller gets any rejection that does not come from the log.
   */
  isUnconfirmed?: boolean;
  /** Returns the state's log index. Set after the read barrier, from which point every response reflects it. */
  stateIndex?: () => number;
  /** Returns the maximum staleness of this node's state. Set for local reads. */
  stateAgeMs?: () => number;
  /** The lower-cased email addresses in the client certificate. Set only with ADMIN_TLS_CA. */
  certifiedEmails?: readonly string[];
  /** Set on the routes that return warnings. */
  warningReport?: WarningReport;
  /** Set if the memory budget must not refuse the command, because its memory is already reserved. */
  readonly isExemptFromBudget?: boolean;
  /** The caller's statement that the command restores an earlier state, for which the memory budget has a higher limit. */
  readonly isRollback?: boolean | undefined;
  /** The API key's project, on read routes. */
  apiKeyProjectId: string | null;
}

/** The fields that identify a retry of the same request. */
export type RequestIdentity = Pick<RequestContext, 'commandId' | 'fingerprint' | 'matchesStored'>;

export type ContextRequest = Request & { context: RequestContext };
