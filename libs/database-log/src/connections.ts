import type { ClientConfig } from 'pg';
import type { DatabaseLogTiming } from './options';
import { type Server, Session } from './session';
import { findBackend } from './statements';

/**
 * Each replica has three connections, listed here most urgent first: `propose` appends entries, `confirm` runs read
 * barriers, and `live` carries heartbeats and messages. Appends wait for the lock on the `log_head` row, and must not
 * hold up the other two.
 */
const purposes = ['propose', 'confirm', 'live'] as const;
export type Purpose = (typeof purposes)[number];

const maxConcurrentAttempts = 8;
/** The delay between connection attempts, as a fraction of the time spent without a connection. */
const backoffRatio = 0.1;

export interface ConnectionsOptions {
  readonly connection: ClientConfig;
  readonly timing: DatabaseLogTiming;
  readonly onOpen: (purpose: Purpose, session: Session) => void;
  /** Called when a connection reaches a different primary than before. */
  readonly onPrimaryChanged: () => void;
  readonly onWarning: (message: string) => void;
}

/**
 * Maintains one connection to the current primary for each purpose. After a failover all requests wait for the first
 * connection, so failed attempts are retried at short, fixed intervals, and new attempts start while earlier ones hang.
 * Once a connection reaches a different server, the connections to the old one are closed.
 */
export class Connections {
  readonly #sessions = new Map<Purpose, Session>();
  /** The start time of each pending attempt, oldest first. */
  readonly #attempts = new Map<AbortController, number>();
  #server: Server | undefined;
  #timer: NodeJS.Timeout | undefined;
  /** When a connection first went missing or started to hang. */
  #unhealthySince: number | undefined;
  #lastAttemptAt = -Infinity;
  #lastError = '';
  #isStopped = false;

  constructor(private readonly options: ConnectionsOptions) {}

  /** The latest connection error, or an empty string while connected. */
  get lastError(): string {
    return this.#lastError;
  }

  get(purpose: Purpose): Session | undefined {
    return this.#sessions.get(purpose);
  }

  start(): void {
    this.#reconnectIfNeeded();
    this.#timer = setInterval(() => this.#reconnectIfNeeded(), this.options.timing.reconnectMs);
    this.#timer.unref();
  }

  stop(): void {
    this.#isStopped = true;
    clearInterval(this.#timer);
    for (const attempt of this.#attempts.keys()) attempt.abort();
    for (const session of this.#sessions.values()) session.close(new Error('the log is stopped'));
  }

  #reconnectIfNeeded(): void {
    const missingCount = purposes.length - this.#sessions.size;
    const now = performance.now();
    if (missingCount === 0 && this.#hangingSessions.length === 0) {
      this.#unhealthySince = undefined;
      return;
    }
    this.#unhealthySince ??= now;
    const { hangMs } = this.options.timing;
    const isRetryDue = now - this.#lastAttemptAt >= Math.max(hangMs / 5, backoffRatio * (now - this.#unhealthySince));
    // Start one attempt per missing connection, and another if the pending attempts are slow. With no connection at
    // all, add only one attempt per check, so that the first connection is not delayed by the others.
    const desiredAttempts = Math.max(missingCount, isRetryDue ? this.#attempts.size + 1 : 0);
    const allowedAttempts = this.#sessions.size === 0 ? this.#attempts.size + 1 : desiredAttempts;
    // Counted before the loop, because at the limit each new attempt aborts an old one.
    for (
      let attemptsToStart = Math.min(desiredAttempts, allowedAttempts) - this.#attempts.size;
      attemptsToStart > 0;
      attemptsToStart -= 1
    )
      this.#startAttempt(now);
  }

  /**
   * Connections whose statement has gone unanswered for too long. The primary may have failed over without closing
   * them.
   */
  get #hangingSessions(): readonly Session[] {
    return [...this.#sessions.values()].filter(({ oldestPendingMs }) => oldestPendingMs > this.options.timing.hangMs);
  }

  #startAttempt(now: number): void {
    const attempt = new AbortController();
    this.#lastAttemptAt = now;
    const [oldest] = this.#attempts.keys();
    if (oldest && this.#attempts.size >= maxConcurrentAttempts) {
      oldest.abort();
      this.#attempts.delete(oldest);
    }
    this.#attempts.set(attempt, now);
    Session.open(this.options.connection, attempt.signal)
      .then((session) => {
        this.#attempts.delete(attempt);
        return this.#onConnected(session);
      })
      .catch((error: unknown) => this.#onFailure(error instanceof Error ? error.message : String(error)))
      .finally(() => this.#attempts.delete(attempt));
  }

  #onFailure(error: string): void {
    if (this.#isStopped) return;
    if (this.#lastError !== error && this.#sessions.size === 0)
      this.options.onWarning(`the log cannot connect to the database: ${error}`);
    this.#lastError = error;
  }

  async #onConnected(session: Session): Promise<void> {
    const problem = this.#findProblem(session);
    if (problem !== undefined) {
      session.close(new Error(problem));
      return this.#onFailure(problem);
    }
    this.#trackServer(session.server);
    if (this.#sessions.size === purposes.length) await this.#closeOrphaned(session);
    const purpose = purposes.find((candidate) => !this.#sessions.has(candidate));
    if (purpose === undefined || this.#isStopped || session.closeReason)
      return session.close(new Error('the connection is not needed'));
    this.#sessions.set(purpose, session);
    session.onClose((error) => {
      if (this.#sessions.get(purpose) === session) this.#sessions.delete(purpose);
      this.#onFailure(error.message);
      if (!this.#isStopped) this.#reconnectIfNeeded();
    });
    this.#lastError = '';
    this.options.onOpen(purpose, session);
    this.#reconnectIfNeeded();
  }

  #trackServer(server: Server): void {
    const previousServer = this.#server;
    if (previousServer?.systemId === server.systemId && previousServer.timeline === server.timeline) return;
    this.#server = server;
    for (const session of this.#sessions.values()) session.close(new Error('the primary has changed'));
    if (previousServer !== undefined) this.options.onPrimaryChanged();
  }

  /**
   * Closes hanging connections that will never get a response. A statement that is waiting for a standby or a lock
   * still shows as active on the server. If it does not, the statement or its response was lost in transit.
   */
  async #closeOrphaned(session: Session): Promise<void> {
    for (const hanging of this.#hangingSessions) {
      const isExecuting = (await session.query(findBackend, [hanging.pid])).length > 0;
      if (!isExecuting) hanging.close(new Error('the connection to the database was lost'));
    }
  }

  #findProblem({ isStandby, server }: Session): string | undefined {
    if (this.#isStopped) return 'the log is stopped';
    if (isStandby) return 'DATABASE_URL points to a standby, which does not accept writes';
    const isFormerPrimary = this.#server?.systemId === server.systemId && this.#server.timeline > server.timeline;
    return isFormerPrimary ? 'DATABASE_URL points to a former primary: another server has replaced it' : undefined;
  }
}

/** Formats a server's identity as `log_head` stores it. */
export const formatServer = ({ systemId, timeline }: Server): string => `${systemId}/${timeline}`;
