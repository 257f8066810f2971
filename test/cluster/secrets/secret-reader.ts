import { setTimeout as wait } from 'node:timers/promises';
import { EventStream } from '../../support/delivery/event-stream';
import { eventually } from '../../support/common/eventually';
import { isAmbiguous, isRetryable, type NodeResponse, replyText, send } from '../clients/request';
import { hangTimeoutMs } from '../timeout';
import type { Observation, SeenConfig } from './secret-oracle';
import { Loop } from './loop';

/** The ways in which a service can read configs. */
export const readModes = ['one', 'local', 'some', 'all', 'wait', 'stream'] as const;
export type ReadMode = (typeof readModes)[number];

const retryMs = 25;

/** A service that reads a project's configs in one mode, cycling through the nodes. */
export class SecretReader {
  readonly observations: Observation[] = [];
  /** The longest wait for a response. */
  slowestMs = 0;
  readonly #running: Loop;
  readonly #label: string;
  #urlIndex = 0;
  #index = 0;
  #stream: EventStream | undefined;

  constructor(
    project: string,
    private readonly apiKey: string,
    private readonly keys: readonly string[],
    readonly mode: ReadMode,
    private readonly urls: () => readonly string[],
  ) {
    this.#label = `${mode} of ${project}`;
    this.#running = new Loop(this.#label, mode === 'stream' ? () => this.#watch() : () => this.#read());
  }

  get failures(): readonly string[] {
    return this.#running.failures;
  }

  start(): void {
    this.#running.start();
  }

  async stop(): Promise<void> {
    const stopped = this.#running.stop();
    this.#stream?.close();
    await stopped;
  }

  /** Waits for the next observation. */
  async next(): Promise<void> {
    const { length } = this.observations;
    const hasSeenMore = (): boolean => {
      if (this.observations.length > length) return true;
      if (this.failures.length > 0) throw new Error(this.failures.join('\n'));
      return false;
    };
    await eventually(`${this.#label} sees something`, hasSeenMore, hangTimeoutMs);
  }

  get #pathSuffix(): string {
    const [key = ''] = this.keys;
    const suffixes: Readonly<Record<Exclude<ReadMode, 'stream'>, string>> = {
      one: `/${key}`,
      local: `/${key}?consistency=local&minIndex=${this.#index}`,
      some: `?keys=${this.keys.join()}`,
      all: '',
      wait: `/${key}?waitIndex=${this.#index}&wait=1s`,
    };
    return this.mode === 'stream' ? '' : suffixes[this.mode];
  }

  async #read(): Promise<void> {
    const { status, body, headers } = await this.#fetch(`/v1/read/${this.apiKey}${this.#pathSuffix}`);
    this.#index = Math.max(this.#index, Number(headers['x-config-index'] ?? 0));
    // The long poll timed out without a change.
    if (status === 304) return;
    const configs = (body['items'] ?? [body]) as readonly SeenConfig[];
    this.observations.push({ reader: this.#label, configs });
  }

  async #fetch(path: string): Promise<NodeResponse> {
    const startedAt = performance.now();
    for (;;) {
      const reply = await send(this.#nextUrl(), { method: 'GET', path, timeoutMs: 3_000 });
      const tookMs = performance.now() - startedAt;
      if (reply.type === 'response' && [200, 304].includes(reply.status)) {
        this.slowestMs = Math.max(this.slowestMs, tookMs);
        return reply;
      }
      if ((!isRetryable(reply) && !isAmbiguous(reply)) || tookMs > hangTimeoutMs) throw new Error(replyText(reply));
      await wait(retryMs);
    }
  }

  /** Watches one node until its stream ends. */
  async #watch(): Promise<void> {
    const options = { headers: { 'X-API-Key': this.apiKey }, lastEventId: String(this.#index) };
    const stream = await EventStream.open(`${this.#nextUrl()}/v1/watch`, options).catch(() => undefined);
    if (!stream) return;
    this.#stream = stream;
    if (this.#running.isStopped) stream.close();
    await stream.closed;
    for (const { event, data } of stream.events) {
      const configs = event === 'resync' ? (data as { readonly items: readonly SeenConfig[] }).items : [data].flat();
      this.observations.push({ reader: this.#label, configs: configs as readonly SeenConfig[] });
    }
    if (stream.status === 200) this.#index = Number(stream.lastEventId ?? this.#index);
    else if (stream.status !== 503) throw new Error(`unexpected status ${stream.status}`);
  }

  #nextUrl(): string {
    const urls = this.urls();
    return urls[this.#urlIndex++ % urls.length] ?? '';
  }
}
