export interface Count {
  readonly all: number;
  readonly bad: number;
}

export interface Latency {
  readonly all: number;
  readonly totalMs: number;
}

/** A service's work, as defined in docs/clients/reading.md. A signal that cannot be measured is absent. */
export interface SignalTotals {
  readonly responses?: Count;
  readonly refusals?: Count;
  readonly latency?: Latency;
  readonly stalls?: Count;
  readonly probes?: Count;
  readonly calls?: Count;
  readonly outcomes?: Readonly<Record<string, Count>>;
}

/** Measures a service: this process, or the one behind an agent. */
export interface SignalSource {
  /**
   * Returns a snapshot of the running totals. Each starts at zero, may be fractional, and never decreases. A signal may
   * appear at any time, and may be absent for a while.
   */
  read(): SignalTotals;
}

export const maxOutcomes = 10;
export const maxOutcomeNameLength = 64;
/** How long the service counts as not ready after a failed probe. */
export const probeFailureMs = 10_000;
/** A few downloads must not dominate the mean latency. */
export const maxLatencyMs = 10_000;

/** A refusal is a valid response that does not do what the caller asked for. */
export function classifyResponse(status: number): 'good' | 'refused' | 'bad' {
  if (status >= 500) return 'bad';
  return status >= 300 && status !== 304 ? 'refused' : 'good';
}

/** 401 and 403 indicate wrong credentials. Other 4xx responses are often expected. */
export function isFailedCall(status: number): boolean {
  return status >= 500 || status === 401 || status === 403;
}
