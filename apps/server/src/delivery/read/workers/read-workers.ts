import { Inject, Injectable, type OnModuleDestroy } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import type { Server } from 'node:http';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SETTINGS, type Settings } from '../../../common/settings/settings';
import { limitConnections, connectionLimitsOf } from '../../../common/http/server/connection-limits';
import { problemSentEvent } from '../../../common/http/server/unreadable-requests';
import { Certificates } from '../../../common/tls/certificates';
import { fastReadSettings } from '../fast/plain-requests';
import { readForwardedAddresses } from './caller-address';
import { ConnectionBalancer } from './connection-balancer';
import type { NodeMessage, WorkerMessage } from './messages';
import { tracesTarget } from '../../../common/settings/otlp-target';
import { ApiKeyUsage } from '../api-key-usage';
import type { ReadCounts } from './read-counts';
import { ReadFeed } from './read-feed';
import { adoptConnection } from './returned-connection';
import { SupervisedWorker, type WorkerEnd } from './supervised-worker';
import type { WorkerChannel } from './worker-channel';

const minBacklogBytes = 64 * 1024 ** 2;

/**
 * The pool of processes that share the port and serve reads. They start and stop with the node, and are restarted if
 * they die.
 */
@Injectable()
export class ReadWorkers implements OnModuleDestroy {
  readonly #workers: SupervisedWorker[] = [];
  readonly #countListeners: ((counts: ReadCounts) => void)[] = [];
  #restarts = 0;
  #servedCount = 0;
  #directory: string | undefined;
  readonly #balancer = new ConnectionBalancer(this.#workers);
  /** Applies the node's connection limits to a connection that a worker has handed back. */
  readonly #applyConnectionLimits: (connection: Socket) => void;
  #onAllExited: (() => void) | undefined;

  constructor(
    private readonly feed: ReadFeed,
    private readonly usage: ApiKeyUsage,
    private readonly logger: PinoLogger,
    private readonly certificates: Certificates,
    @Inject(SETTINGS) private readonly settings: Settings,
  ) {
    this.#applyConnectionLimits = limitConnections(connectionLimitsOf(settings));
    certificates.api?.onChange((keyPair) => {
      for (const worker of this.#workers) worker.setKeyPair(keyPair);
    });
  }

  /** The number of workers that accept connections. */
  get listeningCount(): number {
    return this.#workers.filter(({ isListening }) => isListening).length;
  }

  /** The number of reads that workers served without forwarding. */
  get servedCount(): number {
    return this.#servedCount;
  }

  get restarts(): number {
    return this.#restarts;
  }

  /** The listener receives the reads that a worker has served since its last report. */
  onCounts(listener: (counts: ReadCounts) => void): void {
    this.#countListeners.push(listener);
  }

  /**
   * Makes the node listen on a Unix socket that only this OS user can access, and hands the connections on its port to
   * the workers. Resolves with the port, or rejects if it cannot be bound.
   */
  async listen(server: Server): Promise<number> {
    this.#directory = mkdtempSync(join(tmpdir(), 'config-guardian-'));
    const nodeSocketPath = join(this.#directory, 'node');
    readForwardedAddresses(server, this.certificates.api !== undefined);
    // Disable the idle timeout, because these connections come from workers. Closing a connection just as a request
    // arrives would lose that request.
    server.keepAliveTimeout = 0;
    await once(server.listen(nodeSocketPath), 'listening');
    // Start the workers one at a time, because the machine is already busy starting the node.
    for (let n = 0; n < this.settings.readWorkers; n++) await this.#startWorker(server, this.#directory, n);
    try {
      return await this.#balancer.listen(this.settings.port, this.settings.host, this.logger);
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
      this.#onAllExited = resolve;
      this.#notifyIfAllExited();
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

  #startWorker(server: Server, directory: string, slot: number): Promise<void> {
    const { readWorkers, maxContentBytes, rateLimitRead, rateLimitAddress } = this.settings;
    let startCount = 0;
    return new Promise((resolve) => {
      const settings = (): NodeMessage => ({
        type: 'settings',
        settings: {
          ...fastReadSettings(this.settings),
          nodeSocketPath: join(directory, 'node'),
          // Unique per process, because the previous one may have left its socket file behind.
          ownPath: join(directory, `worker-${slot}-${++startCount}`),
          limitsReads: rateLimitRead !== null || rateLimitAddress !== null,
          tracesReads: tracesTarget(this.settings) !== null,
          bounds: connectionLimitsOf(this.settings, readWorkers),
          keepAliveMs: this.settings.keepAliveMs,
          keyPair: this.certificates.api?.current ?? null,
        },
      });
      const worker = new SupervisedWorker({
        settings,
        // Leaves room for several configs of the maximum size.
        maxUnsentBytes: Math.max(minBacklogBytes, 4 * maxContentBytes),
        onStart: (channel) => this.feed.add(channel),
        onMessage: (channel, message) => this.#onMessage(channel, message, server),
        onReturn: (connection, returned) => {
          this.#applyConnectionLimits(connection);
          if (!connection.destroyed) adoptConnection(server, connection, returned);
        },
        onAvailable: () => {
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

  #onMessage(channel: WorkerChannel, message: WorkerMessage, server: Server): void {
    switch (message.type) {
      case 'confirm':
        return this.feed.confirm(channel, message.question, message.level);
      case 'counts':
        for (const apiKey of message.apiKeys)
          for (const [address, count] of apiKey.countsByAddress) this.usage.record(apiKey, address, count);
        return this.#count(message.counts);
      case 'log':
        return this.logger.logger.info(message.line, message.message);
      case 'problem':
        return void server.emit(problemSentEvent, message.code);
      case 'listening':
      case 'taken':
        return;
    }
  }

  #count(counts: ReadCounts): void {
    for (const { count } of counts) this.#servedCount += count;
    for (const listener of this.#countListeners) listener(counts);
  }

  #onEnd(channel: WorkerChannel | undefined, { processId, code, signal, reason, restartInMs }: WorkerEnd): void {
    if (channel) this.feed.remove(channel);
    this.#balancer.assign();
    if (restartInMs !== undefined) {
      this.#restarts += 1;
      this.logger.warn({ processId, code, signal, reason, restartInMs }, 'read worker exited, restarting it');
    }
    this.#notifyIfAllExited();
  }

  #notifyIfAllExited(): void {
    if (this.#workers.every(({ isAlive }) => !isAlive)) this.#onAllExited?.();
  }
}
