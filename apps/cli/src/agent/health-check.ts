// Decides from the probes of `--health` when the agent's service is unhealthy. That halts a rollout whose candidates
// (the values that it tries) the service runs with. A probe's `error` is a code such as `ECONNREFUSED`, or `HTTP 503`.
import { get as httpGet } from 'node:http';
import { get as httpsGet } from 'node:https';
import { formatSeconds, sleep } from './delays';
import type { HealthSettings } from './settings/agent-settings';

const intervalMs = 2_000;
const probeTimeoutMs = 2_000;
/** A service needs a moment to act on a signal or a changed file. An earlier probe would still see the old state. */
const settleMs = 500;
export const maxFailedProbes = 3;
/** Docker's port proxy accepts a connection to a closed port, and then resets it. */
export const isPortClosed = (error: string): boolean => error === 'ECONNREFUSED' || error === 'ECONNRESET';

export interface HealthListener {
  /** Called after each probe. `error` is undefined if the service is healthy. */
  onProbe(error: string | undefined): void;
  /** Called after each failed probe once the service counts as unhealthy. */
  onUnhealthy(reason: string): void;
}

/** The state of the service, as far as the agent's own actions and the probes show it. Times are `performance.now()`. */
type ServiceState =
  /** It has yet to pass a probe after a start or restart. */
  | { readonly kind: 'starting'; readonly since: number }
  /** It has passed a probe since its last start or reload. */
  | { readonly kind: 'up' }
  /** It was up, and has not passed a probe since its port was closed. */
  | { readonly kind: 'interrupted' }
  /** It has refused connections for long enough to be unhealthy, but may be shutting down. */
  | { readonly kind: 'draining' }
  /** A restart is running, or a reload command that turned out to be one. */
  | { readonly kind: 'restarting' }
  /** A reload command is running, and the port has stayed open. */
  | { readonly kind: 'reloading' }
  /** The port has stayed open during a reload, but no probe has passed since. */
  | { readonly kind: 'reloaded'; readonly since: number; readonly errorResponses: number };

const hasStayedUp = ({ kind }: ServiceState): boolean => kind === 'up' || kind === 'reloading' || kind === 'reloaded';

const showsEffectOf = (changedAt: number, probeStartedAt: number): boolean => probeStartedAt >= changedAt + settleMs;

function afterGoodProbe(state: ServiceState, startedAt: number): ServiceState {
  switch (state.kind) {
    case 'starting':
    case 'reloaded':
      return showsEffectOf(state.since, startedAt) ? { kind: 'up' } : state;
    case 'up':
    case 'interrupted':
    case 'draining':
      return { kind: 'up' };
    case 'restarting':
    case 'reloading':
      return state;
  }
}

/** A timeout does not suggest a restart, because a server such as gunicorn keeps its port open while new workers start. */
function afterFailedProbe(state: ServiceState, startedAt: number, error: string): ServiceState {
  switch (state.kind) {
    case 'up':
      return isPortClosed(error) ? { kind: 'interrupted' } : state;
    case 'draining':
      return { kind: 'interrupted' };
    case 'reloading':
      return isPortClosed(error) ? { kind: 'restarting' } : state;
    case 'reloaded': {
      if (isPortClosed(error)) return { kind: 'starting', since: state.since };
      const isErrorResponse = error.startsWith('HTTP ') && startedAt >= state.since;
      return isErrorResponse ? { ...state, errorResponses: state.errorResponses + 1 } : state;
    }
    case 'starting':
    case 'interrupted':
    case 'restarting':
      return state;
  }
}

/**
 * Probes the URL of `--health`. The service is unhealthy if three probes in a row fail after a good one, or if none is
 * good within the timeout of a start or restart. A closed port gets the drain timeout, because a pod stops listening
 * before its sidecar gets SIGTERM.
 */
export class HealthCheck {
  #state: ServiceState = { kind: 'starting', since: performance.now() };
  #goodProbeStartedAt: number | undefined;
  #consecutiveFailures = 0;
  /** When a service that was up began to fail. Restarts do not reset it, or frequent reloads would hide the failure. */
  #failingSince: number | undefined;

  constructor(
    private readonly settings: HealthSettings,
    private readonly listener: HealthListener,
  ) {}

  get path(): string {
    return new URL(this.settings.url).pathname;
  }

  /** Whether the service has yet to pass a probe after a start or restart. */
  get isStarting(): boolean {
    return this.#state.kind === 'starting' || this.#state.kind === 'restarting';
  }

  get wasEverGood(): boolean {
    return this.#goodProbeStartedAt !== undefined;
  }

  /** Whether a probe has succeeded that shows the effect of a change made at this `performance.now()` time. */
  wasGoodAfter(time: number): boolean {
    return this.#goodProbeStartedAt !== undefined && showsEffectOf(time, this.#goodProbeStartedAt);
  }

  /** Gives the service the whole timeout to become healthy. */
  expectStart(): void {
    this.#state = { kind: 'starting', since: performance.now() };
  }

  /** A failing service gets the whole timeout too, because the change may be the fix. */
  expectChange(): void {
    this.#failingSince = undefined;
    const isActionRunning = this.#state.kind === 'restarting' || this.#state.kind === 'reloading';
    if (this.#consecutiveFailures > 0 && !isActionRunning) this.expectStart();
  }

  /** Runs an action that restarts the service. Failed probes do not count meanwhile. */
  duringRestart<T>(action: () => Promise<T>): Promise<T> {
    return this.#runAction('restarting', action);
  }

  /** Runs a reload command. It counts as a restart if a probe then finds the port closed. */
  duringReload<T>(action: () => Promise<T>): Promise<T> {
    return this.#runAction(hasStayedUp(this.#state) ? 'reloading' : 'restarting', action);
  }

  async run(signal: AbortSignal): Promise<void> {
    this.expectStart();
    await sleep(2 * settleMs, signal);
    while (!signal.aborted) {
      const startedAt = performance.now();
      const error = await probe(this.settings.url);
      if (!signal.aborted) this.record(startedAt, error);
      await sleep(intervalMs, signal);
    }
  }

  /** Records the result of a probe that began at this `performance.now()` time. */
  record(startedAt: number, error: string | undefined): void {
    if (error === undefined) this.#recordGoodProbe(startedAt);
    else this.#recordFailedProbe(startedAt, error);
  }

  async #runAction<T>(kind: 'restarting' | 'reloading', action: () => Promise<T>): Promise<T> {
    this.#state = { kind };
    try {
      return await action();
    } finally {
      if (hasStayedUp(this.#state)) this.#state = { kind: 'reloaded', since: performance.now(), errorResponses: 0 };
      else this.expectStart();
    }
  }

  #recordGoodProbe(startedAt: number): void {
    // This must precede `onProbe`, after which the agent would report the current values as healthy.
    if (this.#state.kind === 'draining')
      this.listener.onUnhealthy('The service closed its port and opened it again, so it has probably crashed.');
    this.#state = afterGoodProbe(this.#state, startedAt);
    this.#goodProbeStartedAt = startedAt;
    this.#consecutiveFailures = 0;
    this.#failingSince = undefined;
    this.listener.onProbe(undefined);
  }

  #recordFailedProbe(startedAt: number, error: string): void {
    this.#state = afterFailedProbe(this.#state, startedAt, error);
    this.#consecutiveFailures += 1;
    this.listener.onProbe(error);
    if (this.#state.kind === 'up' || this.#state.kind === 'interrupted') this.#judgeRunningService(startedAt, error);
    else this.#judgeLoadingService(startedAt, error);
  }

  /** Judges a failed probe of a service that has been up with its current values. */
  #judgeRunningService(startedAt: number, error: string): void {
    const { drainTimeoutMs } = this.settings;
    this.#failingSince ??= startedAt;
    if (this.#consecutiveFailures < maxFailedProbes) return;

    if (error !== 'ECONNREFUSED')
      this.listener.onUnhealthy(`The health check failed ${maxFailedProbes} times in a row: ${error}.`);
    else if (startedAt - this.#failingSince >= drainTimeoutMs)
      this.listener.onUnhealthy(`The service has refused connections for ${formatSeconds(drainTimeoutMs)}.`);
    else this.#state = { kind: 'draining' };
  }

  /** Judges a failed probe during or after a start or reload, before the first good probe. */
  #judgeLoadingService(startedAt: number, error: string): void {
    const state = this.#state;
    if (state.kind === 'reloaded' && state.errorResponses >= maxFailedProbes)
      return this.listener.onUnhealthy(`The health check failed ${maxFailedProbes} times after the reload: ${error}.`);

    const { timeoutMs } = this.settings;
    const loadedAt = 'since' in state ? state.since : undefined;
    const hasTimedOut = (since: number | undefined): boolean => since !== undefined && startedAt - since >= timeoutMs;
    if (hasTimedOut(loadedAt) || hasTimedOut(this.#failingSince))
      this.listener.onUnhealthy(`The service was not healthy within ${formatSeconds(timeoutMs)}: ${error}.`);
  }
}

/** An SDK in the service would otherwise count the probes as requests that have tried a change. */
const probeHeaders = { 'User-Agent': 'HealthCheck/1 (cg agent)' };

/** Resolves with the reason for a failure. As in a Kubernetes probe, 200 to 399 is good. */
function probe(url: string): Promise<string | undefined> {
  const get = new URL(url).protocol === 'https:' ? httpsGet : httpGet;
  const signal = AbortSignal.timeout(probeTimeoutMs);
  return new Promise((resolve) => {
    get(url, { agent: false, headers: probeHeaders, signal }, (response) => {
      const { statusCode = 0 } = response.on('error', () => undefined).resume();
      resolve(statusCode >= 200 && statusCode < 400 ? undefined : `HTTP ${statusCode}`);
    }).on('error', ({ code }: NodeJS.ErrnoException) =>
      resolve(signal.aborted ? `no response within ${formatSeconds(probeTimeoutMs)}` : (code ?? 'no response')),
    );
  });
}
