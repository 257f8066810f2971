import type { IncomingHttpHeaders } from 'node:http';

/** How an instance of a service identifies itself. */
export interface InstanceIdentity {
  readonly app: string;
  readonly instance: string;
  /** A random string generated when the client starts, to distinguish clients with the same names. */
  readonly client: string;
}

export const instanceKeyOf = ({ app, instance }: Omit<InstanceIdentity, 'client'>): string =>
  JSON.stringify([app, instance]);
/** Processes that share an app and an instance name, such as an agent and its service, are one instance. */
export const countDistinctInstances = (processes: readonly Omit<InstanceIdentity, 'client'>[]): number =>
  new Set(processes.map(instanceKeyOf)).size;
export const identityKeyOf = ({ app, instance, client }: InstanceIdentity): string =>
  JSON.stringify([app, instance, client]);

export const failureKinds = ['listener', 'parse', 'reload', 'crash'] as const;

/** An instance's failure to apply a published value. It has no text, because an error can quote a secret. */
export interface ValueFailure {
  readonly key: string;
  readonly kind: (typeof failureKinds)[number];
}

export const fallbackProblems = ['missing', 'unreadable', 'invalid', 'incomplete'] as const;

/** Why an instance's fallback file is not ready for an outage. It is a code, because the file holds secrets. */
export type FallbackProblem = (typeof fallbackProblems)[number];

/** An instance as seen by one node. Sent between nodes. */
export interface SeenInstance extends InstanceIdentity {
  /** The SDK's User-Agent. */
  readonly sdk: string;
  /** Absent at nodes that know only the default key. */
  readonly apiKeyName?: string | undefined;
  /** Tells the default key from a replaced one. Absent at nodes of release 0.9.0. */
  readonly apiKeyHash?: string | undefined;
  readonly connectedSince: string;
  /** The log index up to which the instance has applied all changes. 0 before its first report. */
  readonly appliedIndex: number;
  /**
   * - streaming: connected to this node.
   * - polling: has reported recently.
   * - refused: uses an API key that is no longer valid.
   * - lost: disconnected without shutting down cleanly.
   */
  readonly presence: 'streaming' | 'polling' | 'refused' | 'lost';
  /** Milliseconds since the last contact. 0 while streaming. */
  readonly silentMs: number;
  /** Why the instance has not applied later changes. */
  readonly problem?: string;
  readonly failures?: readonly ValueFailure[];
  readonly fallbackProblem?: FallbackProblem;
  /** The configs that the process read only at startup, and whose value has changed since. */
  readonly unreadKeys?: readonly string[];
  /** Set if it has served requests or run jobs. Known only for a process with `unreadKeys`. */
  readonly hasWork?: true;
  /** Set if it is less than a minute old and not a worker of a pool, such as a cron job. */
  readonly isShortLived?: true;
  /** Set if it restarts its service in turns. */
  readonly takesTurns?: true;
  /** Set if it takes turns, and has reported that its service is not ready. */
  readonly unready?: true;
  /** Set if it is lost, although SIGTERM would have started an orderly shutdown. */
  readonly handlesSigterm?: true;
  /** Set if the list was requested for configs that the instance does not watch. */
  readonly ignoresKey?: true;
}

export const maxNameLength = 64;
const maxSdkLength = 100;

export const sdkOf = ({ 'user-agent': sdk = '' }: IncomingHttpHeaders): string => sdk.slice(0, maxSdkLength);

export const takesTurnsOf = (headers: IncomingHttpHeaders): boolean => headers['x-config-turns'] === '1';

export const fallbackProblemOf = (headers: IncomingHttpHeaders): FallbackProblem | undefined =>
  fallbackProblems.find((problem) => problem === headers['x-config-fallback']);

/**
 * The agent uses the Node client, and every release sends its applied index with the stream. A Node service that
 * connects with `reportsApplied` looks the same.
 */
export const isAgentOf = (headers: IncomingHttpHeaders): boolean =>
  sdkOf(headers).includes(' node/') && headers['x-config-applied'] !== undefined;

export const isJavaSdk = (sdk: string): boolean => sdk.includes(' java/');

/** The agent and the JVM do. */
export const handlesSigtermOf = (headers: IncomingHttpHeaders): boolean =>
  isAgentOf(headers) || isJavaSdk(sdkOf(headers));

/** An agent sends this header with its stream and its applied reports while its `--metrics` page is of no use. */
export const hasUnusableMetrics = (headers: IncomingHttpHeaders): boolean => headers['x-config-metrics'] === 'unusable';

/**
 * Parses the identity from a stream's request headers. Returns undefined if it is missing, or if a report could not
 * repeat it, because a process that cannot say goodbye would look crashed.
 */
export function identityOf(headers: IncomingHttpHeaders): InstanceIdentity | undefined {
  const [app, instance, client] = ['app', 'instance', 'client'].map((name) =>
    parseName(headers[`x-config-${name}`] ?? ''),
  );
  return app && instance && client !== undefined ? { app, instance, client } : undefined;
}

/** Accepts the same names as the reports do. */
export function parseName(header: string | readonly string[] | undefined): string | undefined {
  if (typeof header !== 'string') return undefined;
  try {
    const name = decodeURIComponent(header);
    return Array.from(name).length <= maxNameLength && !name.includes('\0') ? name : undefined;
  } catch {
    return undefined;
  }
}
