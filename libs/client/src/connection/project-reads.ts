import type { ApiKey } from '../options/api-key';
import type { Clock } from '../common/clock';
import type { PartialValues, ProjectValues } from '../values/live-values';
import { NodeConnectionError, type NodeRequests, type NodeResponse, proxyResponseAdvice } from '../http/node-requests';
import { parseConfig, parseProject, parseUnavailable, type ReceivedConfig } from '../values/received-config';

export interface ReadRequest {
  /** `local` returns the node's own state, even if it is partitioned from the cluster. */
  readonly consistency: 'linearizable' | 'local';
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
  readonly keepsProcessAlive?: boolean;
  readonly headers?: Readonly<Record<string, string>>;
}

/** Reads configs through the public API. */
export class ProjectReads {
  readonly #keysParameter: string | undefined;
  /** The ETag of the last full response, and the API key that it was requested with. */
  #lastFullRead: CachedEtag | undefined;

  constructor(
    private readonly requests: NodeRequests,
    private readonly apiKey: ApiKey,
    private readonly clock: Clock,
    keys: readonly string[] | null,
  ) {
    this.#keysParameter = keys === null ? undefined : `keys=${keys.join()}`;
  }

  /** Reads all values. */
  async readAll(node: URL, request: ReadRequest): Promise<ProjectValues> {
    const { response, apiKey, ...metadata } = await this.#read(node, '/v1/read', request);
    const configs = parseResponse(node, () => parseProject(response.body));
    this.#lastFullRead = { apiKey, etag: response.headers.etag, index: metadata.index };
    return { ...metadata, configs };
  }

  /** Reads all values if they differ from the caller's, which are at `currentIndex`. Otherwise returns only the index. */
  async readIfChanged(
    node: URL,
    currentIndex: number,
    request: ReadRequest,
  ): Promise<Omit<ProjectValues, 'configs'> & Partial<ProjectValues>> {
    // Once a stream has moved the values on, the ETag no longer describes them, yet a restored backup can match it.
    const cached = this.#lastFullRead?.index === currentIndex ? this.#lastFullRead : undefined;
    const { response, apiKey, ...metadata } = await this.#read(node, '/v1/read', request, cached);
    if (cached && response.status === 304) {
      this.#lastFullRead = { ...cached, index: metadata.index };
      return metadata;
    }
    const configs = parseResponse(node, () => parseProject(response.body));
    this.#lastFullRead = { apiKey, etag: response.headers.etag, index: metadata.index };
    return { ...metadata, configs };
  }

  /** Like `readAll`, but accepts a response that omits the configs that the node cannot decrypt. */
  async readPartial(node: URL, request: ReadRequest): Promise<PartialValues> {
    // The values will no longer match the last ETag.
    this.#lastFullRead = undefined;
    const headers = { 'X-Config-Partial': 'true' };
    const { response, index, project, ageMs } = await this.#read(node, '/v1/read', { ...request, headers });
    const parse = () => ({ configs: parseProject(response.body), unavailable: parseUnavailable(response.body) });
    return { index, project, ageMs, ...parseResponse(node, parse) };
  }

  /** Reads one config. */
  async readOne(node: URL, key: string, request: ReadRequest): Promise<ReceivedConfig> {
    const { response } = await this.#read(node, `/v1/read/${key}`, request);
    return parseResponse(node, () => parseConfig(response.body));
  }

  async #read(node: URL, path: string, request: ReadRequest, cached?: CachedEtag): Promise<ReadResult> {
    const { consistency, ...rest } = request;
    const parameters = [
      ...(consistency === 'local' ? ['consistency=local'] : []),
      ...(path === '/v1/read' && this.#keysParameter !== undefined ? [this.#keysParameter] : []),
    ];
    const target = parameters.length === 0 ? path : `${path}?${parameters.join('&')}`;
    const apiKey = await this.apiKey.current();
    const project = await this.apiKey.project();
    const headers = cached?.apiKey === apiKey && cached.etag !== undefined ? { 'If-None-Match': cached.etag } : {};
    const sentAt = this.clock.now();
    const response = await this.requests.request(node, apiKey, { path: target, headers, ...rest });
    const index = Number(response.headers['x-config-index']);
    if (!Number.isSafeInteger(index)) throw new NodeConnectionError(`${node.origin}: ${proxyResponseAdvice}`);
    const ageAtNodeMs = Number(response.headers['x-config-age'] ?? 0);
    return { response, apiKey, index, project, ageMs: this.clock.now() - sentAt + ageAtNodeMs };
  }
}

interface CachedEtag {
  readonly etag: string | undefined;
  readonly apiKey: string;
  /** The log index at which a node last returned or confirmed the ETag. */
  readonly index: number;
}

type ReadResult = Omit<ProjectValues, 'configs'> & { readonly response: NodeResponse; readonly apiKey: string };

function parseResponse<Value>(node: URL, parse: () => Value): Value {
  try {
    return parse();
  } catch {
    // Drop the parser's message: it would quote config values, and this error may be logged.
    throw new NodeConnectionError(`${node.origin} sent a response that cannot be parsed as configs`);
  }
}
