// The messages with which an agent takes a turn, which is the cluster's permission to restart its service. The agent
// sends an ask, gets a reply, and after the restart sends a result. See "Restart in turns" in docs/clients/protocol.md.
import type { TurnResponse } from '../../../../../libs/client/src/connect';

/** A value that a rollout is trying for the config `key`. */
export interface TurnCandidate {
  readonly key: string;
  readonly rollout: string;
  /** Identifies one run of the rollout, which can be started again after a halt. */
  readonly attempt: number;
}

/** Identifies the values of one start or reload. */
export interface TurnValues {
  /** The log index of the published values, or 0 if they are unknown. */
  readonly index: number;
  readonly candidates: readonly TurnCandidate[];
}

export const unknownValues: TurnValues = { index: 0, candidates: [] };

/** The values that the service would restart with, and how they differ from the running ones. */
export interface NeededRestart extends TurnValues {
  /** The configs whose values differ. */
  readonly keys: readonly string[];
  /** The log index up to which the running service has all changes, if it has ever been healthy. */
  readonly runningIndex?: number | undefined;
  /** Whether the service runs with a candidate that its rollout no longer offers, as after a halt. */
  readonly dropsCandidate: boolean;
}

export interface TurnAsk extends NeededRestart {
  /** How many instances may be down together, such as `2` or `25%`. */
  readonly maxUnavailable: string;
  /** Set if the service is live but not ready, so that its restart cannot make the app less available. */
  readonly unready?: true;
}

/** Before it became healthy, the service exited, passed no health probe in time, or could not be reloaded. */
export type TurnFailure =
  | { readonly kind: 'exit'; readonly exitCode: number }
  | { readonly kind: 'unhealthy' | 'reload' };

/** `skipped` withdraws an ask, or gives its turn back: the agent will not restart the service after all. */
export type TurnOutcome =
  | { readonly result: 'healthy' | 'skipped' }
  | { readonly result: 'failed'; readonly failure: TurnFailure };

/** Has the values that the service started or reloaded with, and the time since then. */
export type TurnResult = TurnValues & TurnOutcome & { readonly serviceUptimeMs: number };

/**
 * The reply to an ask: `granted`, `waiting` (ask again), `stopped` (a failure blocks the turns), or `error` if
 * no node gave a response.
 */
export type TurnReply = TurnResponse | { readonly status: 'error'; readonly reason: string };

/**
 * The cluster that gives the turns. Each request returns a function that cancels it, and calls back once unless it is
 * canceled, but never before it returns. Callbacks let a simulator drive the turns without an event loop.
 */
export interface TurnCluster {
  /** Whether a node has recently confirmed that the agent's values are current. */
  readonly isConnected: boolean;
  ask(ask: TurnAsk, onReply: (reply: TurnReply) => void): () => void;
  report(result: TurnResult, onDone: (isDelivered: boolean) => void): () => void;
}
