import { get as httpGet } from 'node:http';
import { get as httpsGet } from 'node:https';
import { formatSeconds, sleep } from './delays';
import type { HealthSettings } from './settings/agent-settings';

const intervalMs = 2_000;
const probeTimeoutMs = 2_000;
/** A service needs a moment to act on a signal or a changed file. An earlier probe would still see the old state. */
const settleMs = 500;
const maxFailures = 3;
/** Docker's port proxy accepts a connection to a closed port, and then resets it. */
const closedPortErrors = ['ECONNREFUSED', 'ECONNRESET'];

export interface HealthListener {
  /** Called after each probe. `error` is undefined if the service is healthy. */
  onProbe(error: string | undefined): void;
  /** Called after each failed probe once the service counts as unhealthy. */
  onUnhealthy(reason: string): void;
}

/**
 * Probes the URL of `--health`. The service is unhealthy if three probes in a row fail after a good one, or if none is
 * good within the timeout of a start or restart. A closed port gets the drain timeout, because a pod stops listening
 * before its sidecar gets SIGTERM.
 */
export class HealthCheck {
  #goodProbeStartedAt = -Infinity;
  /** When the service last started, or Infinity during a restart. */
  #startedAt = performance.now();
  #failures = 0;
  /** Whether the service would be unhealthy, if it could not be shutting down. */
  #mayBeDraining = false;
  /** When a service that was up began to fail. Restarts do not reset it, or frequent reloads would hide the failure. */
  #failingSince = Infinity;
  /** Whether the service was healthy, and nothing suggests that it has restarted since. */
  #hasStayedUp = false;
  #errorResponsesSinceReload = 0;

  constructor(
    private readonly settings: HealthSettings,
    private readonly listener: HealthListener,
  ) {}

  get path(): string {
    return new URL(this.settings.url).pathname;
  }

  /** Whether the service has yet to pass a probe after a start or restart. */
  get isStarting(): boolean {
    return !this.#hasStayedUp && !this.wasGoodAfter(this.#startedAt);
  }

  get wasEverGood(): boolean {
    return this.#goodProbeStartedAt > -Infinity;
  }

  /** Whether a probe has succeeded that shows the effect of a change made at this `performance.now()` time. */
  wasGoodAfter(time: number): boolean {
    return this.#goodProbeStartedAt >= time + settleMs;
  }

  /** Gives the service the whole timeout to become healthy. */
  expectStart(): void {
    this.#hasStayedUp = false;
    this.#startedAt = performance.now();
  }

  /** A failing service gets the whole timeout too, because the change may be the fix. */
  expectChange(): void {
    this.#failingSince = Infinity;
    if (this.#failures > 0 && this.#startedAt < Infinity) this.expectStart();
  }

  /** Runs an action that restarts the service. Failed probes do not count meanwhile. */
  duringRestart<T>(action: () => Promise<T>): Promise<T> {
    this.#hasStayedUp = false;
    return this.duringReload(action);
  }

  /** Runs a reload command. It counts as a restart if a probe then finds the port closed. */
  async duringReload<T>(action: () => Promise<T>): Promise<T> {
    this.#startedAt = Infinity;
    try {
      return await action();
    } finally {
      this.#startedAt = performance.now();
      this.#errorResponsesSinceReload = 0;
    }
  }

  async run(signal: AbortSignal): Promise<void> {
    this.expectStart();
    for (await sleep(2 * settleMs, signal); !signal.aborted; await sleep(intervalMs, signal)) {
      const startedAt = performance.now();
      const error = await probe(this.settings.url);
      if (!signal.aborted) this.record(startedAt, error);
    }
  }

  /** Records the result of a probe that began at this `performance.now()` time. */
  record(startedAt: number, error: string | undefined): void {
    // This precedes `onProbe`, which would vouch for the candidates.
    if (this.#mayBeDraining && error === undefined && this.wasGoodAfter(this.#startedAt))
      this.listener.onUnhealthy('The service closed its port and opened it again, so it has probably crashed.');
    this.#mayBeDraining = false;
    this.#failures = error === undefined ? 0 : this.#failures + 1;
    if (error === undefined) [this.#goodProbeStartedAt, this.#failingSince] = [startedAt, Infinity];
    this.#trackReload(startedAt, error);
    this.listener.onProbe(error);
    if (error === undefined) return;
    const { timeoutMs, drainTimeoutMs } = this.settings;
    if (this.wasGoodAfter(this.#startedAt)) {
      this.#failingSince = Math.min(this.#failingSince, startedAt);
      if (this.#failures < maxFailures) return;
      if (error !== 'ECONNREFUSED')
        this.listener.onUnhealthy(`The health check failed ${maxFailures} times in a row: ${error}.`);
      else if (startedAt - this.#failingSince >= drainTimeoutMs)
        this.listener.onUnhealthy(`The service has refused connections for ${formatSeconds(drainTimeoutMs)}.`);
      else this.#mayBeDraining = true;
    } else if (this.#hasStayedUp && this.#errorResponsesSinceReload >= maxFailures && startedAt >= this.#startedAt)
      this.listener.onUnhealthy(`The health check failed ${maxFailures} times after the reload: ${error}.`);
    else if (startedAt - Math.min(this.#startedAt, this.#failingSince) >= timeoutMs)
      this.listener.onUnhealthy(`The service was not healthy within ${formatSeconds(timeoutMs)}: ${error}.`);
  }

  /** A timeout proves nothing, because a server such as gunicorn keeps its port open while new workers start. */
  #trackReload(startedAt: number, error: string | undefined): void {
    if (error === undefined) this.#hasStayedUp ||= this.wasGoodAfter(this.#startedAt);
    else if (closedPortErrors.includes(error)) this.#hasStayedUp = false;
    else if (error.startsWith('HTTP ') && startedAt >= this.#startedAt) this.#errorResponsesSinceReload += 1;
  }
}

/** Resolves with the reason for a failure. As in a Kubernetes probe, 200 to 399 is good. */
function probe(url: string): Promise<string | undefined> {
  const get = new URL(url).protocol === 'https:' ? httpsGet : httpGet;
  const signal = AbortSignal.timeout(probeTimeoutMs);
  return new Promise((resolve) => {
    get(url, { agent: false, signal }, (response) => {
      const { statusCode = 0 } = response.on('error', () => undefined).resume();
      resolve(statusCode >= 200 && statusCode < 400 ? undefined : `HTTP ${statusCode}`);
    }).on('error', ({ code }: NodeJS.ErrnoException) =>
      resolve(signal.aborted ? `no response within ${formatSeconds(probeTimeoutMs)}` : (code ?? 'no response')),
    );
  });
}
