// Defines the signals that a client measures. It reports them to the cluster, which judges changes by them.

/** `all` includes `bad`. */
export interface Count {
  readonly all: number;
  readonly bad: number;
}

export interface Latency {
  readonly all: number;
  readonly totalMs: number;
}

/** The running totals of a service's work. A signal that cannot be measured is absent. */
export interface SignalTotals {
  /** The requests that the service has handled. Server errors and unanswered requests are bad. */
  readonly responses?: Count;
  /** `all` is the responses that are not bad in `responses`, and `bad` the redirects and client errors among them. */
  readonly refusals?: Count;
  /** The number and total duration of the responses that neither failed nor were refused. */
  readonly latency?: Latency;
  /** Elapsed seconds. They are bad while the event loop is blocked. */
  readonly stalls?: Count;
  /** Elapsed seconds. They are bad shortly after a failed health probe. */
  readonly probes?: Count;
  /**
   * The HTTP requests that the service has sent. Network errors and timeouts are bad. So is an `isFailedCall` status.
   */
  readonly calls?: Count;
  /** The results that the service records itself, such as those of jobs, by name. */
  readonly outcomes?: Readonly<Record<string, Count>>;
}

/** The Prometheus page from which an agent (`cg agent`) reads its service's signals. */
export interface MetricsPage {
  /** Whether the page has no request metric that the agent can use. */
  readonly isUnusable: boolean;
  /** Calls the listener whenever `isUnusable` changes. */
  onChange(listener: () => void): void;
}

/** Measures a service: this process, or the one behind an agent. */
export interface SignalSource {
  /**
   * Returns a snapshot of the running totals. Each starts at zero, may be fractional, and never decreases. A signal may
   * appear at any time, and may be absent for a while.
   */
  read(): SignalTotals;
  /** Only an agent has one. */
  readonly page?: MetricsPage;
}

/** The maximum number of names in `outcomes`. */
export const maxOutcomes = 10;
export const maxOutcomeNameLength = 64;
/** How long the service counts as not ready after a failed probe. */
export const probeFailureMs = 10_000;
/** A longer response counts as this long, so that a few downloads do not dominate the mean latency. */
export const maxLatencyMs = 10_000;

/** A refusal is a valid response that does not do what the caller asked for. */
export function classifyResponse(status: number): 'good' | 'refused' | 'bad' {
  if (status >= 500) return 'bad';
  // 304 Not Modified is a successful cache validation, not a redirect.
  return status >= 300 && status !== 304 ? 'refused' : 'good';
}

/** 401 and 403 indicate wrong credentials. Other 4xx responses are often expected. */
export function isFailedCall(status: number): boolean {
  return status >= 500 || status === 401 || status === 403;
}
