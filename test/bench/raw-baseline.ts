import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';

export interface RawServer {
  readonly url: string;
  readonly pid: number;
  readonly close: () => void;
}

export interface RawResponse {
  /** Alternating names and values. */
  readonly headers: string[];
  readonly body: string;
}

/** Node adds these headers itself. */
const automaticHeaders: readonly string[] = ['date', 'connection', 'keep-alive'];
const minimalHeaders: readonly string[] = ['content-type', 'content-length'];

/** Fetches the uncompressed response, as the load generators receive it. */
export async function captureResponse(url: string): Promise<RawResponse> {
  const response = await fetch(url, { headers: { 'accept-encoding': 'identity' } });
  const headers = [...response.headers].filter(([name]) => !automaticHeaders.includes(name));
  return { headers: headers.flat(), body: await response.text() };
}

/** Keeps the body and only the headers that a client needs to read it. */
export const withMinimalHeaders = ({ headers, body }: RawResponse): RawResponse => ({
  headers: headers.filter((_, index) => minimalHeaders.includes(headers[index - (index % 2)] ?? '')),
  body,
});

/** Starts a plain `node:http` server that returns this response to every request. */
export async function startRawServer(response: RawResponse): Promise<RawServer> {
  const child = fork(join(__dirname, 'raw-server.js'));
  child.send(response);
  const [url] = (await once(child, 'message')) as [string];
  return { url, pid: child.pid ?? 0, close: () => child.disconnect() };
}
