import type { ReadLevel } from '../../../common/http/request-context';
import type { ConnectionLimits } from '../../../common/http/server/connection-limits';
import type { KeyPair } from '../../../common/tls/key-pair';
import type { FastReadSettings } from '../fast/plain-requests';
import type { ServedConfig } from '../response-cache';
import type { KeyUses } from './key-uses';
import type { ReadCounts } from './read-counts';

/** The current version of a config, `unresolved` if only the node can serve it, or null if it was deleted. */
export type ConfigState = readonly [projectId: string, key: string, config: ServedConfig | 'unresolved' | null];

/** Maps an API key hash to its project, or to null if the key is no longer valid. */
export type ApiKeyState = readonly [hash: string, projectId: string | null];

/** Whether the node serves reads, and how fresh its state is. */
export interface Freshness {
  readonly isServing: boolean;
  readonly isDraining?: boolean;
  /**
   * When the latest successful read barrier round started, in milliseconds on the machine's monotonic clock. Null
   * before the first round.
   */
  readonly confirmedAt: number | null;
}

export interface WorkerSettings extends FastReadSettings {
  /**
   * The path of a Unix socket for the worker to listen on. Nothing connects to it, because connections come from the
   * node. It exists because Node.js enforces slow-client timeouts only on a listening server.
   */
  readonly ownPath: string;
  /** Whether reads are rate limited. If so, the node serves all of them, because only it can count them. */
  readonly limitsReads: boolean;
  /** Whether tracing is enabled. If so, the node serves sampled requests, because only it creates spans. */
  readonly tracesReads: boolean;
  /** The socket on which the node serves the requests that a worker forwards. */
  readonly nodeSocketPath: string;
  readonly bounds: ConnectionLimits;
  /** How long a connection may be idle. */
  readonly keepAliveMs: number;
  /** The TLS certificate and key, or null for plain HTTP. */
  readonly keyPair: KeyPair | null;
}

/**
 * Messages from the node to a worker, delivered in order. A confirmation is sent after all the changes it covers, so a
 * worker that has the confirmation also has the changes.
 */
export type NodeMessage =
  | { readonly type: 'settings'; readonly settings: WorkerSettings }
  /** Starts a full sync. All earlier state is discarded, and nothing is served until `filled`. */
  | { readonly type: 'begin' }
  /** Ends a full sync: the worker now has every row. */
  | { readonly type: 'filled' }
  /** The latest version of each changed row. Between `begin` and `filled`, this covers every row. */
  | {
      readonly type: 'changes';
      /** The log index of the state from which these rows were read. */
      readonly index: number;
      /** See `ReadSource.firstOwnIndex`. */
      readonly firstOwnIndex: number;
      readonly configs: readonly ConfigState[];
      readonly apiKeys: readonly ApiKeyState[];
    }
  /** A periodic update of the node's freshness. */
  | ({ readonly type: 'fresh' } & Freshness)
  /** The reply to `confirm`. `question` is the ID of the confirmation request. */
  | ({ readonly type: 'confirmed'; readonly question: number } & Freshness)
  | { readonly type: 'unconfirmed'; readonly question: number }
  | { readonly type: 'key-pair'; readonly keyPair: KeyPair }
  | { readonly type: 'stop' };

/** Messages from a worker to the node. */
export type WorkerMessage =
  /** Requests a read barrier. `question` is a request ID, which the node returns in its reply. */
  | { readonly type: 'confirm'; readonly question: number; readonly level: ReadLevel }
  /** The reads since the last report, and the API keys that they used. */
  | { readonly type: 'counts'; readonly counts: ReadCounts; readonly apiKeys: readonly KeyUses[] }
  | { readonly type: 'log'; readonly line: object; readonly message: string }
  /** The worker rejected input that is not a valid request. */
  | { readonly type: 'problem'; readonly code: string }
  | { readonly type: 'listening' }
  /** The worker has received this connection. */
  | { readonly type: 'taken'; readonly connection: number };

/** CLOCK_MONOTONIC, which is the same in every process on the machine and cannot be set. */
export const monotonicMs = (): number => Number(process.hrtime.bigint()) / 1e6;
