import { Agent, request } from 'node:http';
import { Agent as SecureAgent, request as requestSecurely } from 'node:https';

export interface NodeResponse {
  readonly type: 'response';
  readonly status: number;
  readonly body: Readonly<Record<string, unknown>>;
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>;
}

/** `refused`: the request was never sent, so it was not executed. `lost`: it may have been executed. */
export type Reply = NodeResponse | { readonly type: 'refused' } | { readonly type: 'lost'; readonly reason: string };

export interface Request {
  readonly method: string;
  readonly path: string;
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
  readonly timeoutMs: number;
}

const connections = { keepAlive: true, maxSockets: 256 };
const agent = new Agent(connections);
let secureAgent = new SecureAgent(connections);

/** Makes new connections trust only these CAs. Open connections are not affected. */
export function trust(...authorities: readonly string[]): void {
  secureAgent = new SecureAgent({ ...connections, ca: [...authorities] });
}

/** Sends one request to one node, without retries. Never rejects: failures are described by the reply. */
export function send(url: string, { method, path, body, headers, timeoutMs }: Request): Promise<Reply> {
  return new Promise((resolve) => {
    const text = body === undefined ? undefined : JSON.stringify(body);
    const isSecure = url.startsWith('https:');
    const outgoing = (isSecure ? requestSecurely : request)(`${url}${path}`, {
      method,
      agent: isSecure ? secureAgent : agent,
      headers: {
        ...headers,
        ...(text !== undefined && { 'content-type': 'application/json', 'content-length': Buffer.byteLength(text) }),
      },
    });
    const timer = setTimeout(() => outgoing.destroy(new Error(`no response within ${timeoutMs} ms`)), timeoutMs);
    const done = (reply: Reply): void => {
      clearTimeout(timer);
      resolve(reply);
    };
    outgoing.once('error', (error: NodeJS.ErrnoException) =>
      done(error.code === 'ECONNREFUSED' ? { type: 'refused' } : { type: 'lost', reason: error.message }),
    );
    outgoing.once('response', (incoming) => {
      const chunks: Buffer[] = [];
      incoming.on('data', (chunk: Buffer) => chunks.push(chunk));
      incoming.once('error', (error) => done({ type: 'lost', reason: error.message }));
      incoming.once('close', () => {
        if (!incoming.complete) return done({ type: 'lost', reason: 'incomplete response' });
        const status = incoming.statusCode ?? 0;
        done({ type: 'response', status, body: parseBody(Buffer.concat(chunks)), headers: incoming.headers });
      });
    });
    outgoing.end(text);
  });
}

function parseBody(bytes: Buffer): Readonly<Record<string, unknown>> {
  try {
    return bytes.length === 0 ? {} : (JSON.parse(bytes.toString('utf8')) as Record<string, unknown>);
  } catch {
    return { unreadable: bytes.toString('utf8').slice(0, 200) };
  }
}

/** Whether the request was definitely not executed, and may succeed if retried. */
export const isRetryable = (reply: Reply): boolean =>
  reply.type === 'refused' || (reply.type === 'response' && reply.status === 503);

/** Whether the request may have been executed although the reply does not confirm it. */
export const isAmbiguous = (reply: Reply): boolean =>
  reply.type === 'lost' || (reply.type === 'response' && reply.status === 504);

/** Formats a reply for failure messages. */
export function replyText(reply: Reply): string {
  if (reply.type === 'response') return `${reply.status} ${JSON.stringify(reply.body)}`;
  return reply.type === 'lost' ? reply.reason : 'connection refused';
}

/** The log index that a response reflects. */
export const indexOf = ({ headers }: NodeResponse): number => Number(headers['x-config-index']);

export const codeOf = ({ body }: NodeResponse): string => String(body['code']);
