// Carries the Node client's requests over the virtual network.
import { EventEmitter } from 'node:events';
import { release } from '../../../../libs/client/src/common/release';
import {
  NodeConnectionError,
  type NodeRequest,
  NodeRequests,
  NodeResponseError,
  userAgentPrefix,
} from '../../../../libs/client/src/http/node-requests';
import type { VirtualCluster } from '../cluster/virtual-cluster';
import { type Headers, type HttpRequest, type HttpResponse, sendRequest } from '../system/network';
import { abortListenersOf, type Intercept } from '../system/node-runtime';
import type { VirtualProcess } from '../system/scheduler';

/** How the SDK of another language differs from the Node client on the wire. */
export interface Dialect {
  readonly headers: Headers;
  /** Rewrites the text of a stream before the client parses it. */
  readonly translate?: (chunk: string) => string;
}

export const dialects = new WeakMap<VirtualProcess, Dialect>();

export const userAgentOf = (platform: string): string => `${userAgentPrefix}${release} ${platform}`;

const nodeUserAgent = userAgentOf('node/24');

export function interceptClientRequests(cluster: VirtualCluster, intercept: Intercept): void {
  const send = (process: VirtualProcess, node: URL, apiKey: string, request: NodeRequest) =>
    new Promise((resolve, reject) => {
      const { signal, timeoutMs } = request;
      const stream = new EventEmitter();
      const abort = (): void => {
        disconnect();
        end(undefined);
      };
      const end = (response: HttpResponse | undefined): void => {
        timeout.isCancelled = true;
        abortListenersOf(signal).delete(abort);
        if (!response) reject(new NodeConnectionError(`${node.origin} is unreachable`));
        else if (response.status >= 400) reject(toError(response));
        else resolve(response);
        stream.emit('close');
        stream.removeAllListeners();
      };
      if (signal.aborted || process.hasExited) return reject(new NodeConnectionError('the request was aborted'));
      const dialect = dialects.get(process);
      const timeout = process.after(timeoutMs, abort);
      const disconnect = sendRequest(process, cluster.nodeAt(node), toHttpRequest(apiKey, request, dialect), {
        onStream: (headers) => {
          timeout.isCancelled = true;
          resolve(Object.assign(stream, { headers, destroy: abort }));
        },
        onData: (chunk) => stream.emit('data', Buffer.from(dialect?.translate?.(chunk) ?? chunk)),
        onEnd: end,
      });
      abortListenersOf(signal).add(abort);
    });
  intercept(NodeRequests.prototype, 'request', send);
  intercept(NodeRequests.prototype, 'open', send);
}

function toHttpRequest(apiKey: string, request: NodeRequest, dialect: Dialect | undefined): HttpRequest {
  const { method = 'GET', path, body } = request;
  const headers: Headers = { 'x-api-key': apiKey, 'user-agent': nodeUserAgent, ...dialect?.headers };
  for (const [name, value] of Object.entries(request.headers ?? {})) headers[name.toLowerCase()] = String(value);
  return { method, path, headers, body };
}

function toError({ status, body }: HttpResponse): NodeResponseError {
  const { type, retryAfterSeconds = 0 } = JSON.parse(body) as { type: string; retryAfterSeconds?: number };
  return new NodeResponseError(status, type.replace('/problems/', ''), retryAfterSeconds * 1_000, body);
}
