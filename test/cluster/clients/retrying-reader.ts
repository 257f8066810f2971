import { setTimeout as wait } from 'node:timers/promises';
import { eventually } from '../../support/common/eventually';
import { hangTimeoutMs } from '../timeout';
import type { TestedProject } from './config-client';
import { waitForNextTurn } from './pace';
import { isAmbiguous, isRetryable, type NodeResponse, replyText, send } from './request';
import type { RetryingWriter, WriterOptions } from './retrying-writer';

const defaults = { timeoutMs: hangTimeoutMs, requestMs: 3_000, paceMs: 5 };
const retryMs = 25;

/** `own index`: a local read with the index of the latest acknowledged write as `minIndex`. */
export type ReadKind = 'linearizable' | 'own index';

/**
 * Reads a writer's config, trying the nodes in turn until one responds. Fails if a response is older than the latest
 * write acknowledged before the read, or if no node responds in time.
 */
export class RetryingReader {
  /** The number of completed reads. */
  answered = 0;
  attempts = 0;
  slowestMs = 0;
  readonly failures: string[] = [];
  readonly #options: WriterOptions;
  /** The latencies of the reads since the last call of `drainLatencies`. */
  #latenciesMs: number[] = [];
  #calledAt = 0;
  #urlIndex = 0;
  #isStopped = false;
  #running: Promise<void> = Promise.resolve();

  constructor(
    private readonly kind: ReadKind,
    private readonly project: TestedProject,
    private readonly writer: RetryingWriter,
    private readonly urls: () => readonly string[],
    options: Partial<WriterOptions> = {},
  ) {
    this.#options = { ...defaults, ...options };
  }

  start(): void {
    this.#running = this.#run();
  }

  /** Resolves once the current read has completed or failed. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#running;
  }

  /** Waits for a read that starts after this call to complete. */
  async next(): Promise<void> {
    const from = performance.now();
    const isCompleted = (): boolean => {
      if (this.#calledAt >= from) return true;
      if (this.failures.length > 0) throw new Error(this.failures.join('\n'));
      return false;
    };
    await eventually(`a ${this.kind} read of ${this.writer.key} completes`, isCompleted, hangTimeoutMs);
  }

  drainLatencies(): readonly number[] {
    return this.#latenciesMs.splice(0);
  }

  async #run(): Promise<void> {
    for (let due = performance.now(); !this.#isStopped && this.failures.length === 0;) {
      await this.#read(due);
      due = await waitForNextTurn(due, this.#options);
    }
  }

  async #read(due: number): Promise<void> {
    const called = performance.now();
    const { acknowledged, acknowledgedIndex } = this.writer;
    const query = this.kind === 'linearizable' ? '' : `?consistency=local&minIndex=${acknowledgedIndex}`;
    const path = `/v1/read/${this.project.apiKey}/${this.writer.key}${query}`;
    for (;;) {
      const urls = this.urls();
      const url = urls[++this.#urlIndex % urls.length] ?? '';
      this.attempts += 1;
      const reply = await send(url, { method: 'GET', path, timeoutMs: this.#options.requestMs });
      if (reply.type === 'response' && reply.status === 200)
        return this.#checkResponse(reply, acknowledged, { due, called }, url);
      if (!isRetryable(reply) && !isAmbiguous(reply)) return this.#fail(`${url}: ${replyText(reply)}`);
      if (performance.now() - called > this.#options.timeoutMs)
        return this.#fail(`gave up; last response from ${url}: ${replyText(reply)}`);
      await wait(retryMs);
    }
  }

  #checkResponse(
    { body }: NodeResponse,
    acknowledged: number,
    { due, called }: { due: number; called: number },
    url: string,
  ): void {
    const { n } = body['content'] as { readonly n: number };
    if (n < acknowledged) this.#fail(`${url} returned ${n}, but ${acknowledged} was already acknowledged`);
    this.answered += 1;
    this.#calledAt = called;
    const tookMs = performance.now() - due;
    this.#latenciesMs.push(tookMs);
    this.slowestMs = Math.max(this.slowestMs, tookMs);
  }

  #fail(reason: string): void {
    this.failures.push(`${this.kind} read of ${this.writer.key}: ${reason}`);
  }
}
