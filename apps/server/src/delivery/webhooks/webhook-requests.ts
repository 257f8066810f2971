import { Injectable } from '@nestjs/common';
import type { OnModuleDestroy } from '@nestjs/common';
import type { ClientRequest, IncomingMessage, RequestOptions } from 'node:http';
import { Agent as HttpAgent, request as requestHttp } from 'node:http';
import { Agent as HttpsAgent, request as requestHttps } from 'node:https';
import { release } from '../../common/release';
import { Rejected } from '../../common/problems/rejected';
import { ipLiteralOf } from './address.rules';
import { parseRetryAfter } from './retries.rules';
import { WebhookTargets } from './webhook-targets';

/** Covers everything from the DNS lookup to the end of the response. */
const timeoutMs = 15_000;
const maxHeaderBytes = 16 * 1024;
/** The connection is closed if the response body is longer. */
const maxBodyBytes = 64 * 1024;
const idleTimeoutMs = 4_000;

export interface AttemptResult {
  /** The response status code, or an error code if there was no response. */
  readonly result: string;
  /** The receiver's Retry-After, in milliseconds. */
  readonly pauseMs?: number | undefined;
  /** Milliseconds until the response arrived or the attempt failed. */
  readonly durationMs?: number;
}

/** Sends a message to a receiver. Redirects are not followed. */
@Injectable()
export class WebhookRequests implements OnModuleDestroy {
  readonly #inFlight = new Set<ClientRequest>();
  #isStopped = false;
  readonly #agents = {
    'http:': new HttpAgent({ keepAlive: true, maxFreeSockets: 1, timeout: idleTimeoutMs }),
    'https:': new HttpsAgent({ keepAlive: true, maxFreeSockets: 1, timeout: idleTimeoutMs }),
  };

  constructor(private readonly targets: WebhookTargets) {}

  /**
   * Posts a message and never rejects. During shutdown the promise never resolves either, because an aborted request
   * would look like a receiver failure.
   */
  async post(address: string, headers: Readonly<Record<string, string>>, body: string): Promise<AttemptResult> {
    const outcome = this.#isStopped ? undefined : await this.#post(address, headers, body);
    return outcome === undefined || this.#isStopped ? new Promise(() => undefined) : outcome;
  }

  async #post(address: string, headers: Readonly<Record<string, string>>, body: string): Promise<AttemptResult> {
    try {
      const url = this.targets.urlOf(address);
      // `lookup` checks host names when connecting. IP literals skip it, so they are checked here.
      if (ipLiteralOf(url.hostname) !== undefined) await this.targets.addressesOf(url.hostname);
      return await this.#send(url, headers, body);
    } catch (error) {
      return { result: codeOf(error) };
    }
  }

  onModuleDestroy(): void {
    this.#isStopped = true;
    for (const request of this.#inFlight) request.destroy();
    for (const agent of Object.values(this.#agents)) agent.destroy();
  }

  #send(url: URL, headers: Readonly<Record<string, string>>, body: string, isRetry = false): Promise<AttemptResult> {
    const isSecure = url.protocol === 'https:';
    const options: RequestOptions = {
      method: 'POST',
      agent: this.#agents[isSecure ? 'https:' : 'http:'],
      lookup: this.targets.lookup,
      maxHeaderSize: maxHeaderBytes,
      headers: {
        'content-type': 'application/json',
        'content-length': Buffer.byteLength(body),
        'user-agent': `Config-Guardian/${release}`,
        ...headers,
      },
    };
    return new Promise((resolve) => {
      const request = (isSecure ? requestHttps : requestHttp)(url, options);
      const timer = setTimeout(() => request.destroy(Object.assign(new Error(), { code: 'timeout' })), timeoutMs);
      this.#inFlight.add(request);
      request.once('response', (response) => {
        resolve({ result: String(response.statusCode), pauseMs: parseRetryAfter(response, Date.now()) });
        discard(response);
      });
      request.once('error', (error: NodeJS.ErrnoException) => {
        // The receiver closed the idle connection before it saw the message, so retry once.
        const isStale = request.reusedSocket && error.code === 'ECONNRESET' && !isRetry;
        resolve(isStale ? this.#send(url, headers, body, true) : { result: codeOf(error) });
      });
      request.once('close', () => {
        clearTimeout(timer);
        this.#inFlight.delete(request);
        resolve({ result: 'closed' });
      });
      request.end(body);
    });
  }
}

function discard(response: IncomingMessage): void {
  let bytes = 0;
  response.on('error', () => undefined);
  response.on('data', (chunk: Buffer) => {
    bytes += chunk.length;
    if (bytes > maxBodyBytes) response.destroy();
  });
}

const codeOf = (error: unknown): string =>
  error instanceof Rejected ? error.code : ((error as NodeJS.ErrnoException).code ?? 'failed');
