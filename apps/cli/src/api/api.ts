import { randomUUID } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as wait } from 'node:timers/promises';
import { jsonText, parseStored } from '@config-guardian/values';
import type { StreamBlock } from '../../../../libs/client/src/event-parser';
import type { Progress } from '../command-line/progress';
import { whileChanging } from '../command-line/signals';
import { eventsOf } from './event-stream';
import { Refusal } from './refusal';
import type { Answer, ApiRequest, Server } from './send-request';
import { openRequest, sendRequest, Unreachable } from './send-request';

/** How a command authenticates: with `CG_TOKEN` or with a stored session. */
export interface Access {
  readonly server: Server;
  authorization(): Promise<string>;
  /** Called after a 401. Resolves with true if the request should be retried with new credentials. */
  renew(): Promise<boolean>;
}

export type Query = Readonly<Record<string, string | number | boolean | undefined>>;

const patienceMs = 60_000;
const attempts = 5;
const longestPauseMs = 15_000;
/**
 * A request that may have reached the node is retried longer and more often, because a crashed node needs a few seconds
 * to restart.
 */
const afterLoss = { timeoutMs: 30_000, maxBackoffMs: 2_000 } as const;
/** A stream ends when its access token expires after 15 minutes, so reconnect before that. */
const streamMs = 10 * 60_000;

/** Whether the string is a UUID rather than a name. */
export const isId = (text: string): boolean => /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(text);

/**
 * A client for the public API. Numbers that would lose precision in JavaScript are `KeptNumber`s in both requests and
 * responses.
 */
export class Api {
  constructor(
    private readonly access: Access,
    private readonly progress: Progress,
    private readonly returnsWithinMs: number = afterLoss.timeoutMs,
  ) {}

  get url(): string {
    return this.access.server.url;
  }

  async get<Body>(path: string, query: Query = {}): Promise<Body> {
    const request = { method: 'GET', path: path + queryText(query), patienceMs };
    return parseStored((await this.#patiently(() => this.#ask(request))).text) as Body;
  }

  /** Fetches all pages of a list. */
  async list<Item>(path: string, query: Query = {}): Promise<readonly Item[]> {
    const items: Item[] = [];
    let cursor: string | undefined;
    do {
      const page = () => this.get<{ items: Item[]; nextCursor: string | null }>(path, { limit: 200, ...query, cursor });
      const about = items.length === 0 ? 'Reading' : `Reading, ${items.length} so far`;
      const { items: more, nextCursor } = await this.progress.during(about, page);
      for (const item of more) items.push(item);
      cursor = nextCursor ?? undefined;
    } while (cursor !== undefined);
    return items;
  }

  /** Sends a write. All retries use the same `Idempotency-Key`, so it is applied at most once. */
  async change<Body>(
    method: 'POST' | 'PUT' | 'PATCH' | 'DELETE',
    path: string,
    body?: object,
    query: Query = {},
  ): Promise<Body> {
    const request = {
      method,
      path: path + queryText(query),
      headers: { 'Idempotency-Key': randomUUID() },
      body: body && jsonText(body),
      patienceMs,
    };
    const ask = () => this.#patiently(() => this.#ask(request));
    const isTrial = (body as { readonly dryRun?: boolean } | undefined)?.dryRun === true;
    const answer = await (isTrial ? ask() : whileChanging(ask).catch(tellIfLost));
    return (answer.text === '' ? undefined : parseStored(answer.text)) as Body;
  }

  /** Previews what a deletion would remove. */
  async previewDeletion<Body>(path: string): Promise<Body> {
    // Older nodes ignore `dryRun`. `If-Match: "0"` never matches, so they do not delete anything either.
    const request = { method: 'DELETE', path: `${path}?dryRun=true`, headers: { 'If-Match': '"0"' }, patienceMs };
    return parseStored((await this.#patiently(() => this.#ask(request))).text) as Body;
  }

  /** Sends a POST request that has no side effects, such as a validation. */
  async check<Body>(path: string, body: object): Promise<Body> {
    const request = { method: 'POST', path, body: jsonText(body), patienceMs };
    return parseStored((await this.#patiently(() => this.#ask(request))).text) as Body;
  }

  #patiently<T>(work: () => Promise<T>): Promise<T> {
    return this.progress.during(`Waiting for ${this.url}`, work);
  }

  async #ask(request: ApiRequest): Promise<Answer> {
    let isRenewed = false;
    let lostAt: number | undefined;
    let askedMs = 0;
    for (let attempt = 1; ; attempt++) {
      const isLast = (): boolean =>
        lostAt === undefined
          ? attempt >= attempts || askedMs >= this.returnsWithinMs
          : attempt >= attempts && performance.now() - lostAt >= this.returnsWithinMs;
      const askedAt = performance.now();
      const answer = await this.#send(request).catch((error: unknown) => {
        if (!(error instanceof Unreachable)) throw error;
        if (error.wasConnected) lostAt ??= performance.now();
        if (lostAt === undefined) throw error;
        if (isLast()) throw new Unreachable(error.message, true);
        return error;
      });
      askedMs += performance.now() - askedAt;
      if (!(answer instanceof Unreachable)) {
        if (answer.status < 300) return answer;
        if (answer.status === 401 && !isRenewed && (await this.access.renew())) {
          isRenewed = true;
          continue;
        }
        const refusal = new Refusal(answer, this.url);
        if (!refusal.isTemporary) throw refusal;
        if (isLast()) throw lostAt === undefined ? refusal : new Unreachable(refusal.message, true);
      }
      const told = answer instanceof Unreachable ? 0 : Number(answer.headers['retry-after'] ?? 0);
      const backoffMs = Math.min(200 * 2 ** attempt, lostAt === undefined ? longestPauseMs : afterLoss.maxBackoffMs);
      // Add jitter, so that clients that failed together do not retry together.
      await wait(Math.min(Math.max(told * 1_000, backoffMs), longestPauseMs) * (1 + Math.random() / 4));
    }
  }

  /** Yields the events after `lastEventId` until the stream ends. To resume, pass the last ID that was received. */
  async *events(path: string, lastEventId: string): AsyncGenerator<StreamBlock, void> {
    const { server } = this.access;
    const streamHeaders = { Accept: 'text/event-stream', 'Accept-Encoding': 'identity', 'Last-Event-ID': lastEventId };
    const open = async (): Promise<IncomingMessage> => {
      const headers = { ...streamHeaders, Authorization: await this.access.authorization() };
      return openRequest(server, { method: 'GET', path, headers, patienceMs: streamMs });
    };
    let stream = await open();
    if (stream.statusCode === 401 && (await this.access.renew())) {
      stream.resume();
      stream = await open();
    }
    const { statusCode: status = 0, headers } = stream;
    if (status !== 200) throw new Refusal({ status, headers, text: await text(stream) }, server.url);
    yield* eventsOf(stream);
  }

  async #send(request: ApiRequest): Promise<Answer> {
    const Authorization = await this.access.authorization();
    return sendRequest(this.access.server, { ...request, headers: { ...request.headers, Authorization } });
  }
}

function tellIfLost(error: unknown): never {
  if (!(error instanceof Unreachable && error.wasConnected)) throw error;
  throw new Unreachable(
    `${error.message.replace(/\.?$/, '.')} The change may have been applied. Check before you retry.`,
    true,
  );
}

function queryText(query: Query): string {
  const given = new URLSearchParams();
  for (const [name, value] of Object.entries(query)) if (value !== undefined) given.set(name, String(value));
  return given.size === 0 ? '' : `?${given}`;
}
