import { type ServerResponse, validateHeaderName, validateHeaderValue } from 'node:http';

/** The headers that differ between responses, as alternating names and values in the order they are sent. */
export type VaryingHeaders = readonly string[];

/** Node.js stores the response head in `_header` between `writeHead` and sending it. */
type ResponseInternals = ServerResponse & { _header?: string | null; readonly _keepAliveTimeout?: number };

const statusLines = { 200: 'HTTP/1.1 200 OK\r\n', 304: 'HTTP/1.1 304 Not Modified\r\n' } as const;

/** Up to this size, the head and body are sent as one string. Copying a larger body is not worth it. */
const maxInlineBodyBytes = 4 * 1024;

let cachedSecond = 0;
let cachedDateHeader = '';

/** Returns the Date header (RFC 9110, section 6.6.1), cached for the current second. */
function dateHeader(): string {
  const now = Date.now();
  if (now - cachedSecond < 1000 && now >= cachedSecond) return cachedDateHeader;
  cachedSecond = now - (now % 1000);
  return (cachedDateHeader = `Date: ${new Date(cachedSecond).toUTCString()}\r\n`);
}

/**
 * Writes the response head as a preformatted string. `writeHead` validates every character of every header on every
 * request. Here, almost all headers are constants validated at startup, and the rest are numbers, numeric ETags and a
 * validated request ID. Unusual cases, such as a connection that will be closed, fall back to `writeHead`.
 */
export class ResponseWriter {
  readonly #constantHeaderText: string;

  constructor(private readonly constantHeaders: readonly string[]) {
    let text = '';
    for (let i = 0; i < constantHeaders.length; i += 2) {
      const [name = '', value = ''] = constantHeaders.slice(i);
      validateHeaderName(name);
      validateHeaderValue(name, value);
      text += `${name}: ${value}\r\n`;
    }
    this.#constantHeaderText = text;
  }

  /** Pass undefined as `body` for a HEAD request. */
  write(response: ServerResponse, status: 200 | 304, varying: VaryingHeaders, body: Buffer | undefined): void {
    if (!this.#tryWriteHead(response, status, varying))
      response.writeHead(status, [...this.constantHeaders, ...varying]);
    if (body === undefined) response.end();
    else if (body.length > maxInlineBodyBytes) response.end(body);
    // Node concatenates a string body with the head and writes both at once. Latin-1 maps each byte to one character.
    else response.end(body.toString('latin1'), 'latin1');
  }

  #tryWriteHead(response: ResponseInternals, status: 200 | 304, varying: VaryingHeaders): boolean {
    const { _keepAliveTimeout: keepAliveMs } = response;
    if (response._header !== null || keepAliveMs === undefined || keepAliveMs < 1000) return false;
    if (!response.shouldKeepAlive || response.hasHeader('Connection')) return false;
    let head = statusLines[status] + this.#constantHeaderText;
    for (let i = 0; i < varying.length; i += 2) head += `${varying[i]}: ${varying[i + 1]}\r\n`;
    response.statusCode = status;
    response._header = `${head}${dateHeader()}Connection: keep-alive\r\nKeep-Alive: timeout=${Math.floor(keepAliveMs / 1000)}\r\n\r\n`;
    return true;
  }
}
