import { setMaxListeners } from 'node:events';
import {
  bulkhead,
  circuitBreaker,
  CircuitState,
  ConsecutiveBreaker,
  ExponentialBackoff,
  handleAll,
  handleWhen,
  type IPolicy,
  isBrokenCircuitError,
  isBulkheadRejectedError,
  retry,
  TaskCancelledError,
  timeout,
  TimeoutStrategy,
  wrap,
} from 'cockatiel';

export interface CircuitOptions {
  /** `to` is the target service and `use` is the purpose of the calls. Both are metric labels. */
  readonly to: string;
  readonly use: string;
  /** The timeout per attempt. */
  readonly timeoutMs: number;
  readonly attempts: number;
  /** The number of consecutive failed attempts that opens the circuit. */
  readonly failures: number;
  /** The initial and maximum time that the circuit stays open. It grows exponentially, with jitter. */
  readonly cooldownMs: readonly [initial: number, max: number];
  /** The maximum numbers of concurrent and queued calls. */
  readonly maxConcurrent: number;
  readonly maxQueued: number;
}

/** Metric label values. `refused` means that no attempt was made, because the circuit was open or the queue was full. */
export const callOutcomes = ['ok', 'failed', 'timed-out', 'refused'] as const;
export type CallOutcome = (typeof callOutcomes)[number];
export type CircuitStatus = 'closed' | 'half-open' | 'open';

/** Shared by all calls. The library's own signal would warn of a leak at the eleventh listener. */
const neverAborted = new AbortController().signal;
setMaxListeners(0, neverAborted);

/**
 * Guards calls to an external service with a timeout, retries with backoff, a circuit breaker and a concurrency limit.
 */
export class Circuit {
  readonly counts: Record<CallOutcome, number> = { ok: 0, failed: 0, 'timed-out': 0, refused: 0 };
  readonly #policy: IPolicy;
  readonly #listeners: (() => void)[] = [];
  readonly #breaker: ReturnType<typeof circuitBreaker>;

  constructor(readonly options: CircuitOptions) {
    const {
      timeoutMs,
      attempts: maxAttempts,
      failures: failureThreshold,
      cooldownMs,
      maxConcurrent,
      maxQueued,
    } = options;
    const [initialDelay, maxDelay] = cooldownMs;
    this.#breaker = circuitBreaker(handleAll, {
      halfOpenAfter: new ExponentialBackoff({ initialDelay, maxDelay }),
      breaker: new ConsecutiveBreaker(failureThreshold),
    });
    this.#breaker.onStateChange(() => this.#listeners.forEach((listener) => listener()));
    const retryPolicy = retry(
      handleWhen((error) => !isRejectedByCircuit(error)),
      { maxAttempts: maxAttempts - 1, backoff: new ExponentialBackoff({ initialDelay: 20, maxDelay }) },
    ).dangerouslyUnref();
    const timeoutPolicy = timeout(timeoutMs, TimeoutStrategy.Aggressive).dangerouslyUnref();
    this.#policy = wrap(bulkhead(maxConcurrent, maxQueued), retryPolicy, this.#breaker, timeoutPolicy);
  }

  get status(): CircuitStatus {
    switch (this.#breaker.state) {
      case CircuitState.Closed:
        return 'closed';
      case CircuitState.HalfOpen:
        return 'half-open';
      default:
        return 'open';
    }
  }

  /** A listener must not throw. */
  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** Rejects with the last attempt's error, or with the reason why no attempt was made. */
  async run<Result>(call: () => Promise<Result>): Promise<Result> {
    try {
      const result = await this.#policy.execute(call, neverAborted);
      this.counts.ok += 1;
      return result;
    } catch (error) {
      this.counts[outcomeOf(error)] += 1;
      throw error;
    }
  }
}

const isRejectedByCircuit = (error: unknown): boolean => isBrokenCircuitError(error) || isBulkheadRejectedError(error);

function outcomeOf(error: unknown): CallOutcome {
  if (isRejectedByCircuit(error)) return 'refused';
  // `isTaskCancelledError` in version 3.2.1 of the library checks the marker of the wrong error type.
  return error instanceof TaskCancelledError ? 'timed-out' : 'failed';
}
