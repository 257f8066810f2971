import { setTimeout as wait } from 'node:timers/promises';
import type { ApiResponse, ApiClient } from '../http/api-client';
import { UndocumentedResponse } from '../http/openapi-responses';

export interface Revision {
  readonly version: number;
  readonly operation: string;
  readonly content: { readonly writer: string; readonly n: number } | null;
}

interface RevisionPage {
  readonly items: readonly Revision[];
  readonly nextCursor: string | null;
}

/**
 * Writes the numbers 1, 2, 3, ... to its own config. Each write has an Idempotency-Key and is retried until it is
 * acknowledged, so version n + 1 must contain n regardless of crashes. If a write is applied twice, a writer without
 * `expectedVersion` sees one version too many.
 */
export class ConfigWriter {
  /** The highest number whose write was acknowledged. */
  acknowledged = 0;
  /** Response counts by status code. Requests without a response count as `none`. */
  readonly statusCounts = new Map<number | 'none', number>();
  /** Descriptions of unexpected responses. The writer stops at the first one. */
  readonly faults: string[] = [];
  #verifiedVersion = 0;
  #running: Promise<void> | undefined;
  #pausing = false;
  #abandoned = false;

  constructor(
    private readonly client: ApiClient,
    private readonly configsPath: string,
    readonly key: string,
    private readonly options: { readonly expectsVersion: boolean; readonly padding?: string },
  ) {}

  async create(schemaId: string): Promise<void> {
    await this.client.call('POST', this.configsPath, { key: this.key, schemaId, content: this.#content(0) });
  }

  start(): void {
    this.#pausing = false;
    this.#running = this.#run();
  }

  /** Resolves when the current write is acknowledged. */
  async pause(): Promise<void> {
    this.#pausing = true;
    await this.#running;
  }

  /** Abandons the current write, which may have been applied. */
  abandon(): Promise<void> {
    this.#abandoned = true;
    return this.pause();
  }

  async #run(): Promise<void> {
    while (!this.#pausing && this.faults.length === 0) await this.#write(this.acknowledged + 1);
  }

  async #write(n: number): Promise<void> {
    const body = { content: this.#content(n), ...(this.options.expectsVersion && { expectedVersion: n }) };
    const headers = { 'idempotency-key': `${this.key}-${n}`, ...(!this.options.expectsVersion && { 'if-match': '*' }) };
    for (;;) {
      const response = await this.client
        .send('PUT', `${this.configsPath}/${this.key}`, body, headers)
        .catch(this.#onNoResponse);
      if (this.faults.length > 0) return;
      const status = response?.status ?? 'none';
      this.statusCounts.set(status, (this.statusCounts.get(status) ?? 0) + 1);
      if (response?.status === 200) return this.#acknowledge(n, response);
      const mayRetry = response === undefined || response.headers.has('retry-after') || response.status === 504;
      if (!mayRetry) return void this.faults.push(`${this.key} ${n}: ${status} ${JSON.stringify(response.body)}`);
      if (this.#abandoned) return;
      await wait(100);
    }
  }

  readonly #onNoResponse = (error: unknown): void => {
    if (error instanceof UndocumentedResponse) this.faults.push(error.message);
  };

  #acknowledge(n: number, { body }: ApiResponse): void {
    if (body['version'] !== n + 1)
      this.faults.push(`${this.key}: ${n} was acknowledged as version ${String(body['version'])}`);
    this.acknowledged = n;
  }

  /** Retries while the node is overloaded. */
  async #fetchPage(path: string): Promise<RevisionPage> {
    for (;;) {
      const { status, headers, body } = await this.client.send<RevisionPage>('GET', path);
      if (status === 200) return body;
      if (status !== 503 || !headers.has('retry-after'))
        throw new Error(`GET ${path}: ${status} ${JSON.stringify(body)}`);
      await wait(100);
    }
  }

  #content(n: number): object {
    return { writer: this.key, n, ...(this.options.padding !== undefined && { padding: this.options.padding }) };
  }

  /**
   * Checks the writes since the last call, and returns those that were lost, changed or applied twice. Call it only
   * while the writer is paused.
   */
  async verify(): Promise<readonly string[]> {
    const revisions: Revision[] = [];
    // Keep pages of long revisions small enough for a busy node to send within its REQUEST_TIMEOUT.
    const limit = this.options.padding === undefined ? 200 : 20;
    for (
      let cursor: string | null = '';
      cursor !== null && (revisions.at(-1)?.version ?? Infinity) > this.#verifiedVersion + 1;
    ) {
      const page = await this.#fetchPage(
        `${this.configsPath}/${this.key}/revisions?limit=${limit}${cursor && `&cursor=${encodeURIComponent(cursor)}`}`,
      );
      revisions.push(...page.items);
      cursor = page.nextCursor;
    }
    const newRevisions = revisions.filter(({ version }) => version > this.#verifiedVersion).reverse();
    const expected = Array.from(
      { length: this.acknowledged + 1 - this.#verifiedVersion },
      (_, index) => this.#verifiedVersion + 1 + index,
    );
    const [versions, expectedVersions] = [newRevisions.map(({ version }) => version).join(), expected.join()];
    const mismatched = newRevisions.filter(
      ({ version, content }) => content?.n !== version - 1 || content.writer !== this.key,
    );
    this.#verifiedVersion = this.acknowledged + 1;
    return [
      ...this.faults,
      ...(versions === expectedVersions ? [] : [`${this.key}: versions ${versions} instead of ${expectedVersions}`]),
      ...mismatched.map((revision) => `${this.key}: ${JSON.stringify(revision)}`),
    ];
  }
}
