import type { IncomingMessage } from 'node:http';

/** A host (RFC 3986, 3.2.2) with an optional port. May be empty if the request target has no host. */
const hostPattern = /^(?:\[[0-9A-Fa-f:.]+\]|[A-Za-z0-9._~!$&'()*+,;=%-]*)(?::\d*)?$/;

/** Cached, because almost all requests have the same Host. */
let lastValidHost = '';

/** RFC 9112, 3.2 requires exactly one valid Host header. Node keeps the first of several and does not validate it. */
export function hasValidHost({ httpVersion, headers: { host }, rawHeaders }: IncomingMessage): boolean {
  if (host === undefined) return httpVersion !== '1.1';
  let count = 0;
  for (let index = 0; index < rawHeaders.length; index += 2) {
    const name = rawHeaders[index];
    if (name?.length === 4 && name.toLowerCase() === 'host') count++;
  }
  if (count !== 1 || (host !== lastValidHost && !hostPattern.test(host))) return false;
  lastValidHost = host;
  return true;
}
