import { randomBytes } from 'node:crypto';
import type { ApiKey } from './api-key';
import type { AppliedIndex } from './applied-index';
import type { Clock } from './clock';
import type { NodeRequests } from './node-requests';
import { Refused } from './node-requests';
import type { Nodes } from './nodes';
import type { Settings } from './options';

/** A random delay batches changes that are close together, and keeps a project's clients from all reporting at once. */
const [soonMs, againMs] = [1_000, 10_000];
const patienceMs = 5_000;
const goodbyeMs = 3_000;

/** Reports this client's identity and applied index to the cluster. */
export class AppliedReports {
  readonly #client = randomBytes(8).toString('hex');
  readonly #abort = new AbortController();
  #isDue = false;
  #isUnderWay = false;
  #cancel: () => void = () => undefined;

  constructor(
    private readonly settings: Pick<Settings, 'app' | 'instance'>,
    private readonly requests: NodeRequests,
    private readonly nodes: Nodes,
    private readonly apiKey: ApiKey,
    private readonly surroundings: { readonly clock: Clock; readonly random: () => number },
    private readonly applied: AppliedIndex,
  ) {}

  /** The headers to send with the watch request. */
  get headers(): Readonly<Record<string, string>> {
    const { app, instance } = this.settings;
    return {
      'X-Config-App': encodeURIComponent(app),
      'X-Config-Instance': encodeURIComponent(instance),
      'X-Config-Client': this.#client,
      // Without this header, a node assumes that everything the client has received is applied.
      ...(this.applied.isSaid && { 'X-Config-Applied': String(this.applied.value) }),
    };
  }

  /** Schedules a report after a change was applied. */
  scheduleReport(): void {
    this.#isDue = true;
    if (!this.#isUnderWay) this.#schedule(soonMs * this.surroundings.random());
  }

  /**
   * Reports that this instance is shutting down. Gives up after three seconds, in which case the nodes list it as lost
   * for a while.
   */
  async sayGoodbye(): Promise<void> {
    this.#abort.abort();
    this.#cancel();
    const { signal } = new AbortController();
    await this.#post({ leaving: true }, { patienceMs: goodbyeMs, signal, holds: true }).catch(() => undefined);
  }

  #schedule(ms: number): void {
    this.#isUnderWay = true;
    this.#cancel = this.surroundings.clock.after(ms, () => void this.#send());
  }

  async #send(): Promise<void> {
    const { signal } = this.#abort;
    if (signal.aborted) return;
    this.#isDue = false;
    const wasSent = await this.#post({}, { patienceMs, signal }).then(
      () => true,
      // Older nodes do not have this route.
      (error: unknown) => error instanceof Refused && error.status === 404,
    );
    this.#isUnderWay = false;
    if (!wasSent) this.#schedule(againMs);
    else if (this.#isDue) this.#schedule(soonMs * this.surroundings.random());
  }

  async #post(more: object, how: { patienceMs: number; signal: AbortSignal; holds?: boolean }): Promise<void> {
    const { app, instance } = this.settings;
    const report = { app, instance, client: this.#client, index: this.applied.value, ...more };
    await this.requests.ask(this.nodes.current, await this.apiKey.current(), {
      ...{ method: 'POST', path: '/v1/watch/applied', body: JSON.stringify(report) },
      ...how,
    });
  }
}
