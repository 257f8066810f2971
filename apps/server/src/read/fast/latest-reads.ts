import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { hashApiKey, isAsLongAsApiKey } from '../../projects/api-key';
import type { FastTarget } from './fast-target';
import { fastTarget } from './fast-target';

/** The target of a fast read, and the hash used to look up its API key. */
export interface AskedRead {
  readonly target: FastTarget;
  readonly keyHash: string;
}

interface LatestRead extends AskedRead {
  readonly url: string | undefined;
  readonly header: string | readonly string[] | undefined;
}

const latest = Symbol('last parsed read');
type ReadingSocket = Socket & { [latest]?: LatestRead };

/**
 * Parses a fast read, or returns undefined if the routes must handle the request. A service typically reuses one
 * connection and API key, and often reads the same config, so the last parsed URL and key hash are cached on the
 * socket. This saves about 3% of the time of a read. The cache is per connection, so comparison timing cannot leak
 * another client's key.
 */
export function askedRead(request: IncomingMessage): AskedRead | undefined {
  const { method, url, headers } = request;
  const socket = request.socket as ReadingSocket;
  const known = socket[latest];
  const header = headers['x-api-key'];
  if (known !== undefined && known.url === url && known.header === header && method === 'GET') return known;
  const target = fastTarget(request);
  if (target === undefined || !isAsLongAsApiKey(target.apiKey)) return undefined;
  const keyHash = known?.target.apiKey === target.apiKey ? known.keyHash : hashApiKey(target.apiKey);
  const read: LatestRead = { target, keyHash, url, header };
  socket[latest] = read;
  return read;
}
