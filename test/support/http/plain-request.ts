import { request } from 'node:http';

export interface PlainRequest {
  readonly method: string;
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | undefined;
}

export interface PlainResponse {
  readonly status: number;
  /** Includes the headers. */
  readonly text: string;
  readonly body: string;
}

/**
 * Like `fetch`, but allows any header and method. A response that has not ended after `timeoutMs` is returned as it is.
 */
export function send(
  url: string,
  { method, path, headers = {}, body }: PlainRequest,
  timeoutMs: number,
): Promise<PlainResponse> {
  return new Promise((resolve, reject) => {
    const outgoing = request(url, { method: method.toUpperCase(), path, headers, agent: false }, (response) => {
      let text = '';
      const done = (): void => {
        const head = JSON.stringify(response.rawHeaders);
        resolve({ status: response.statusCode ?? 0, text: `${head}\n${text}`, body: text });
      };
      const timer = setTimeout(() => (done(), outgoing.destroy()), timeoutMs);
      response.setEncoding('latin1').on('data', (part: string) => (text += part));
      response.on('close', () => (clearTimeout(timer), done()));
    });
    outgoing.on('error', reject);
    outgoing.end(body);
  });
}
