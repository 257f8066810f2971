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

/** How a command authenticates: with a token from its environment, or with a login. */
export interface Access {
  readonly server: Server;
  authorization(): Promise<string>;
  /** Called after a 401. Resolves with true when another authorization is worth a try. */
  renew(): Promise<boolean>;
}

export type Query = Readonly<Record<string, string | number | boolean | undefined>>;

const patienceMs = 60_000;
const attempts = 5;
const longestPauseMs = 15_000;
/** A request that may have arrived is sent again for longer, and more often: a node that fell needs some seconds to start. */
const afterLoss = { patienceMs: 30_000, longestPauseMs: 2_000 } as const;
/** Streams end with their access token, which lasts 15 minutes; this reconnects before. */
const streamMs = 10 * 60_000;

/** Whether the text is an id of the server and not a name. */
export const isId = (text: string): boolean => /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(text);

/**
 * Sends requests to the public API. Numbers that JavaScript would change are `KeptNumber`s, in answers and in what is sent.
 */
export class Api {
  constructor(
    private readonly access: Access,
    private readonly progress: Progress,
    private readonly returnsWithinMs: number = afterLoss.patienceMs,
  ) {}

  get url(): string {
    return this.access.server.url;
  }

  async get<Body>(path: string, query: Query = {}): Promise<Body> {
    const request = { method: 'GET', path: path + queryText(query), patienceMs };
    return parseStored((await this.#patiently(() => this.#ask(request))).text) as Body;
  }

  /** All items of a list, page by page. */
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

  /** Sends a change. All attempts have the same `Idempotency-Key`, so it is made once, however many of them arrive. */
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

  /** Asks what a deletion would take away. */
  async previewDeletion<Body>(path: string): Promise<Body> {
    // A node of an older release does not know `dryRun`. It deletes nothing either, because no version is 0.
    const request = { method: 'DELETE', path: `${path}?dryRun=true`, headers: { 'If-Match': '"0"' }, patienceMs };
    return parseStored((await this.#patiently(() => this.#ask(request))).text) as Body;
  }

  /** For POST requests that change nothing, such as validations. */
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
      const own = Math.min(200 * 2 ** attempt, lostAt === undefined ? longestPauseMs : afterLoss.longestPauseMs);
      // Spreads the next attempts of clients that were refused together.
      await wait(Math.min(Math.max(told * 1_000, own), longestPauseMs) * (1 + Math.random() / 4));
    }
  }

  /** The events of a stream after `lastEventId`, until it ends. To continue, pass the last id that it gave. */
  async *events(path: string, lastEventId: string): AsyncGenerator<StreamBlock, void> {
    const { server } = this.access;
    const own = { Accept: 'text/event-stream', 'Accept-Encoding': 'identity', 'Last-Event-ID': lastEventId };
    const open = async (): Promise<IncomingMessage> => {
      const headers = { ...own, Authorization: await this.access.authorization() };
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
    `${error.message.replace(/\.?$/, '.')} The change may have been made: look before you repeat it.`,
    true,
  );
}

function queryText(query: Query): string {
  const given = new URLSearchParams();
  for (const [name, value] of Object.entries(query)) if (value !== undefined) given.set(name, String(value));
  return given.size === 0 ? '' : `?${given}`;
}
