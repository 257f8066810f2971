import type { IncomingMessage, ServerResponse } from 'node:http';
import {
  type Blocking,
  type ConsulMap,
  type ConsulTarget,
  InvalidConsulRequest,
  type KeyRange,
  kvPath,
  type KvQuery,
  mappingsIn,
  ownershipOf,
  parseBlocking,
  parseConsulTarget,
  parseKvQuery,
  rangesOfTransaction,
  validateRead,
} from '@config-guardian/protocols';
import { parseJson } from '@config-guardian/values';
import type { AgentLog } from '../agent-log';
import { type OpenPort, type PortSettings, openListener, readBody } from '../http/listener';
import { PreparedReply, type Reply } from '../http/reply';
import { RequestError } from '../http/request-error';
import { requireLoaded } from '../http/served-configs';
import { ConsulIndex } from './consul-index';
import { indexedReply, KvReads } from './kv-reads';
import { type ConsulValues, ServedKeys } from './served-keys';
import { Upstream } from './upstream';

export interface ConsulSettings extends PortSettings {
  /** The URL of the Consul that gets all requests for other keys and other endpoints. */
  readonly upstream?: string | undefined;
  readonly map?: ConsulMap | undefined;
}

export interface ConsulPort extends OpenPort {
  /** Call it when the configs have been loaded, and after each change, candidate and halt. */
  notifyChange(): void;
}

/** consul-template holds one connection for each key that its templates use. */
const maxConnections = 10_000;
/** Consul's own default limit is 512 kB. */
const maxTransactionBytes = 8 * 1024 * 1024;

/** Serves the read side of Consul KV. */
export async function openConsulPort(
  settings: ConsulSettings,
  values: ConsulValues,
  log: AgentLog,
): Promise<ConsulPort> {
  const index = new ConsulIndex();
  const keys = new ServedKeys(values, settings.map, index, log);
  const upstream = settings.upstream === undefined ? undefined : new Upstream(settings.upstream);
  const routes = new ConsulRoutes(values, keys, index, upstream);
  const listener = await openListener(settings, {
    maxConnections,
    // An upload to the upstream, such as a snapshot, may take any time.
    allowsSlowBodies: upstream !== undefined,
    respond: (request, response) => routes.respond(request, response),
    errorReply: (_, error) => errorReply(error),
  });
  return {
    address: listener.address,
    notifyChange: () => {
      keys.refresh();
      index.advance();
    },
    close: async () => {
      // The agent has dropped its candidates by now. The new index makes held queries take the published values.
      index.advance();
      index.close();
      await listener.close();
      upstream?.close();
    },
  };
}

class ConsulRoutes {
  readonly #reads: KvReads;

  constructor(
    private readonly values: ConsulValues,
    private readonly keys: ServedKeys,
    private readonly index: ConsulIndex,
    private readonly upstream: Upstream | undefined,
  ) {
    this.#reads = new KvReads(values, keys, index);
  }

  respond(request: IncomingMessage, response: ServerResponse): Promise<void> | void {
    const cached = request.method === 'GET' ? this.#reads.cached(request.url ?? '') : undefined;
    if (cached) return cached.send(response);
    return this.#route(request, response).then((reply) => {
      // A client whose query was released by the shutdown would repeat it on this connection.
      if (this.index.isClosed) response.shouldKeepAlive = false;
      if (reply) reply.send(response);
    });
  }

  /** Resolves with nothing if the upstream has responded. */
  async #route(request: IncomingMessage, response: ServerResponse): Promise<PreparedReply | void> {
    const { upstream } = this;
    const target = parseConsulTarget(request.url ?? '');
    if (target.redirect !== undefined) return redirectReply(target.redirect);
    if (target.path.startsWith(kvPath)) return this.#kv(request, response, target);
    if (!upstream) return this.#standIn(request, response, target);
    const body = target.path === '/v1/txn' ? await this.#readTransaction(request) : undefined;
    return upstream.forward(request, response, closeSignalOf(response), body);
  }

  async #kv(request: IncomingMessage, response: ServerResponse, target: ConsulTarget): Promise<PreparedReply | void> {
    const { upstream } = this;
    const query = parseKvQuery(target);
    const isRead = request.method === 'GET';
    const deletesTree = request.method === 'DELETE' && target.parameters.has('recurse');
    const range = isRead ? query : { key: query.key, isPrefix: deletesTree };
    // How many keys of the range the agent serves itself: all, some or none.
    const ownership = upstream ? ownershipOf(this.keys.map, range) : 'all';
    if (upstream && ownership === 'none') return upstream.forward(request, response, closeSignalOf(response));
    if (request.method === 'PUT' || request.method === 'DELETE') this.#rejectWrite(range);
    if (!isRead)
      throw new RequestError(405, 'method-not-allowed', `method ${request.method} not allowed`, { Allow: 'GET' });
    const blocking = validateRead(query, target.parameters);
    if (upstream && ownership === 'some') {
      requireLoaded(this.values);
      const list = (signal: AbortSignal, minIndex?: number) =>
        upstream.list(request, query, target.parameters, signal, minIndex);
      return this.#reads.readMerged(query, blocking, list, closeSignalOf(response));
    }
    const isBlockingQuery = blocking.minIndex !== 0;
    if (!isBlockingQuery) return this.#reads.read(query, request.url);
    await this.#hold(this.#withAgentIndex(query, blocking), response);
    return this.#reads.read(query);
  }

  /**
   * For a single key, Consul's clients may wait for the key's ModifyIndex instead of the index of the last response.
   * The agent's index is usually higher, so such a query would never block. If the key still has that ModifyIndex,
   * the query waits for the agent's next index instead.
   */
  #withAgentIndex(query: KvQuery, blocking: Blocking): Blocking {
    const isBehind = !query.isPrefix && blocking.minIndex < this.index.value;
    const isUnchanged = isBehind && this.keys.read(query).entries[0]?.modifyIndex === blocking.minIndex;
    return isUnchanged ? { ...blocking, minIndex: this.index.value } : blocking;
  }

  /** Without an upstream, answers the two requests of Spring's health check in Consul's place. */
  async #standIn(request: IncomingMessage, response: ServerResponse, target: ConsulTarget): Promise<PreparedReply> {
    const isLeaderQuery = target.path === '/v1/status/leader';
    if (request.method !== 'GET' || (!isLeaderQuery && target.path !== '/v1/catalog/services'))
      throw new RequestError(
        404,
        'route-not-found',
        'The Config Guardian agent serves only reads of /v1/kv/. Use --consul-upstream URL to pass other requests to Consul.',
      );
    await this.#hold(parseBlocking(target.parameters), response);
    const body = JSON.stringify(isLeaderQuery ? (request.headers.host ?? 'localhost') : {});
    return indexedReply({ status: 200, type: 'application/json', body }, this.index.value);
  }

  /** Implements a blocking query: waits until the index exceeds `minIndex`, or `waitMs` has passed. */
  async #hold({ minIndex, waitMs }: Blocking, response: ServerResponse): Promise<void> {
    requireLoaded(this.values);
    const signal = closeSignalOf(response);
    await this.index.waitUntilAbove(minIndex, waitMs, signal);
    signal.throwIfAborted();
  }

  #rejectWrite(range: KeyRange): never {
    const config = mappingsIn(this.keys.map, range)[0]?.config;
    const message = config
      ? `"${range.key}" is read-only here: Config Guardian serves it from the config ${config}. Change it with "cg edit ${config}" or in the console.`
      : 'The Config Guardian agent is read-only. Change configs with cg or in the console, or use --consul-upstream URL to pass writes of other keys to Consul.';
    throw new RequestError(403, 'forbidden', message);
  }

  /** Returns the body of a transaction, unless it would read or write the upstream's copies of the agent's keys. */
  async #readTransaction(request: IncomingMessage): Promise<Buffer> {
    const body = await readBody(request, maxTransactionBytes);
    if (!body)
      throw new RequestError(413, 'payload-too-large', `The transaction is larger than ${maxTransactionBytes} bytes.`);
    for (const range of rangesOfTransaction(parseTransaction(body))) {
      const [mapping] = mappingsIn(this.keys.map, range);
      if (mapping)
        throw new RequestError(
          403,
          'forbidden',
          `A transaction cannot include "${range.key}": Config Guardian serves it from the config ${mapping.config}. Read it from /v1/kv/, and change it with "cg edit ${mapping.config}".`,
        );
    }
    return body;
  }
}

/** Rejects duplicate fields and trailing text too, which Consul would read differently. */
function parseTransaction(body: Buffer): ReturnType<typeof parseJson> {
  try {
    return parseJson(body.toString(), { maxDepth: 64 });
  } catch (error) {
    throw new RequestError(400, 'malformed-json', `Failed to parse body: ${(error as Error).message}`);
  }
}

/** Returns a signal that is aborted if the client disconnects before the response is complete. */
function closeSignalOf(response: ServerResponse): AbortSignal {
  if (response.destroyed) return AbortSignal.abort();
  const controller = new AbortController();
  response.once('close', () => response.writableFinished || controller.abort());
  return controller.signal;
}

const htmlEscapes: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;' };

function redirectReply(location: string): PreparedReply {
  const href = location.replace(/[&<>"']/g, (char) => htmlEscapes[char] ?? `&#${char.charCodeAt(0)};`);
  return new PreparedReply({
    status: 301,
    type: 'text/html; charset=utf-8',
    headers: { Location: location },
    body: `<a href="${href}">Moved Permanently</a>.\n\n`,
  });
}

/** Consul's errors are plain text, which its clients show as it is. */
function errorReply(error: unknown): Reply {
  const type = 'text/plain; charset=utf-8';
  if (error instanceof InvalidConsulRequest) return { status: 400, type, body: error.message };
  if (error instanceof RequestError) return { status: error.status, type, headers: error.headers, body: error.message };
  return { status: 500, type, body: `Internal error: ${String(error)}` };
}
