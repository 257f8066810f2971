// Decides from the probes when the agent's service is unhealthy. That halts a rollout whose candidates (the values that
// it tries) the service runs with. A probe fails if the service is not live, and is good if it is also ready. See
// service-probe.ts.
import { formatSeconds, sleep } from './delays';
import { isPortClosed, type Probe, probeService } from './service-probe';
import type { HealthSettings } from './settings/agent-settings';

const intervalMs = 2_000;
/** A service needs a moment to act on a signal or a changed file. An earlier probe would still see the old state. */
const settleMs = 500;
export const maxFailedProbes = 3;

export interface HealthListener {
  onProbe(probe: Probe): void;
  /** Called after each probe that is not good, once the service counts as unhealthy. */
  onUnhealthy(reason: string): void;
  /** Probes are ignored while the agent holds the service down, because only another program could pass them. */
  isHeldDown?(): boolean;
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

export const showsEffectOf = (changedAt: number, probeStartedAt: number): boolean =>
  probeStartedAt >= changedAt + settleMs;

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
 * Probes the service regularly. It is unhealthy if three probes in a row fail after a good one, or if none is good within
 * the timeout of a start or restart. A closed port gets the drain timeout, because a pod stops listening before its
 * sidecar gets SIGTERM. A service that has been ready may be unready for any time, as it is during a shutdown.
 */
export class HealthCheck {
  #state: ServiceState = { kind: 'starting', since: performance.now() };
  #goodProbeStartedAt: number | undefined;
  #liveProbeStartedAt: number | undefined;
  #consecutiveFailures = 0;
  /** When a service that was up began to fail. Restarts do not reset it, or frequent reloads would hide the failure. */
  #failingSince: number | undefined;

  constructor(
    private readonly settings: HealthSettings,
    private readonly listener: HealthListener,
  ) {}

  get paths(): readonly string[] {
    const { url, readyUrl } = this.settings;
    return [url, readyUrl].flatMap((text) => (text === undefined ? [] : new URL(text).pathname));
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

  /** Whether the service has been live since this time, and now fails its probes although no action is running. */
  hasDiedSince(time: number): boolean {
    const wasLive = this.#liveProbeStartedAt !== undefined && showsEffectOf(time, this.#liveProbeStartedAt);
    return wasLive && this.#consecutiveFailures >= maxFailedProbes && !this.#isActionRunning;
  }

  /** Returns why the probe is not good, in a form that every viewer of the project may read. */
  describeFailure({ error, readyError }: Probe): string | undefined {
    if (error !== undefined && this.settings.url !== undefined) return `--health fails with ${error}`;
    return readyError && `--ready fails with ${readyError}`;
  }

  /** Gives the service the whole timeout to become healthy. */
  expectStart(): void {
    this.#state = { kind: 'starting', since: performance.now() };
  }

  /** A failing service gets the whole timeout too, because the change may be the fix. */
  expectChange(): void {
    this.#failingSince = undefined;
    const isFailing = this.#consecutiveFailures > 0 || this.#isAwaitingReadiness;
    if (isFailing && !this.#isActionRunning) this.expectStart();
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
      const probe = await probeService(this.settings);
      if (!signal.aborted) this.record(probe);
      await sleep(intervalMs, signal);
    }
  }

  record(probe: Probe): void {
    if (this.listener.isHeldDown?.()) return;
    if (probe.error !== undefined) this.#recordFailedProbe(probe, probe.error);
    else if (probe.readyError !== undefined) this.#recordUnreadyProbe(probe, probe.readyError);
    else this.#recordGoodProbe(probe);
  }

  get #isActionRunning(): boolean {
    return this.#state.kind === 'restarting' || this.#state.kind === 'reloading';
  }

  /** Whether the service has been live, but not ready, since its last start or reload. */
  get #isAwaitingReadiness(): boolean {
    const liveAt = this.#liveProbeStartedAt;
    return 'since' in this.#state && liveAt !== undefined && showsEffectOf(this.#state.since, liveAt);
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

  #recordGoodProbe(probe: Probe): void {
    this.#recordLiveness(probe);
    this.#state = afterGoodProbe(this.#state, probe.startedAt);
    this.#goodProbeStartedAt = probe.startedAt;
    this.listener.onProbe(probe);
  }

  #recordUnreadyProbe(probe: Probe, readyError: string): void {
    this.#recordLiveness(probe);
    if (this.#state.kind === 'interrupted' || this.#state.kind === 'draining') this.#state = { kind: 'up' };
    this.listener.onProbe(probe);
    const { timeoutMs } = this.settings;
    if ('since' in this.#state && probe.startedAt - this.#state.since >= timeoutMs)
      this.listener.onUnhealthy(`The service was not ready within ${formatSeconds(timeoutMs)}: ${readyError}.`);
  }

  #recordLiveness({ startedAt }: Probe): void {
    // This must precede `onProbe`, after which the agent would report the current values as healthy.
    if (this.#state.kind === 'draining')
      this.listener.onUnhealthy('The service closed its port and opened it again, so it has probably crashed.');
    this.#liveProbeStartedAt = startedAt;
    this.#consecutiveFailures = 0;
    this.#failingSince = undefined;
  }

  #recordFailedProbe(probe: Probe, error: string): void {
    const { startedAt } = probe;
    this.#state = afterFailedProbe(this.#state, startedAt, error);
    this.#consecutiveFailures += 1;
    this.listener.onProbe(probe);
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
