import { randomUUID } from 'node:crypto';
import { eventually } from '../../support/eventually';
import { patienceMs } from '../patience';
import type { Answer, Reply } from './request';
import { isAmbiguous, isRetryable, replyText, send } from './request';

export const adminEmail = 'admin@example.com';
export const adminPassword = 'correct horse battery';

const timeoutMs = 5_000;
/** Password verification is deliberately slow. */
const loginMs = 20_000;

export interface Ask {
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
  readonly timeoutMs?: number;
}

/** A client that acts as the system administrator. An access token from one node is valid on all of them. */
export class Administrator {
  #token = '';

  constructor(
    /** Returns the URLs of the nodes to use. */
    private readonly urls: () => readonly string[],
    private readonly password: () => string = () => adminPassword,
  ) {}

  get authorization(): Readonly<Record<string, string>> {
    return { authorization: `Bearer ${this.#token}` };
  }

  async logIn(): Promise<void> {
    this.#token = (await this.newTokens()).accessToken;
  }

  /** Logs in and returns the tokens, without storing them. */
  async newTokens(): Promise<{ readonly accessToken: string; readonly refreshToken: string }> {
    const body = { email: adminEmail, password: this.password() };
    const answer = await this.#untilAnswered((url) =>
      send(url, { method: 'POST', path: '/v1/auth/login', body, timeoutMs: loginMs }),
    );
    return { accessToken: String(answer.body['accessToken']), refreshToken: String(answer.body['refreshToken']) };
  }

  /** Sends one request to one node. */
  send(url: string, method: string, path: string, ask: Ask = {}): Promise<Reply> {
    const headers = { ...this.authorization, ...ask.headers };
    return send(url, { method, path, body: ask.body, headers, timeoutMs: ask.timeoutMs ?? timeoutMs });
  }

  /**
   * Tries the nodes in turn until one responds. An idempotency key ensures that a retried write is applied only once.
   */
  async do(method: string, path: string, body?: unknown): Promise<Answer['body']> {
    const headers: Record<string, string> = method === 'GET' ? {} : { 'idempotency-key': randomUUID() };
    return (await this.#untilAnswered((url) => this.send(url, method, path, { body, headers }), `${method} ${path}`))
      .body;
  }

  async #untilAnswered(ask: (url: string) => Promise<Reply>, what = 'logging in'): Promise<Answer> {
    const find = async (seen: (text: string) => string): Promise<Answer | undefined> => {
      for (const url of this.urls()) {
        const reply = await ask(url);
        if (reply.type === 'answer' && reply.status < 300) return reply;
        const text = seen(replyText(reply));
        if (!isRetryable(reply) && !isAmbiguous(reply)) throw new Error(`${what}: ${text}`);
      }
      return undefined;
    };
    return eventually(what, find, patienceMs);
  }
}
