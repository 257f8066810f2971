import { createHash, randomBytes } from 'node:crypto';
import { EventStream } from '../delivery/event-stream';

export interface OfferedRollout {
  readonly id: string;
  readonly attempt: number;
  readonly halted?: true;
  readonly everyone: boolean;
  readonly cuts: readonly { readonly app: string; readonly cut: number; readonly reportCut: number | null }[];
  readonly reportMs: number;
  readonly candidates: readonly { readonly key: string; readonly content: unknown }[];
}

export interface HolderOptions {
  readonly app?: string;
  readonly instance: string;
  readonly group?: string;
  readonly keys?: string;
  readonly userAgent?: string;
  /** False for a client of an earlier release. */
  readonly supportsRollouts?: boolean;
  /** The status to report while it holds candidates. */
  readonly status?: 'healthy' | 'starting' | 'silent';
  /** Each report adds ten responses, of which this many fail: as a holder, as a control, and after a halt. */
  readonly failures?: Readonly<Record<'with' | 'without' | 'after', number>>;
}

const reportIntervalMs = 200;

/** An instance that speaks the rollout protocol without the client library, so that a test can script its behavior. */
export class RolloutHolder {
  status: NonNullable<HolderOptions['status']>;
  isUsed = true;
  /** The configs that it reports as pending, as a holder and after a halt. */
  unreadKeys: readonly string[] | undefined;
  /** Whether it counts its responses, but gets no requests. */
  isIdle = false;
  readonly #startedAt = performance.now();
  #healthy: { readonly attempt: number; readonly since: number } | undefined;
  #openRequests = 0;
  readonly #reportCounts = new Map<string, number>();
  readonly #timer = setInterval(() => this.#reportIfPicked(), reportIntervalMs).unref();

  private constructor(
    private readonly url: string,
    private readonly apiKey: string,
    readonly identity: { readonly app: string; readonly instance: string; readonly client: string },
    readonly stream: EventStream,
    status: HolderOptions['status'],
    public failures: HolderOptions['failures'],
  ) {
    this.status = status ?? 'healthy';
  }

  static async connect(url: string, apiKey: string, options: HolderOptions): Promise<RolloutHolder> {
    const { app = 'shop', instance, group, keys, userAgent, supportsRollouts = true, status } = options;
    const client = randomBytes(8).toString('hex');
    const headers = {
      'X-API-Key': apiKey,
      'X-Config-App': encodeURIComponent(app),
      'X-Config-Instance': encodeURIComponent(instance),
      'X-Config-Client': client,
      ...(group && { 'X-Config-Group': encodeURIComponent(group) }),
      ...(userAgent && { 'User-Agent': userAgent }),
      ...(supportsRollouts && { 'X-Config-Rollouts': '1' }),
    };
    const stream = await EventStream.open(`${url}/v1/watch${keys ? `?keys=${keys}` : ''}`, { headers });
    await stream.until('the first heartbeat', () => stream.comments.length > 1);
    return new RolloutHolder(url, apiKey, { app, instance, client }, stream, status, options.failures);
  }

  /** The active rollouts of the latest `candidates` event. */
  get offered(): readonly OfferedRollout[] {
    return this.#entries.filter(({ halted }) => !halted);
  }

  /** Whether it is asked to report its recovery. */
  get isWatched(): boolean {
    return this.#entries.some(({ halted }) => halted);
  }

  get #entries(): readonly OfferedRollout[] {
    const latest = this.stream.events.findLast(({ event }) => event === 'candidates');
    return (latest?.data as { rollouts: OfferedRollout[] } | undefined)?.rollouts ?? [];
  }

  /** The first rollout whose candidates this instance uses. */
  get held(): OfferedRollout | undefined {
    return this.offered.find((rollout) => rollout.candidates.length > 0 && this.#isPicked(rollout));
  }

  #isPicked({ id, everyone, cuts }: OfferedRollout): boolean {
    const { app, instance } = this.identity;
    const digest = createHash('sha256').update(JSON.stringify([id, app, instance]));
    const rank = Number.parseInt(digest.digest('hex').slice(0, 12), 16);
    return everyone || cuts.some((entry) => entry.app === app && rank <= entry.cut);
  }

  /** Rejects the candidates, by default those that it holds. Resolves with the HTTP status. */
  reject(reason: string, rollout = this.held): Promise<number> {
    this.status = 'silent';
    return this.report({ rollout: rollout?.id, attempt: rollout?.attempt, status: 'rejected', reason });
  }

  report(fields: object): Promise<number> {
    return this.#post('health', fields);
  }

  /** Shuts down cleanly. */
  async leave(): Promise<void> {
    clearInterval(this.#timer);
    await this.#post('applied', { index: 0, leaving: true });
    this.stream.close();
  }

  /** Disconnects without a goodbye. */
  async crash(): Promise<void> {
    clearInterval(this.#timer);
    this.stream.close();
    await this.stream.closed;
  }

  #reportIfPicked(): void {
    // On a busy machine, reports would pile up until the holder looks silent.
    if (this.#openRequests > 0) return;
    const { held, status, unreadKeys } = this;
    for (const { id: rollout, attempt, candidates, halted } of this.#entries) {
      if (candidates.length > 0 || (halted && !this.failures)) continue;
      const counters = this.#nextCounters(attempt, halted ? 'after' : 'without');
      this.report({ rollout, attempt, status: 'starting', counters, ...(halted && { unreadKeys }) }).catch(
        () => undefined,
      );
    }
    if (!held || status !== 'healthy') this.#healthy = undefined;
    if (!held || status === 'silent') return;
    const [{ id: rollout, attempt }, now] = [held, performance.now()];
    if (status === 'healthy' && this.#healthy?.attempt !== attempt) this.#healthy = { attempt, since: now };
    const times = {
      uptimeMs: Math.floor(now - this.#startedAt),
      healthyMs: Math.floor(now - (this.#healthy?.since ?? now)),
    };
    const counters = this.#nextCounters(attempt, 'with');
    // The node may be stopping at the end of a test.
    this.report({ rollout, attempt, status, used: this.isUsed, unreadKeys, counters, ...times }).catch(() => undefined);
  }

  #nextCounters(attempt: number, side: 'with' | 'without' | 'after'): object | undefined {
    const idle = { seconds: 2, responses: { all: 0, bad: 0 } };
    if (this.isIdle) return { before: idle, since: idle };
    if (!this.failures) return undefined;
    const count = (this.#reportCounts.get(side + attempt) ?? 0) + 1;
    this.#reportCounts.set(side + attempt, count);
    const seconds = Math.ceil((count * reportIntervalMs) / 1_000);
    return {
      before: { seconds: 2, responses: { all: 100, bad: 0 } },
      since: { seconds, responses: { all: 10 * count, bad: this.failures[side] * count } },
    };
  }

  async #post(route: string, fields: object): Promise<number> {
    this.#openRequests += 1;
    const response = await fetch(`${this.url}/v1/watch/${route}`, {
      method: 'POST',
      headers: { 'X-API-Key': this.apiKey, 'Content-Type': 'application/json' },
      body: JSON.stringify({ ...this.identity, ...fields }),
    }).finally(() => (this.#openRequests -= 1));
    await response.arrayBuffer();
    return response.status;
  }
}
