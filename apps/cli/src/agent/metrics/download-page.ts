import { get as httpGet, type IncomingMessage } from 'node:http';
import { get as httpsGet } from 'node:https';
import { formatSeconds } from '../delays';

const maxPageMb = 10;
const maxLineLength = 100_000;
const defaultTimeoutMs = 5_000;
const newline = 0x0a;
const headers = {
  Accept: 'text/plain;version=0.0.4,*/*;q=0.1',
  // An SDK in the service does not count Prometheus's scrapes as work.
  'User-Agent': 'Prometheus (cg agent)',
};

export class PageError extends Error {
  constructor(
    readonly kind: 'unreachable' | 'too-large' | 'unusable',
    message: string,
  ) {
    super(message);
  }
}

/**
 * Downloads a service's Prometheus metrics page, and passes on each line as it arrives, so that the whole page is never
 * in memory. Rejects with a `PageError`.
 */
export async function downloadPage(
  url: string,
  onLine: (line: string) => void,
  timeoutMs = defaultTimeoutMs,
): Promise<void> {
  const get = new URL(url).protocol === 'https:' ? httpsGet : httpGet;
  const signal = AbortSignal.timeout(timeoutMs);
  let response: IncomingMessage | undefined;
  try {
    response = await new Promise<IncomingMessage>((resolve, reject) => {
      get(url, { agent: false, headers, signal }, resolve).on('error', reject);
    });
    if (response.statusCode !== 200)
      throw new PageError(
        'unusable',
        `The page returns HTTP ${response.statusCode}. Check the URL, and that the service exposes it.`,
      );
    await readLines(response, onLine);
    // A response without a length appears complete when the timeout closes its connection.
    signal.throwIfAborted();
  } catch (error) {
    if (error instanceof PageError) throw error;
    if (signal.aborted)
      throw new PageError(
        'unusable',
        `The page did not end within ${formatSeconds(timeoutMs)}. Check the URL and the service's load.`,
      );
    const { code = 'no response' } = error as NodeJS.ErrnoException;
    throw new PageError(
      'unreachable',
      `The page cannot be read (${code}). Check the URL, and that the service is running.`,
    );
  } finally {
    response?.destroy();
  }
}

/** Decodes each line separately, because a substring of a decoded chunk would keep that whole chunk in memory. */
async function readLines(response: IncomingMessage, onLine: (line: string) => void): Promise<void> {
  let bytes = 0;
  // This holds the start of a line that continues in the next chunk.
  let partialLine = Buffer.alloc(0);
  for await (const chunk of response as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > maxPageMb * 1e6)
      throw new PageError('too-large', `The page is larger than ${maxPageMb} MB. Expose fewer series.`);
    let start = 0;
    for (let end = chunk.indexOf(newline); end >= 0; end = chunk.indexOf(newline, start)) {
      if (partialLine.length === 0) {
        onLine(chunk.toString('utf8', start, end));
      } else {
        onLine(Buffer.concat([partialLine, chunk.subarray(start, end)]).toString());
        partialLine = Buffer.alloc(0);
      }
      start = end + 1;
    }
    partialLine = Buffer.concat([partialLine, chunk.subarray(start)]);
    if (partialLine.length > maxLineLength)
      throw new PageError(
        'too-large',
        "The page has a line that is too long for Prometheus's text format. Check the URL.",
      );
  }
  onLine(partialLine.toString());
}
