import { type Count, probeFailureMs } from './signal-source';
import { Tally } from './tally';

/**
 * Turns the health probes that the service answers, such as those of Kubernetes, into good and bad seconds. A failed
 * probe makes the next `probeFailureMs` bad, and all other time is good. It counts seconds instead of probes, so that a
 * passing liveness probe does not dilute a failing readiness probe.
 *
 * `IncomingRequests` calls it, with times in monotonic milliseconds.
 */
export class ProbeSeconds {
  readonly #seconds = new Tally();
  #countedUntil: number | undefined;
  #failedUntil = -Infinity;

  record(now: number, hasFailed: boolean): void {
    this.#countUntil(now);
    if (hasFailed) this.#failedUntil = now + probeFailureMs;
  }

  /** Returns all seconds since the first probe, and the bad ones among them. Undefined until that probe. */
  read(now: number): Count | undefined {
    if (this.#countedUntil === undefined) return undefined;
    this.#countUntil(now);
    return this.#seconds.read();
  }

  #countUntil(now: number): void {
    const from = this.#countedUntil ?? now;
    // The time from `from` to `now` is bad up to `#failedUntil`, and good after that. `true` adds bad seconds.
    const failedMs = Math.max(0, Math.min(now, this.#failedUntil) - from);
    this.#seconds.add(true, failedMs / 1_000);
    this.#seconds.add(false, (now - from - failedMs) / 1_000);
    this.#countedUntil = now;
  }
}
