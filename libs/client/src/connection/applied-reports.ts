import { randomBytes } from 'node:crypto';
import type { ApiKey } from '../options/api-key';
import type { AppliedIndex } from '../values/applied-index';
import type { Clock } from '../common/clock';
import type { Failures } from '../values/failures';
import type { NodeRequest, NodeRequests, RequestContent } from '../http/node-requests';
import type { Nodes } from '../http/nodes';
import type { PendingRestarts } from '../restarts/pending-restarts';
import type { ServiceFields } from '../restarts/service-report';
import type { Settings } from '../options/options';
import type { PlainRequest } from '../http/outgoing-request';
import type { SignalSource } from '../signals/signal-source';
import { toReportText } from '../common/report-text';

/** A random delay batches changes that are close together, and keeps a project's clients from all reporting at once. */
const maxReportDelayMs = 1_000;
const retryDelayMs = 10_000;
const requestTimeoutMs = 5_000;
const leaveTimeoutMs = 1_500;
const maxLeaveAttempts = 3;
const maxProblemLength = 200;

/**
 * Sends the applied report: up to which log index the service has applied the published values, which of them have
 * failed, and which wait for a restart. A last report, with `leaving`, tells an orderly shutdown from a crash.
 */
export class AppliedReports {
  readonly clientId: string = randomBytes(8).toString('hex');
  readonly #abort = new AbortController();
  #hasUnreportedChange = false;
  /** Whether the next report must not wait for the random delay. */
  #isUrgent = false;
  /** True from the scheduling of a report until its request has ended. `#scheduleNext` then handles later changes. */
  #isScheduled = false;
  #isSending = false;
  #cancelTimer: () => void = () => undefined;

  constructor(
    private readonly settings: Pick<Settings, 'app' | 'instance' | 'group' | 'rollouts'>,
    private readonly requests: NodeRequests,
    private readonly nodes: Nodes,
    private readonly apiKey: ApiKey,
    private readonly runtime: {
      readonly clock: Clock;
      readonly random: () => number;
      readonly signalSource?: SignalSource | undefined;
      readonly service?: { readonly takesTurns?: boolean; readonly isUnready?: () => boolean } | undefined;
    },
    private readonly applied: AppliedIndex,
    private readonly failures: Failures,
    private readonly restarts: PendingRestarts,
    private readonly serviceFields: ServiceFields,
  ) {
    if (settings.rollouts) failures.onChange(() => this.scheduleReport());
    runtime.signalSource?.page?.onChange(() => this.scheduleReport());
  }

  /** The headers to send with the watch request. */
  get headers(): Readonly<Record<string, string>> {
    const { app, instance, group } = this.settings;
    return {
      'X-Config-App': encodeURIComponent(app),
      'X-Config-Instance': encodeURIComponent(instance),
      'X-Config-Client': this.clientId,
      ...(group !== null && { 'X-Config-Group': encodeURIComponent(group) }),
      // Without this header, a node assumes that everything the client has received is applied.
      ...(this.applied.isManual && { 'X-Config-Applied': String(this.applied.value) }),
      ...this.#metricsHeaders,
    };
  }

  get #metricsHeaders(): Readonly<Record<string, string>> {
    return this.runtime.signalSource?.page?.isUnusable ? { 'X-Config-Metrics': 'unusable' } : {};
  }

  /** Whether the service that `cg agent` runs cannot take traffic. Reported only if the agent takes turns. */
  get #isUnready(): boolean {
    const { service } = this.runtime;
    return service?.takesTurns === true && service.isUnready?.() === true;
  }

  /**
   * Reports the failures, the configs that wait for a restart and the agent's service again, because only the node with
   * the stream keeps them.
   */
  onNewStream(): void {
    // Until this report, the node counts the instance as ready, and may give another one a turn to restart.
    if (this.#isUnready) return this.sendReport();
    const hasService = this.serviceFields().service !== undefined;
    if (this.failures.latest.length > 0 || this.restarts.hasUnreadKeys || hasService) this.scheduleReport();
  }

  /** Schedules a report after a change was applied. */
  scheduleReport(): void {
    this.#hasUnreportedChange = true;
    if (!this.#isScheduled) this.#schedule(maxReportDelayMs * this.runtime.random());
  }

  /** Sends a report immediately, or after the one that is in flight, so that they arrive in order. */
  sendReport(): void {
    this.#isUrgent = true;
    if (!this.#isSending) this.#schedule(0);
  }

  /**
   * Reports that this instance is shutting down. Gives up within two seconds, in which case the nodes list it as lost
   * for a while.
   */
  async reportLeaving(): Promise<void> {
    this.stop();
    // `stop` has aborted the usual signal, so this report needs one that never aborts.
    const { signal } = new AbortController();
    // A rollout counts a lost instance against the candidate, so try other nodes too.
    const nodes = this.nodes.fromCurrent().slice(0, maxLeaveAttempts);
    const options = { timeoutMs: leaveTimeoutMs / nodes.length, signal, keepsProcessAlive: true };
    for (const node of nodes)
      try {
        return await this.#post(node, { leaving: true }, options);
      } catch {
        // Try the next node.
      }
  }

  /** Returns the same report for a process that is exiting. One node must accept it. */
  prepareLeaving(): readonly PlainRequest[] {
    const request = this.#toRequest({ leaving: true });
    const nodes = this.nodes.fromCurrent().slice(0, maxLeaveAttempts);
    return nodes.map((node) => this.requests.prepare(node, this.apiKey.loaded, request));
  }

  stop(): void {
    this.#abort.abort();
    this.#cancelTimer();
  }

  #schedule(ms: number): void {
    this.#isScheduled = true;
    this.#cancelTimer();
    this.#cancelTimer = this.runtime.clock.after(ms, () => void this.#send());
  }

  async #send(): Promise<void> {
    const { signal } = this.#abort;
    if (signal.aborted) return;
    this.#hasUnreportedChange = false;
    this.#isUrgent = false;
    this.#isSending = true;
    const wasSent = await this.#postApplied(signal).then(
      () => true,
      () => false,
    );
    this.#isSending = false;
    this.#isScheduled = false;
    this.#scheduleNext(wasSent);
  }

  #scheduleNext(wasSent: boolean): void {
    if (this.#isUrgent) this.#schedule(0);
    else if (!wasSent) this.#schedule(retryDelayMs);
    else if (this.#hasUnreportedChange) this.#schedule(maxReportDelayMs * this.runtime.random());
    // A problem is repeated, because only the node with the stream keeps it, and the stream may move to another.
    else if (this.applied.problem !== undefined)
      this.#cancelTimer = this.runtime.clock.after(retryDelayMs, () => this.scheduleReport());
  }

  async #postApplied(signal: AbortSignal): Promise<void> {
    const { problem } = this.applied;
    const fields = problem === undefined ? {} : { problem: toReportText(problem, maxProblemLength) };
    await this.#post(this.nodes.current, fields, { timeoutMs: requestTimeoutMs, signal });
  }

  async #post(node: URL, extraFields: object, options: Omit<NodeRequest, 'path'>): Promise<void> {
    await this.requests.request(node, await this.apiKey.current(), { ...this.#toRequest(extraFields), ...options });
  }

  #toRequest(extraFields: object): RequestContent {
    const { app, instance } = this.settings;
    const failures = this.settings.rollouts ? this.failures.latest : [];
    const report = {
      app,
      instance,
      client: this.clientId,
      index: this.applied.value,
      ...(failures.length > 0 && { failures }),
      ...(this.#isUnready && { unready: true }),
      ...this.restarts.forAppliedReport(),
      ...this.serviceFields(),
      ...extraFields,
    };
    return { method: 'POST', path: '/v1/watch/applied', headers: this.#metricsHeaders, body: JSON.stringify(report) };
  }
}
