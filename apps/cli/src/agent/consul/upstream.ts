import { once } from 'node:events';
import * as http from 'node:http';
import * as https from 'node:https';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { encodePath, kvPath, type KvQuery, maxConsulWaitMs, type UpstreamEntry } from '@config-guardian/protocols';
import { isJsonArray, isJsonObject, parseStored } from '@config-guardian/values';
import { RequestError } from '../http/request-error';

export interface UpstreamListing {
  readonly index: number;
  readonly entries: readonly UpstreamEntry[];
}

/** These headers describe one connection, not the message. */
const hopHeaders = ['connection', 'keep-alive', 'proxy-connection', 'te', 'upgrade'];
/** `Transfer-Encoding` stays, because it makes Node.js frame the body whatever the method is. */
const droppedFromRequests = new Set([...hopHeaders, 'host', 'expect']);
const droppedFromListings = new Set([...droppedFromRequests, 'accept-encoding', 'content-length', 'transfer-encoding']);
const droppedFromResponses = new Set([...hopHeaders, 'transfer-encoding']);

/** In `rawHeaders`, names and values alternate. */
const withoutHeaders = (rawHeaders: readonly string[], names: ReadonlySet<string>): string[] =>
  rawHeaders.filter((item, index) => {
    const name = index % 2 === 0 ? item : (rawHeaders[index - 1] ?? '');
    return !names.has(name.toLowerCase());
  });

/** The real Consul of `--consul-upstream`. Requests have no time limit, and end when their client disconnects. */
export class Upstream {
  readonly #url: URL;
  readonly #transport: typeof http | typeof https;
  readonly #agent: http.Agent;

  constructor(url: string) {
    this.#url = new URL(url);
    this.#transport = this.#url.protocol === 'https:' ? https : http;
    this.#agent = new this.#transport.Agent({ keepAlive: true });
  }

  /** Streams the request and its response. `body` replaces a request body that has already been read. */
  async forward(
    request: http.IncomingMessage,
    response: http.ServerResponse,
    signal: AbortSignal,
    body?: Buffer,
  ): Promise<void> {
    const headers = withoutHeaders(request.rawHeaders, droppedFromRequests);
    const outgoing = this.#open(request.method, request.url, headers, signal);
    if (body) outgoing.end(body);
    else {
      const discardRestOfBody = () => request.unpipe().resume();
      outgoing.on('close', discardRestOfBody);
      request.pipe(outgoing);
    }
    const incoming = await this.#responseTo(outgoing);
    response.writeHead(incoming.statusCode ?? 502, withoutHeaders(incoming.rawHeaders, droppedFromResponses));
    // A stream such as /v1/agent/monitor may send nothing for a long time.
    if (incoming.headers['content-length'] === undefined) response.flushHeaders();
    await pipeline(incoming, response);
  }

  /**
   * Reads the keys under a prefix with the client's token and datacenter. With `minIndex`, it is a blocking query. The
   * separator is left out, so that a folder that holds only hidden keys does not show.
   */
  async list(
    request: http.IncomingMessage,
    query: KvQuery,
    clientParameters: URLSearchParams,
    signal: AbortSignal,
    minIndex = 0,
  ): Promise<UpstreamListing> {
    const parameters = new URLSearchParams(clientParameters);
    // Consul also accepts the misspelling.
    for (const name of ['separator', 'seperator', 'pretty']) parameters.delete(name);
    parameters.set('index', String(minIndex));
    parameters.set('wait', `${maxConsulWaitMs}ms`);
    const target = `${encodePath(kvPath + query.key)}?${parameters.toString()}`;
    const headers = withoutHeaders(request.rawHeaders, droppedFromListings);
    const incoming = await this.#responseTo(this.#open('GET', target, headers, signal).end());
    const body = await text(incoming).catch((error: unknown) => this.#fail(error));
    const { statusCode = 502 } = incoming;
    if (statusCode >= 400 && statusCode !== 404) throw new RequestError(statusCode, 'upstream-failed', body);
    const index = Number(incoming.headers['x-consul-index']);
    const entries = statusCode === 404 ? [] : parseEntries(body);
    if (entries && Number.isSafeInteger(index)) return { index, entries };
    throw new RequestError(502, 'upstream-failed', `${this.#url.origin} did not respond like Consul.`);
  }

  close(): void {
    this.#agent.destroy();
  }

  #open(method = 'GET', path = '/', headers: readonly string[], signal: AbortSignal): http.ClientRequest {
    const options = { method, path, signal, agent: this.#agent, headers: ['Host', this.#url.host, ...headers] };
    // An unhandled error would end the process. Callers get errors from `#responseTo` or from the response body.
    return this.#transport.request(this.#url, options).on('error', () => undefined);
  }

  async #responseTo(outgoing: http.ClientRequest): Promise<http.IncomingMessage> {
    const [incoming] = await once(outgoing, 'response').catch((error: unknown) => this.#fail(error));
    return incoming as http.IncomingMessage;
  }

  #fail(error: unknown): never {
    const { code, message } = error as NodeJS.ErrnoException;
    throw new RequestError(502, 'upstream-failed', `Cannot reach Consul at ${this.#url.origin}: ${code ?? message}.`);
  }
}

/** Parses a list of keys or of pairs. Flags have 64 bits, which `JSON.parse` would round. */
function parseEntries(body: string): readonly UpstreamEntry[] | undefined {
  try {
    const pairs = parseStored(body);
    if (!isJsonArray(pairs)) return undefined;
    const entries = pairs.map((pair) => {
      const key = isJsonObject(pair) ? pair['Key'] : pair;
      return typeof key === 'string' ? { key, pair } : undefined;
    });
    return entries.every((entry) => entry !== undefined) ? entries : undefined;
  } catch {
    return undefined;
  }
}
