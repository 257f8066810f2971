import type { ChildProcess } from 'node:child_process';
import type { Socket } from 'node:net';
import { backoffMs } from '@config-guardian/values';
import type { KeyPair } from '../../../common/tls/key-pair';
import type { Backend } from './connection-balancer';
import { ConnectionHandoff } from './connection-handoff';
import type { NodeMessage, WorkerMessage } from './messages';
import type { ReturnedRequest } from './returned-connection';
import { WorkerChannel } from './worker-channel';
import { forkWorker } from './worker-process';

/** A worker reports its counts twice a second. If it is silent for this many seconds, it is considered hung. */
const silenceTimeoutSeconds = 15;
/** The timeout doubles up to this limit while new workers fail to report. */
const maxStartupSeconds = 240;

export interface SupervisorOptions {
  readonly settings: () => NodeMessage;
  readonly maxUnsentBytes: number;
  readonly onStart: (channel: WorkerChannel) => void;
  readonly onMessage: (channel: WorkerChannel, message: WorkerMessage) => void;
  /** Called when the worker hands a connection back to the node. */
  readonly onReturn: (connection: Socket, returned: ReturnedRequest) => void;
  /** Called when the worker can accept a connection. */
  readonly onAvailable: () => void;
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
  #handoff: ConnectionHandoff | undefined;
  #channel: WorkerChannel | undefined;
  #isListening = false;
  #isStopping = false;
  #exitReason: string | undefined;
  #silentSeconds = 0;
  #timeoutSeconds = silenceTimeoutSeconds;
  #restartTimer: NodeJS.Timeout | undefined;

  constructor(private readonly options: SupervisorOptions) {}

  get isListening(): boolean {
    return this.#isListening;
  }

  get isAlive(): boolean {
    return this.#worker !== undefined;
  }

  get hasPendingHandoff(): boolean {
    return this.#handoff?.isPending ?? false;
  }

  accept(connection: Socket): void {
    if (this.#handoff) this.#handoff.send(connection);
    else connection.destroy();
  }

  start(): void {
    let forked: ReturnType<typeof forkWorker>;
    try {
      forked = forkWorker();
    } catch (error) {
      // Retry later, because the machine may be only temporarily out of memory, processes or file descriptors.
      this.#exitReason = (error as Error).message;
      return this.#onEnd(undefined, { processId: undefined, code: null, signal: null }, 0);
    }
    this.#supervise(forked);
  }

  #supervise({ worker, channel: socket }: ReturnType<typeof forkWorker>): void {
    const startedAt = performance.now();
    const channel: WorkerChannel = new WorkerChannel(socket, {
      maxUnsentBytes: this.options.maxUnsentBytes,
      onBacklogExceeded: () => this.kill('its message backlog is too large'),
      onMessage: (message) => {
        this.#silentSeconds = 0;
        this.#timeoutSeconds = silenceTimeoutSeconds;
        this.#onMessage(channel, message);
      },
    });
    [this.#worker, this.#channel, this.#exitReason] = [worker, channel, undefined];
    this.#handoff = new ConnectionHandoff(worker);
    channel.send(this.options.settings());
    this.options.onStart(channel);
    this.#silentSeconds = 0;
    const watchdog = setInterval(() => this.#checkLiveness(), 1_000).unref();
    worker.on('message', (returned: ReturnedRequest, connection: Socket | undefined) => {
      // Undefined if the client has disconnected in the meantime.
      if (connection) this.options.onReturn(connection, returned);
    });
    worker.once('exit', (code: number | null, signal: string | null) => {
      clearInterval(watchdog);
      channel.close();
      this.#onEnd(channel, { processId: worker.pid, code, signal }, performance.now() - startedAt);
    });
  }

  /** Sets the certificate for new connections. */
  setKeyPair(keyPair: KeyPair): void {
    this.#channel?.send({ type: 'key-pair', keyPair });
  }

  /** The worker exits once its in-flight requests have finished. */
  stop(): void {
    this.#isStopping = true;
    clearTimeout(this.#restartTimer);
    this.#channel?.send({ type: 'stop' });
  }

  kill(reason?: string): void {
    this.#exitReason ??= reason;
    this.#worker?.kill('SIGKILL');
  }

  #onMessage(channel: WorkerChannel, message: WorkerMessage): void {
    if (message.type !== 'taken' && message.type !== 'listening') return this.options.onMessage(channel, message);
    if (message.type === 'taken') this.#handoff?.onReceived(message.connection);
    else this.#isListening = true;
    this.options.onAvailable();
  }

  #checkLiveness(): void {
    if (++this.#silentSeconds <= this.#timeoutSeconds) return;
    // On a busy machine, startup may take longer than the timeout, and each replacement would be killed too.
    this.#timeoutSeconds = Math.min(maxStartupSeconds, 2 * this.#timeoutSeconds);
    this.kill('it stopped responding');
  }

  #onEnd(
    channel: WorkerChannel | undefined,
    end: Pick<WorkerEnd, 'processId' | 'code' | 'signal'>,
    uptimeMs: number,
  ): void {
    this.#handoff?.end();
    this.#worker = this.#channel = this.#handoff = undefined;
    this.#isListening = false;
    const restartInMs = this.#isStopping ? undefined : this.#delay.next(uptimeMs, !this.options.isAnyAlive());
    this.options.onEnd(channel, { ...end, reason: this.#exitReason, restartInMs });
    if (restartInMs !== undefined && !this.#isStopping)
      this.#restartTimer = setTimeout(() => this.start(), restartInMs);
  }
}

const minDelayMs = 100;
const maxDelayMs = 10_000;
/** The maximum delay if no other worker is alive, because the port is not being served in the meantime. */
const maxDelayIfLastMs = 250;
/** A worker that ran for this long did not crash on startup. */
const stableUptimeMs = 10_000;

/** Exponential backoff for restarting a worker that keeps crashing soon after startup. */
export class RestartDelay {
  #earlyExits = 0;

  /** `wasLast` is true if no other worker is alive. */
  next(uptimeMs: number, wasLast: boolean): number {
    if (uptimeMs >= stableUptimeMs) this.#earlyExits = 0;
    return backoffMs(this.#earlyExits++, minDelayMs, wasLast ? maxDelayIfLastMs : maxDelayMs);
  }
}
