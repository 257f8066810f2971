// The messages with which an agent takes a turn, which is the cluster's permission to restart its service. The agent
// sends an ask, gets a reply, and after the restart sends a result. See "Restart in turns" in docs/clients/protocol.md.
import type { TurnResponse } from '../../../../../libs/client/src/connect';

/** A value that a rollout is trying for the config `key`. */
export interface TurnCandidate {
  readonly key: string;
  readonly rollout: string;
  readonly attempt: number;
}

/** Identifies the values of one start or reload. */
export interface TurnValues {
  /** The log index of the published values. */
  readonly index: number;
  readonly candidates: readonly TurnCandidate[];
}

/** The values that the service would restart with, and how they differ from the running ones. */
export interface NeededRestart extends TurnValues {
  /** The configs whose values differ. */
  readonly keys: readonly string[];
  /** Whether the service runs with a candidate that has been withdrawn. */
  readonly dropsCandidate: boolean;
}

export interface TurnAsk extends NeededRestart {
  /** How many instances may be down together, such as `2` or `25%`. */
  readonly maxUnavailable: string;
}

export type TurnFailure =
  | { readonly kind: 'exit'; readonly exitCode: number }
  | { readonly kind: 'unhealthy' | 'reload' };

export type TurnOutcome =
  | { readonly result: 'healthy' | 'skipped' }
  | { readonly result: 'failed'; readonly failure: TurnFailure };

export type TurnResult = TurnValues & TurnOutcome & { readonly serviceUptimeMs: number };

/** The reply to an ask. `error` means that no node gave a response. */
export type TurnReply = TurnResponse | { readonly status: 'error'; readonly reason: string };

/**
 * The cluster that gives the turns. Each request returns a function that cancels it, and calls back once unless it is
 * canceled, but never before it returns. Callbacks let a simulator drive the turns without an event loop.
 */
export interface TurnCluster {
  /** False if the cluster is too old to give turns. */
  readonly acceptsTurns: boolean;
  /** Whether a node has recently confirmed that the agent's values are current. */
  readonly isConnected: boolean;
  ask(ask: TurnAsk, onReply: (reply: TurnReply) => void): () => void;
  report(result: TurnResult, onDone: (isDelivered: boolean) => void): () => void;
}
