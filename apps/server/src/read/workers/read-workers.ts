import { Inject, Injectable } from '@nestjs/common';
import type { OnModuleDestroy } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import type { Server } from 'node:http';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ENVIRONMENT } from '../../common/settings/env';
import type { Environment } from '../../common/settings/env';
import { limitConnections, boundsOf } from '../../common/http/bounded-connections';
import { problemToldEvent } from '../../common/http/unreadable-requests';
import { Certificates } from '../../common/tls/certificates';
import { fastReadSettings } from '../fast/plain-requests';
import { readForwardedAddresses } from './caller-address';
import { ConnectionBalancer } from './connection-balancer';
import type { FromNode, FromWorker } from './messages';
import { tracesTarget } from '../../common/settings/otlp-target';
import type { ReadCounts } from './read-counts';
import { ReadFeed } from './read-feed';
import { takeBack } from './returned-connection';
import type { WorkerEnd } from './supervised-worker';
import { SupervisedWorker } from './supervised-worker';
import type { WorkerChannel } from './worker-channel';

const leastUnsentBytes = 64 * 1024 ** 2;

/**
 * The pool of processes that share the port and serve reads. They start and stop with the node, and are restarted if
 * they die.
 */
@Injectable()
export class ReadWorkers implements OnModuleDestroy {
  readonly #workers: SupervisedWorker[] = [];
  readonly #onCounts: ((counts: ReadCounts) => void)[] = [];
  #restarts = 0;
  #answered = 0;
  #directory: string | undefined;
  readonly #balancer = new ConnectionBalancer(this.#workers);
  /** Applies the node's connection limits to a connection that a worker has handed back. */
  readonly #limit: (connection: Socket) => void;
  #onEnded: (() => void) | undefined;

  constructor(
    private readonly feed: ReadFeed,
    private readonly logger: PinoLogger,
    private readonly certificates: Certificates,
    @Inject(ENVIRONMENT) private readonly environment: Environment,
  ) {
    this.#limit = limitConnections(boundsOf(environment));
    certificates.api?.onChange((keyPair) => {
      for (const worker of this.#workers) worker.show(keyPair);
    });
  }

  /** The number of workers that accept connections. */
  get living(): number {
    return this.#workers.filter(({ isListening }) => isListening).length;
  }

  /** The number of reads that workers served without forwarding. */
  get answered(): number {
    return this.#answered;
  }

  get restarts(): number {
    return this.#restarts;
  }

  /** The listener receives the reads that a worker has served since its last report. */
  onCounts(listener: (counts: ReadCounts) => void): void {
    this.#onCounts.push(listener);
  }

  /**
   * Makes the node listen on a Unix socket that only this OS user can access, and hands the connections on its port to
   * the workers. Resolves with the port, or rejects if it cannot be bound.
   */
  async listen(server: Server): Promise<number> {
    this.#directory = mkdtempSync(join(tmpdir(), 'config-guardian-'));
    const nodePath = join(this.#directory, 'node');
    readForwardedAddresses(server, this.certificates.api !== undefined);
    // These connections come from workers. Closing one as a request arrives would lose that request.
    server.keepAliveTimeout = 0;
    await once(server.listen(nodePath), 'listening');
    // Start them one at a time, because the machine is already busy starting the node.
    for (let n = 0; n < this.environment.readWorkers; n++) await this.#startOne(server, this.#directory, n);
    try {
      return await this.#balancer.listen(this.environment.port, this.environment.host, this.logger);
    } catch (error) {
      await this.stop();
      throw error;
    }
  }

  /** Resolves when all workers have finished their in-flight requests and exited. */
  stop(): Promise<void> {
    this.#balancer.close();
    for (const worker of this.#workers) worker.stop();
    return new Promise((resolve) => {
      this.#onEnded = resolve;
      this.#tellEnded();
    });
  }

  kill(): void {
    this.#balancer.close();
    for (const worker of this.#workers) {
      worker.stop();
      worker.kill();
    }
    if (this.#directory !== undefined) rmSync(this.#directory, { recursive: true, force: true });
  }

  onModuleDestroy(): void {
    this.kill();
  }

  #startOne(server: Server, directory: string, place: number): Promise<void> {
    const { readWorkers, maxContentBytes, rateLimitRead, rateLimitAddress } = this.environment;
    let processes = 0;
    return new Promise((resolve) => {
      const settings = (): FromNode => ({
        type: 'settings',
        settings: {
          ...fastReadSettings(this.environment),
          nodePath: join(directory, 'node'),
          // Unique per process, because the previous one may have left its socket file behind.
          ownPath: join(directory, `worker-${place}-${++processes}`),
          limitsReads: rateLimitRead !== null || rateLimitAddress !== null,
          tracesReads: tracesTarget(this.environment) !== null,
          bounds: boundsOf(this.environment, readWorkers),
          keepAliveMs: this.environment.keepAliveMs,
          keyPair: this.certificates.api?.current ?? null,
        },
      });
      const worker = new SupervisedWorker({
        settings,
        // Leaves room for several configs of the maximum size.
        mostUnsentBytes: Math.max(leastUnsentBytes, 4 * maxContentBytes),
        onStart: (channel) => this.feed.add(channel),
        onMessage: (channel, message) => this.#onMessage(channel, message, server),
        onReturn: (connection, returned) => {
          this.#limit(connection);
          if (!connection.destroyed) takeBack(server, connection, returned);
        },
        onFree: () => {
          resolve();
          this.#balancer.assign();
        },
        isAnyAlive: () => this.#workers.some(({ isAlive }) => isAlive),
        onEnd: (channel, end) => this.#onEnd(channel, end),
      });
      this.#workers.push(worker);
      worker.start();
    });
  }

  #onMessage(channel: WorkerChannel, message: FromWorker, server: Server): void {
    switch (message.type) {
      case 'confirm':
        return this.feed.confirm(channel, message.question, message.level);
      case 'counts':
        return this.#count(message.counts);
      case 'log':
        return this.logger.logger.info(message.line, message.message);
      case 'problem':
        return void server.emit(problemToldEvent, message.code);
      case 'listening':
      case 'taken':
        return;
    }
  }

  #count(counts: ReadCounts): void {
    for (const { count } of counts) this.#answered += count;
    for (const listener of this.#onCounts) listener(counts);
  }

  #onEnd(channel: WorkerChannel | undefined, { processId, code, signal, reason, restartInMs }: WorkerEnd): void {
    if (channel) this.feed.remove(channel);
    this.#balancer.assign();
    if (restartInMs !== undefined) {
      this.#restarts += 1;
      this.logger.warn({ processId, code, signal, reason, restartInMs }, 'read worker exited, restarting it');
    }
    this.#tellEnded();
  }

  #tellEnded(): void {
    if (this.#workers.every(({ isAlive }) => !isAlive)) this.#onEnded?.();
  }
}
