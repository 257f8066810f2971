import { isIP } from 'node:net';
import { type ChainableCommander, Redis } from 'ioredis';
import { backoffMs, withJitter } from '@config-guardian/values';
import type { Circuit } from '../../common/resilience/circuit';
import { inSpan } from '../../common/tracing';

export interface RedisOptions {
  readonly url: string;
  /** The CA certificates for verifying Redis, in PEM format. */
  readonly ca: string | null;
  /** The connection's name in Redis's client list. */
  readonly name: string;
}

/** Close the connection if Redis does not reply in time. Nothing else detects a dead peer. */
const replyTimeoutMs = 3_000;
const maxBackoffMs = 3_000;
/** How long to wait for a connection to close after disconnecting. */
const disconnectTimeoutMs = 100;

/**
 * A Redis connection that reconnects automatically. While it is down, commands fail immediately instead of queueing.
 */
export class RedisConnection {
  readonly #client: Redis;
  #hasFirstAttemptEnded = false;
  #lastError: string | undefined;

  constructor(
    { url, ca, name }: RedisOptions,
    private readonly circuit: Circuit,
  ) {
    this.#client = new Redis(url, {
      lazyConnect: true,
      enableOfflineQueue: false,
      maxRetriesPerRequest: 0,
      autoResendUnfulfilledCommands: false,
      connectTimeout: replyTimeoutMs,
      socketTimeout: replyTimeoutMs,
      disconnectTimeout: disconnectTimeoutMs,
      connectionName: name,
      disableClientInfo: true,
      retryStrategy: (times) => withJitter(backoffMs(times, 50, maxBackoffMs), Math.random),
      ...tlsOptions(url, ca),
    });
    for (const event of ['ready', 'close']) this.#client.on(event, () => (this.#hasFirstAttemptEnded = true));
    this.#client.on('close', () => dropStaleTimer(this.#client));
    // Subscribers react to `close`. Without this listener, ioredis would print the error.
    this.#client.on('error', (error: Error) => (this.#lastError = withoutArguments(error).message));
  }

  /** Whether Redis is connected and its circuit is closed. */
  get isHealthy(): boolean {
    return this.#client.status === 'ready' && this.circuit.status === 'closed';
  }

  /** Whether Redis is known to be down. False during the first connection attempt. */
  get isUnavailable(): boolean {
    return this.#hasFirstAttemptEnded && !this.isHealthy;
  }

  /** The last Redis or connection error, or a generic reason if there was none. */
  get lastError(): string {
    return this.#lastError ?? (this.#client.status === 'ready' ? 'timed out' : 'the connection closed');
  }

  get client(): Redis {
    return this.#client;
  }

  /** Starts connecting without waiting for the result, because Redis may be unavailable. */
  connect(): void {
    this.#client.connect().catch(() => undefined);
  }

  end(): void {
    this.#client.disconnect();
  }

  /** Calls the listener after each successful connection. The listener must not throw. */
  onReady(listener: () => void): void {
    this.#client.on('ready', listener);
  }

  /** Calls the listener when `isHealthy` may have changed. The listener must not throw. */
  onChange(listener: () => void): void {
    this.#client.on('ready', listener).on('close', listener);
    this.circuit.onChange(listener);
  }

  /** Rejects when Redis returns an error or is unavailable. */
  run<Result>(commands: (client: Redis) => Promise<Result>): Promise<Result> {
    const { use } = this.circuit.options;
    const send = (): Promise<Result> => this.#recordError(commands(this.#client));
    return this.circuit.run(() => inSpan(`redis ${use}`, { 'db.system.name': 'redis' }, send));
  }

  async #recordError<Result>(reply: Promise<Result>): Promise<Result> {
    try {
      const result = await reply;
      this.#lastError = undefined;
      return result;
    } catch (error) {
      const redacted = withoutArguments(error);
      // While disconnected, keep the error that caused the disconnect: it says more than "not connected".
      if (this.#client.status === 'ready') this.#lastError = redacted.message;
      throw redacted;
    }
  }

  /** Pipelines the commands. Rejects if any of them fails. */
  runAll(commands: (pipeline: ChainableCommander) => void): Promise<readonly unknown[]> {
    return this.run(async (client) => {
      const pipeline = client.pipeline();
      commands(pipeline);
      const replies = (await pipeline.exec()) ?? [];
      return replies.map(([error, reply]) => {
        if (error) throw error;
        return reply;
      });
    });
  }
}

/** Sets SNI, which a server with several certificates or a proxy in front of several servers needs. */
function tlsOptions(url: string, ca: string | null) {
  const { protocol, hostname } = new URL(url);
  if (protocol !== 'rediss:') return {};
  // SNI must not be an IP address (RFC 6066, 3).
  const isAddress = hostname.startsWith('[') || isIP(hostname) !== 0;
  return { tls: { ...(ca !== null && { ca }), ...(!isAddress && { servername: hostname }) } };
}

/**
 * Strips command arguments from an error. Redis echoes the arguments of an unknown command, and ioredis attaches those
 * of any failed one; they may be the AUTH password or mirrored configs.
 */
function withoutArguments(error: unknown): Error {
  const { name, message } = error instanceof Error ? error : new Error(String(error));
  return Object.assign(new Error(message.replace(/, with args beginning with[^]*$/, '')), { name });
}

/**
 * Clears a timer that ioredis 5.11 leaves running when a connection closes with a command pending. It would close the
 * next, healthy connection, and keep an otherwise idle process alive.
 */
function dropStaleTimer(client: Redis): void {
  const timers = client as unknown as { socketTimeoutTimer?: NodeJS.Timeout };
  clearTimeout(timers.socketTimeoutTimer);
  timers.socketTimeoutTimer = undefined;
}
