import type { IncomingHttpHeaders } from 'node:http';
import { hostIn, isLoopback } from './listen-address';
import { RefusedRequest } from './refused-request';

/**
 * Rejects requests from web pages. A local browser can reach the port, and DNS rebinding would let a page read the
 * response. Such a request carries the page's host name in its Host header.
 */
export function refuseWebPages(headers: IncomingHttpHeaders, onLoopback: boolean): void {
  const { host = '', origin, 'sec-fetch-site': site } = headers;
  if (onLoopback && !isLocalName(host))
    refuse(`Host ${JSON.stringify(host.slice(0, 100))} is not allowed. Use 127.0.0.1, [::1] or localhost.`);
  // Pages also send requests without Origin, for example for images. Sec-Fetch-Site is "none" when the user types the
  // URL.
  if (origin !== undefined || (site !== undefined && site !== 'none'))
    refuse('Requests from web pages are not allowed (detected by the Origin or Sec-Fetch-Site header).');
}

function isLocalName(host: string): boolean {
  const name = hostIn(host);
  return name.toLowerCase() === 'localhost' || isLoopback(name);
}

function refuse(message: string): never {
  throw new RefusedRequest(403, 'forbidden', message);
}
