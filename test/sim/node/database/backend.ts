import { type QueryResult, ServerError, type Values } from './statement-handler';
import { locksMeta } from './meta-statements';
import type { SimulatedServer } from './server';
import { stepOf } from './statement-step';
import { Transaction } from './tables';

export interface Reply extends QueryResult {
  readonly command: string;
}

export interface PendingQuery {
  readonly text: string;
  readonly values: Values;
  resolve(reply: Reply): void;
  reject(error: Error): void;
}

/** The client side of the connection. */
export interface Listener {
  lost(error: Error): void;
}

/** The outcome of the pending work of a lost connection. */
export type DisconnectOutcome = 'rolled back' | 'lingers' | 'finished';

const noRows = { rows: [], rowCount: 0 };

/** The server side of one connection. Executes statements sequentially, in transactions. */
export class Backend {
  /** Whether the client is still connected. */
  isConnected = true;
  private queue: PendingQuery[] = [];
  private isBusy = false;
  private isLate = false;
  private isClosed = false;
  private transaction: Transaction | undefined;

  constructor(
    private readonly server: SimulatedServer,
    private readonly application: string,
    private readonly listener: Listener,
  ) {}

  send(query: PendingQuery): void {
    this.queue.push(query);
    this.next();
  }

  /** Called when the server crashes. */
  abort(): void {
    this.isClosed = true;
    this.disconnect(new Error('Connection terminated unexpectedly'));
  }

  /** Drops the connection. Statements already sent have reached the server, but their responses are lost. */
  cut(outcome: DisconnectOutcome, error: Error): void {
    const { context, random } = this.server.options;
    this.disconnect(error);
    if (outcome === 'rolled back') this.end();
    else if (outcome === 'lingers') context.time.later(random.between(20, 400), () => this.end());
    else this.next();
  }

  private disconnect(error: Error): void {
    if (!this.isConnected) return;
    this.isConnected = false;
    this.listener.lost(error);
  }

  private end(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.server.removeBackend(this);
  }

  private next(): void {
    const { context, random } = this.server.options;
    if (this.isBusy || this.isClosed) return;
    const query = this.queue.shift();
    if (query === undefined) {
      if (!this.isConnected) this.end();
      return;
    }
    this.isBusy = true;
    const delay = random.happens(0.02) ? random.between(20, 300) : random.below(3);
    context.time.later(delay, () => this.receive(query));
  }

  private receive(query: PendingQuery): void {
    const { time } = this.server.options.context;
    if (this.isClosed) return;
    const { hangsUntil } = this.server;
    if (hangsUntil > time.now) time.later(hangsUntil - time.now, () => this.receive(query));
    else if (!locksMeta(query.text) || this.server.lock(this, () => this.perform(query))) this.perform(query);
  }

  private perform(query: PendingQuery): void {
    if (this.isClosed) return;
    const step = stepOf(this.application, query.text, this.transaction);
    this.server.reachCrashPoint(step, 'before');
    if (this.isClosed || this.deferIfDisconnected(query)) return;
    let reply: Reply | undefined;
    let failure: Error | undefined;
    try {
      reply = this.execute(query);
    } catch (error) {
      failure = error as Error;
      if (this.transaction) this.transaction.hasFailed = true;
    }
    if (!this.transaction) this.server.unlock(this);
    this.server.reachCrashPoint(step, 'after');
    if (this.isClosed) return;
    if (this.isConnected && reply) query.resolve(reply);
    else if (this.isConnected) query.reject(failure!);
    this.isBusy = false;
    this.next();
  }

  /** Delays the work of a disconnected client, possibly until the next process has started. */
  private deferIfDisconnected(query: PendingQuery): boolean {
    const { context, random } = this.server.options;
    if (this.isConnected || this.isLate) return false;
    this.isLate = true;
    context.time.later(random.between(1, 200), () => this.perform(query));
    return true;
  }

  private execute({ text, values }: PendingQuery): Reply {
    const { server } = this;
    if (text.startsWith('BEGIN')) {
      const isReadOnly = text.includes('READ ONLY');
      const tables = isReadOnly ? server.visible.copy() : server.visible;
      this.transaction = new Transaction(tables, !text.includes('synchronous_commit = off'), isReadOnly);
      return { ...noRows, command: 'BEGIN' };
    }
    if (text === 'COMMIT') return { ...noRows, command: this.commit() };
    const { transaction } = this;
    if (transaction?.hasFailed) throw new ServerError('25P02', 'current transaction is aborted');
    this.throwInjectedError();
    const target = transaction ?? new Transaction(server.visible, true, false);
    const result = server.statements.of(text)(target, values);
    if (!transaction) server.commit(target, this.application);
    return { ...result, command: '' };
  }

  private commit(): string {
    const { transaction } = this;
    this.transaction = undefined;
    if (transaction === undefined || transaction.hasFailed) return 'ROLLBACK';
    this.throwInjectedError();
    if (!this.isConnected) this.server.options.context.counts['late-commits'] += 1;
    this.server.commit(transaction, this.application);
    return 'COMMIT';
  }

  private throwInjectedError(): void {
    const code = this.server.injectedErrors.shift();
    if (code === undefined) return;
    this.server.options.context.counts['refused-statements'] += 1;
    throw new ServerError(code, `simulated refusal ${code}`);
  }
}
