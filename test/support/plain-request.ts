import { request } from 'node:http';

export interface Sent {
  readonly method: string;
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | undefined;
}

export interface PlainAnswer {
  readonly status: number;
  /** Includes the headers. */
  readonly text: string;
  readonly body: string;
}

/**
 * Like `fetch`, but allows any header and method. A response that has not ended after `timeoutMs` is returned as it is.
 */
export function send(url: string, { method, path, headers = {}, body }: Sent, waitsMs: number): Promise<PlainAnswer> {
  return new Promise((resolve, reject) => {
    const asked = request(url, { method: method.toUpperCase(), path, headers, agent: false }, (answer) => {
      let text = '';
      const done = (): void => {
        const head = JSON.stringify(answer.rawHeaders);
        resolve({ status: answer.statusCode ?? 0, text: `${head}\n${text}`, body: text });
      };
      const late = setTimeout(() => (done(), asked.destroy()), waitsMs);
      answer.setEncoding('latin1').on('data', (part: string) => (text += part));
      answer.on('close', () => (clearTimeout(late), done()));
    });
    asked.on('error', reject);
    asked.end(body);
  });
}
