/** Submits one unit of work, and returns its result. Undefined and a rejection both mean a failure. */
export type Work = (signal: AbortSignal) => Promise<string | undefined>;

export interface WorkResult {
  readonly body: string | undefined;
  readonly durationMs: number;
}

/** Callers are patient, so the product must notice a hang by itself. */
const workTimeoutMs = 120_000;

/** Uses a new connection, which can reach any worker. */
export async function getRoot(port: number, signal: AbortSignal): Promise<string | undefined> {
  const response = await fetch(`http://127.0.0.1:${port}/`, { signal, headers: { connection: 'close' } });
  const body = await response.text();
  return response.ok ? body : undefined;
}

/** Submits work at a fixed rate, whether or not earlier work has ended. */
export class Traffic {
  /** In the order in which the work has ended. */
  readonly results: WorkResult[] = [];
  readonly #pending = new Set<Promise<unknown>>();
  readonly #stopped = new AbortController();
  readonly #timer: NodeJS.Timeout;

  constructor(intervalMs: number, work: Work) {
    this.#timer = setInterval(() => {
      const submission: Promise<unknown> = this.#submit(work).finally(() => this.#pending.delete(submission));
      this.#pending.add(submission);
    }, intervalMs);
  }

  /** Waits for the work that is under way, and counts the results since the last call. */
  async takeCounts(): Promise<Readonly<Record<'sent' | 'failed', number>>> {
    await Promise.all(this.#pending);
    const results = this.results.splice(0);
    return { sent: results.length, failed: results.filter(({ body }) => body === undefined).length };
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#stopped.abort();
  }

  async #submit(work: Work): Promise<void> {
    const startedAt = performance.now();
    const signal = AbortSignal.any([this.#stopped.signal, AbortSignal.timeout(workTimeoutMs)]);
    const body = await work(signal).catch(() => undefined);
    this.results.push({ body, durationMs: performance.now() - startedAt });
  }
}
