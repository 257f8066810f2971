import type { ChildProcess } from 'node:child_process';
import type { Socket } from 'node:net';
import type { KeyPair } from '../../common/tls/key-pair';
import type { Backend } from './connection-balancer';
import { HandedConnection } from './handed-connection';
import type { FromNode, FromWorker } from './messages';
import type { Returned } from './returned-connection';
import { WorkerChannel } from './worker-channel';
import { forkWorker } from './worker-process';

/** A worker reports its counts twice a second. If it is silent for this many seconds, it is considered hung. */
const mostSilentSeconds = 15;
/** The timeout doubles up to this limit while new workers fail to report. */
const longestStartSeconds = 240;

export interface WorkerParts {
  readonly settings: () => FromNode;
  readonly mostUnsentBytes: number;
  readonly onStart: (channel: WorkerChannel) => void;
  readonly onMessage: (channel: WorkerChannel, message: FromWorker) => void;
  readonly onReturn: (connection: Socket, returned: Returned) => void;
  /** Called when the worker can accept a connection. */
  readonly onFree: () => void;
  /** Whether any worker of the node is alive. */
  readonly isAnyAlive: () => boolean;
  /** `channel` is undefined if the process could not be started. */
  readonly onEnd: (channel: WorkerChannel | undefined, end: WorkerEnd) => void;
}

export interface WorkerEnd {
  readonly processId: number | undefined;
  readonly code: number | null;
  readonly signal: string | null;
  /** Why the node killed the worker, if it did. */
  readonly reason: string | undefined;
  /** Undefined if the worker will not be restarted. */
  readonly restartInMs: number | undefined;
}

/** Supervises one worker process, and restarts it when it exits. */
export class SupervisedWorker implements Backend {
  readonly #delay = new RestartDelay();
  #worker: ChildProcess | undefined;
  #handed: HandedConnection | undefined;
  #channel: WorkerChannel | undefined;
  #isListening = false;
  #isStopping = false;
  #reason: string | undefined;
  #silentSeconds = 0;
  #mostSilentSeconds = mostSilentSeconds;
  #restart: NodeJS.Timeout | undefined;

  constructor(private readonly parts: WorkerParts) {}

  get isListening(): boolean {
    return this.#isListening;
  }

  get isAlive(): boolean {
    return this.#worker !== undefined;
  }

  get isTaking(): boolean {
    return this.#handed?.isUnderWay ?? false;
  }

  accept(connection: Socket): void {
    if (this.#handed) this.#handed.send(connection);
    else connection.destroy();
  }

  start(): void {
    let forked: ReturnType<typeof forkWorker>;
    try {
      forked = forkWorker();
    } catch (error) {
      // The machine may have the resources again shortly.
      this.#reason = (error as Error).message;
      return this.#onEnd(undefined, { processId: undefined, code: null, signal: null }, 0);
    }
    this.#supervise(forked);
  }

  #supervise({ worker, channel: socket }: ReturnType<typeof forkWorker>): void {
    const startedAt = performance.now();
    const channel: WorkerChannel = new WorkerChannel(socket, {
      mostUnsentBytes: this.parts.mostUnsentBytes,
      onBehind: () => this.kill('its message backlog is too large'),
      onMessage: (message) => {
        this.#silentSeconds = 0;
        this.#mostSilentSeconds = mostSilentSeconds;
        this.#onMessage(channel, message);
      },
    });
    [this.#worker, this.#channel, this.#reason] = [worker, channel, undefined];
    this.#handed = new HandedConnection(worker);
    channel.send(this.parts.settings());
    this.parts.onStart(channel);
    this.#silentSeconds = 0;
    const watch = setInterval(() => this.#watch(), 1_000).unref();
    worker.on('message', (returned: Returned, connection: Socket | undefined) => {
      // Undefined if the client has disconnected in the meantime.
      if (connection) this.parts.onReturn(connection, returned);
    });
    worker.once('exit', (code: number | null, signal: string | null) => {
      clearInterval(watch);
      channel.close();
      this.#onEnd(channel, { processId: worker.pid, code, signal }, performance.now() - startedAt);
    });
  }

  /** Sets the certificate for new connections. */
  show(keyPair: KeyPair): void {
    this.#channel?.send({ type: 'key-pair', keyPair });
  }

  /** The worker exits once its in-flight requests have finished. */
  stop(): void {
    this.#isStopping = true;
    clearTimeout(this.#restart);
    this.#channel?.send({ type: 'stop' });
  }

  kill(reason?: string): void {
    this.#reason ??= reason;
    this.#worker?.kill('SIGKILL');
  }

  #onMessage(channel: WorkerChannel, message: FromWorker): void {
    if (message.type !== 'taken' && message.type !== 'listening') return this.parts.onMessage(channel, message);
    if (message.type === 'taken') this.#handed?.onTaken(message.connection);
    else this.#isListening = true;
    this.parts.onFree();
  }

  #watch(): void {
    if (++this.#silentSeconds <= this.#mostSilentSeconds) return;
    // On a busy machine, startup may take longer than the timeout, and each replacement would be killed too.
    this.#mostSilentSeconds = Math.min(longestStartSeconds, 2 * this.#mostSilentSeconds);
    this.kill('it stopped responding');
  }

  #onEnd(
    channel: WorkerChannel | undefined,
    end: Pick<WorkerEnd, 'processId' | 'code' | 'signal'>,
    livedMs: number,
  ): void {
    this.#handed?.end();
    this.#worker = this.#channel = this.#handed = undefined;
    this.#isListening = false;
    const restartInMs = this.#isStopping ? undefined : this.#delay.afterDeath(livedMs, !this.parts.isAnyAlive());
    this.parts.onEnd(channel, { ...end, reason: this.#reason, restartInMs });
    if (restartInMs !== undefined && !this.#isStopping) this.#restart = setTimeout(() => this.start(), restartInMs);
  }
}

const shortestMs = 100;
const longestMs = 10_000;
/** The maximum delay if no other worker is alive, because the port is not being served in the meantime. */
const longestAsLastMs = 250;
/** A worker that ran for this long did not crash on startup. */
const soundAfterMs = 10_000;

/** Exponential backoff for restarting a worker that keeps crashing soon after startup. */
export class RestartDelay {
  #soonDeaths = 0;

  /** `wasLast` is true if no other worker is alive. */
  afterDeath(livedMs: number, wasLast: boolean): number {
    if (livedMs >= soundAfterMs) this.#soonDeaths = 0;
    return Math.min(wasLast ? longestAsLastMs : longestMs, shortestMs * 2 ** this.#soonDeaths++);
  }
}
