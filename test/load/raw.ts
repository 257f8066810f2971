import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';

export interface RawServer {
  readonly url: string;
  readonly pid: number;
  readonly close: () => void;
}

export interface RawAnswer {
  /** Alternating names and values. */
  readonly headers: string[];
  readonly body: string;
}

/** Node adds these headers itself. */
const ownHeaders: readonly string[] = ['date', 'connection', 'keep-alive'];
const fewestHeaders: readonly string[] = ['content-type', 'content-length'];

/** Fetches the uncompressed response, as the load generators receive it. */
export async function answerOf(url: string): Promise<RawAnswer> {
  const response = await fetch(url, { headers: { 'accept-encoding': 'identity' } });
  const headers = [...response.headers].filter(([name]) => !ownHeaders.includes(name));
  return { headers: headers.flat(), body: await response.text() };
}

/** Keeps the body and only the headers that a client needs to read it. */
export const withFewestHeaders = ({ headers, body }: RawAnswer): RawAnswer => ({
  headers: headers.filter((_, at) => fewestHeaders.includes(headers[at - (at % 2)] ?? '')),
  body,
});

/** Starts a plain `node:http` server that returns this response to every request. */
export async function rawServer(answer: RawAnswer): Promise<RawServer> {
  const child = fork(join(__dirname, 'raw-server.js'));
  child.send(answer);
  const [url] = (await once(child, 'message')) as [string];
  return { url, pid: child.pid ?? 0, close: () => child.disconnect() };
}
