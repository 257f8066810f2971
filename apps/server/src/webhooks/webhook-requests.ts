import { Injectable, type OnModuleDestroy } from '@nestjs/common';
import { Agent as HttpAgent, type IncomingMessage } from 'node:http';
import { Agent as HttpsAgent } from 'node:https';
import { type Agents, beginRequest } from '../../../../libs/client/src/http/outgoing-request';
import { proxyAgents } from '../common/http/outbound-proxy';
import { release } from '../common/release';
import { Rejected } from '../common/problems/rejected';
import { ipLiteralOf } from './address.rules';
import { parseRetryAfter } from './retries.rules';
import { WebhookTargets } from './webhook-targets';

/** Covers everything from the DNS lookup to the end of the response. */
const timeoutMs = 15_000;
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
  readonly #inFlight = new Set<AbortController>();
  #isStopped = false;
  /** These connect only to addresses that `targets` has checked. */
  readonly #directAgents: Agents;

  constructor(private readonly targets: WebhookTargets) {
    const options = { keepAlive: true, maxFreeSockets: 1, timeout: idleTimeoutMs, lookup: targets.lookup };
    this.#directAgents = { 'http:': new HttpAgent(options), 'https:': new HttpsAgent(options) };
  }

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
    for (const controller of this.#inFlight) controller.abort();
    this.#directAgents['http:'].destroy();
    this.#directAgents['https:'].destroy();
  }

  #send(url: URL, headers: Readonly<Record<string, string>>, body: string, isRetry = false): Promise<AttemptResult> {
    const proxy = this.targets.proxyFor(url);
    const controller = new AbortController();
    const options = {
      method: 'POST',
      proxy,
      agents: proxy ? proxyAgents : this.#directAgents,
      signal: controller.signal,
      tls: {},
      keepsProcessAlive: true,
      headers: {
        'content-type': 'application/json',
        'content-length': Buffer.byteLength(body),
        'user-agent': `Config-Guardian/${release}`,
        ...headers,
      },
    };
    return new Promise((resolve) => {
      const request = beginRequest(url, options);
      const timer = setTimeout(() => controller.abort(), timeoutMs);
      this.#inFlight.add(controller);
      const finish = (outcome: AttemptResult | Promise<AttemptResult>): void => {
        clearTimeout(timer);
        this.#inFlight.delete(controller);
        resolve(outcome);
      };
      request.once('response', (response) => {
        resolve({ result: String(response.statusCode), pauseMs: parseRetryAfter(response, Date.now()) });
        discard(response);
      });
      request.on('error', (error: NodeJS.ErrnoException) => {
        if (controller.signal.aborted) return finish({ result: 'timeout' });
        // The receiver closed the idle connection before it saw the message, so retry once.
        const isStale = request.reusedSocket && error.code === 'ECONNRESET' && !isRetry;
        finish(isStale ? this.#send(url, headers, body, true) : { result: codeOf(error) });
      });
      request.once('close', () => finish({ result: 'closed' }));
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
