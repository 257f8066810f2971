import { setTimeout as wait } from 'node:timers/promises';
import { hangTimeoutMs } from '../timeout';
import type { Administrator } from './administrator';
import type { TestedProject } from './config-client';
import { waitForNextTurn } from './pace';
import { indexOf, isAmbiguous, isRetryable, type NodeResponse, replyText } from './request';

export interface WriterOptions {
  /** A write fails if it is not acknowledged within this time. */
  readonly timeoutMs: number;
  /** The timeout of a single HTTP request. */
  readonly requestMs: number;
  /** The delay between two writes. */
  readonly paceMs: number;
  /** If set, writes are due at this fixed interval instead, even if the previous one is still running. */
  readonly everyMs?: number;
}

const defaults: WriterOptions = { timeoutMs: hangTimeoutMs, requestMs: 1_000, paceMs: 0 };
const retryMs = 25;
/** The maximum number of responses listed when a writer gives up. */
const maxReportedErrors = 40;

/**
 * Writes 1, 2, 3, ... to its own config. Each write has an Idempotency-Key and is sent to the nodes in turn until it is
 * acknowledged. Version n + 1 must contain n, which reveals lost or duplicated writes.
 */
export class RetryingWriter {
  /** The latest acknowledged number. */
  acknowledged = 0;
  attempts = 0;
  /** The log index of that write. */
  acknowledgedIndex = 0;
  /** When that write was acknowledged, by `performance.now()`. */
  acknowledgedAt = 0;
  /** When that write was first sent. */
  calledAt = 0;
  slowestMs = 0;
  readonly failures: string[] = [];
  /** The latencies of the acknowledged writes since the last call of `drainLatencies`. */
  #latenciesMs: number[] = [];
  readonly #options: WriterOptions;
  #running: Promise<void> = Promise.resolve();
  #isPaused = true;
  #urlIndex = 0;

  constructor(
    private readonly admin: Administrator,
    private readonly project: TestedProject,
    readonly key: string,
    private readonly urls: () => readonly string[],
    options: Partial<WriterOptions> = {},
  ) {
    this.#options = { ...defaults, ...options };
  }

  async create(): Promise<void> {
    const config = { key: this.key, schemaId: this.project.schemaId, content: { n: 0 } };
    const { modIndex } = await this.admin.do('POST', this.#configs, config);
    // Readers need the index of the latest write, and may start before the first update.
    this.acknowledgedIndex = Number(modIndex);
  }

  start(): void {
    this.#isPaused = false;
    this.#running = this.#run();
  }

  /** Resolves once the current write is acknowledged or has failed. */
  async pause(): Promise<void> {
    this.#isPaused = true;
    await this.#running;
  }

  /**
   * Waits until a write that starts after this call is acknowledged. Polls frequently, because failovers are timed with
   * it.
   */
  async next(withinMs = this.#options.timeoutMs): Promise<void> {
    const from = performance.now();
    while (this.calledAt < from) {
      if (this.failures.length > 0) throw new Error(this.failures.join('\n'));
      if (performance.now() - from > withinMs)
        throw new Error(`${this.key}: no write acknowledged within ${withinMs} ms`);
      await wait(5);
    }
  }

  drainLatencies(): readonly number[] {
    return this.#latenciesMs.splice(0);
  }

  /**
   * Compares the config's history with the acknowledged writes, and returns the differences. Call this only while
   * paused.
   */
  async verify(): Promise<readonly string[]> {
    const revisions: { version: number; content: { n: number } }[] = [];
    for (let cursor: string | null = ''; cursor !== null;) {
      const query: string = cursor === '' ? '' : `&cursor=${encodeURIComponent(cursor)}`;
      const page = await this.admin.do('GET', `${this.#configs}/${this.key}/revisions?limit=200${query}`);
      revisions.push(...(page['items'] as typeof revisions));
      cursor = page['nextCursor'] as string | null;
    }
    const mismatches = revisions
      .reverse()
      .filter(({ version, content }, n) => version !== n + 1 || content.n !== n)
      .map((revision) => `${this.key}: ${JSON.stringify(revision)}`);
    // The last write may have been applied even though the writer gave up.
    const isComplete =
      revisions.length === this.acknowledged + 1 ||
      (this.failures.length > 0 && revisions.length === this.acknowledged + 2);
    if (!isComplete)
      mismatches.push(`${this.key}: ${revisions.length - 1} writes are stored, ${this.acknowledged} were acknowledged`);
    return [...this.failures, ...mismatches];
  }

  async #run(): Promise<void> {
    for (let due = performance.now(); !this.#isPaused && this.failures.length === 0;) {
      await this.#write(this.acknowledged + 1, due);
      due = await waitForNextTurn(due, this.#options);
    }
  }

  async #write(n: number, due: number): Promise<void> {
    const called = performance.now();
    const body = { content: { n }, expectedVersion: n };
    const headers = { 'idempotency-key': `${this.key}-${n}` };
    const errors: string[] = [];
    for (;;) {
      const urls = this.urls();
      const url = urls[this.#urlIndex % urls.length] ?? 'http://127.0.0.1:1';
      this.attempts += 1;
      const reply = await this.admin.send(url, 'PUT', `${this.#configs}/${this.key}`, {
        body,
        headers,
        timeoutMs: this.#options.requestMs,
      });
      if (reply.type === 'response' && reply.status === 200) return this.#acknowledge(n, { due, called }, reply);
      if (!isRetryable(reply) && !isAmbiguous(reply)) return this.#fail(n, replyText(reply));
      errors.push(`  ${Math.round(performance.now() - called)} ms ${url}: ${replyText(reply)}`);
      if (performance.now() - called > this.#options.timeoutMs)
        return this.#fail(n, `gave up\n${errors.slice(-maxReportedErrors).join('\n')}`);
      this.#urlIndex += 1;
      await wait(retryMs);
    }
  }

  #acknowledge(n: number, { due, called }: { due: number; called: number }, response: NodeResponse): void {
    const { body } = response;
    this.acknowledgedIndex = indexOf(response);
    if (body['version'] !== n + 1) this.#fail(n, `acknowledged as version ${String(body['version'])}`);
    this.acknowledged = n;
    this.calledAt = called;
    this.acknowledgedAt = performance.now();
    this.#latenciesMs.push(this.acknowledgedAt - due);
    this.slowestMs = Math.max(this.slowestMs, this.acknowledgedAt - due);
  }

  #fail(n: number, reason: string): void {
    this.failures.push(`${this.key}: ${n}: ${reason}`);
  }

  get #configs(): string {
    return `/v1/projects/${this.project.projectId}/configs`;
  }
}

/** Starts one writer per config of the project, each using all nodes. */
export async function startWriters(
  admin: Administrator,
  project: TestedProject,
  urls: () => readonly string[],
  options: Partial<WriterOptions> = {},
): Promise<readonly RetryingWriter[]> {
  const writers = project.keys.map((key) => new RetryingWriter(admin, project, key, urls, options));
  for (const writer of writers) await writer.create();
  for (const writer of writers) writer.start();
  return writers;
}

/** Stops the writers and returns all failures. */
export async function stopAndVerify(writers: readonly RetryingWriter[]): Promise<readonly string[]> {
  await Promise.all(writers.map((writer) => writer.pause()));
  return (await Promise.all(writers.map((writer) => writer.verify()))).flat();
}
