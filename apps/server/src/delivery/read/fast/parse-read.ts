import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { hashApiKey, hasApiKeyLength } from '../../../access/projects/api-key';
import { type FastTarget, parseFastTarget } from './fast-target';

/** The target of a fast read, and the hash used to look up its API key. */
export interface ParsedRead {
  readonly target: FastTarget;
  readonly keyHash: string;
}

interface CachedRead extends ParsedRead {
  readonly url: string | undefined;
  readonly header: string | readonly string[] | undefined;
}

const lastRead = Symbol('last parsed read');
type CachingSocket = Socket & { [lastRead]?: CachedRead };

/**
 * Parses a fast read, or returns undefined if the routes must handle the request. A service typically reuses one
 * connection and API key, and often reads the same config, so the last parsed URL and key hash are cached on the
 * socket. This saves about 3% of the time of a read. The cache is per connection, so comparison timing cannot leak
 * another client's key.
 */
export function parseRead(request: IncomingMessage): ParsedRead | undefined {
  const { method, url, headers } = request;
  const socket = request.socket as CachingSocket;
  const cached = socket[lastRead];
  const header = url?.startsWith('/spring/') ? headers.authorization : headers['x-api-key'];
  if (cached !== undefined && cached.url === url && cached.header === header && method === 'GET') return cached;
  const target = parseFastTarget(request);
  if (target === undefined || !hasApiKeyLength(target.apiKey)) return undefined;
  const keyHash = cached?.target.apiKey === target.apiKey ? cached.keyHash : hashApiKey(target.apiKey);
  const read: CachedRead = { target, keyHash, url, header };
  socket[lastRead] = read;
  return read;
}
