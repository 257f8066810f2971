import type { IncomingHttpHeaders } from 'node:http';
import { parseHost, isLoopback } from './listen-address';
import { RequestError } from './request-error';

/**
 * Rejects requests from web pages. A local browser can reach the port, and DNS rebinding would let a page read the
 * response. Such a request carries the page's host name in its Host header.
 */
export function rejectWebPages(headers: IncomingHttpHeaders, onLoopback: boolean): void {
  const { host = '', origin, 'sec-fetch-site': site } = headers;
  if (onLoopback && !isLocalName(host))
    forbid(`Host ${JSON.stringify(host.slice(0, 100))} is not allowed. Use 127.0.0.1, [::1] or localhost.`);
  // Pages also send requests without Origin, for example for images. Sec-Fetch-Site is "none" when the user types the
  // URL.
  if (origin !== undefined || (site !== undefined && site !== 'none'))
    forbid('Requests from web pages are not allowed (detected by the Origin or Sec-Fetch-Site header).');
}

/** Clients repeat one Host header, and checking an address costs more than the rest of a read. */
let lastLocalHost = 'localhost';

function isLocalName(host: string): boolean {
  if (host === lastLocalHost) return true;
  const name = parseHost(host);
  const isLocal = name.toLowerCase() === 'localhost' || isLoopback(name);
  if (isLocal) lastLocalHost = host;
  return isLocal;
}

function forbid(message: string): never {
  throw new RequestError(403, 'forbidden', message);
}
