import type { Random } from '../../random';
import type { SimulationContext } from '../simulation-context';
import type { CrashKind, Side, Step } from '../steps';
import { Backend, type Listener } from './backend';
import { Statements } from './statements';
import { type Schema, type StoredChange, Tables, type Transaction } from './tables';

export interface ServerOptions {
  readonly context: SimulationContext;
  readonly random: Random;
  readonly schema: Schema;
  /** Called when a crash point is reached. */
  readonly die: (crash: CrashKind, step: Step) => void;
  /** Called when a commit becomes visible. */
  readonly onCommit: (application: string) => void;
}

/**
 * A simulated database server. A commit is durable once it, or a later commit, is synchronous. A crash drops any suffix
 * of the other commits. A lost connection may leave its transaction open for a while.
 */
export class SimulatedServer {
  visible: Tables;
  readonly statements: Statements;
  isDown = false;
  /** The server does not respond until this time. */
  hangsUntil = 0;
  /** Error codes to fail the next statements with. */
  injectedErrors: string[] = [];
  /** Commits that a crash could still lose, oldest first. */
  private unsyncedCommits: (readonly StoredChange[])[] = [];
  private lastDurableIndex = 0;
  private backends = new Set<Backend>();
  private lockHolder: Backend | undefined;
  private lockWaiters: { readonly backend: Backend; readonly run: () => void }[] = [];

  constructor(
    readonly options: ServerOptions,
    tables = Tables.empty(options.schema),
  ) {
    this.visible = tables;
    this.statements = new Statements(options.schema);
  }

  /** The applied index that readers currently see. Undefined until a node has initialized the database. */
  get appliedIndex(): number | undefined {
    const row = this.visible.of('raft_meta').get('1');
    return row && Number(row.applied_index);
  }

  /** The applied index that would survive any crash. */
  get durableIndex(): number {
    return this.lastDurableIndex;
  }

  accept(application: string, listener: Listener): Backend {
    const backend = new Backend(this, application, listener);
    this.backends.add(backend);
    return backend;
  }

  get connections(): readonly Backend[] {
    return [...this.backends].filter(({ isConnected }) => isConnected);
  }

  commit({ changes, isSynchronous }: Transaction, application: string): void {
    if (changes.length === 0) return;
    const { counts, mark } = this.stats();
    this.visible.redo(changes);
    this.unsyncedCommits.push(changes);
    counts.commits += 1;
    mark(this.appliedIndex ?? 0);
    if (isSynchronous) {
      counts['synchronous commits'] += 1;
      this.unsyncedCommits = [];
      this.lastDurableIndex = this.appliedIndex ?? 0;
    }
    this.options.onCommit(application);
  }

  /** Crashes the server. It restarts with the durable commits and some of the others. */
  crash(downMs: number): void {
    this.losePower();
    this.isDown = true;
    this.options.context.time.later(downMs, () => (this.isDown = false));
  }

  losePower(): void {
    const { random, context } = this.options;
    const connected = [...this.backends];
    this.backends.clear();
    this.lockHolder = undefined;
    this.lockWaiters = [];
    this.hangsUntil = 0;
    this.injectedErrors = [];
    const lost = this.unsyncedCommits.length === 0 ? 0 : random.below(this.unsyncedCommits.length + 1);
    for (const changes of this.unsyncedCommits.splice(this.unsyncedCommits.length - lost).reverse())
      this.visible.undo(changes);
    context.counts['commits-lost'] += lost;
    this.unsyncedCommits = [];
    this.lastDurableIndex = this.appliedIndex ?? 0;
    for (const backend of connected) backend.abort();
  }

  removeBackend(backend: Backend): void {
    this.backends.delete(backend);
    this.lockWaiters = this.lockWaiters.filter((other) => other.backend !== backend);
    this.unlock(backend);
  }

  /** Returns false if another transaction holds the row lock. In that case, `run` is called once the lock is free. */
  lock(backend: Backend, run: () => void): boolean {
    if (this.lockHolder !== undefined && this.lockHolder !== backend) {
      this.lockWaiters.push({ backend, run });
      return false;
    }
    this.lockHolder = backend;
    return true;
  }

  unlock(backend: Backend): void {
    if (this.lockHolder !== backend) return;
    const next = this.lockWaiters.shift();
    this.lockHolder = next?.backend;
    next?.run();
  }

  /** There is a crash point before and after each step. */
  reachCrashPoint(step: Step | undefined, side: Side): void {
    const crash = step && this.options.context.plan.take(step, side);
    if (step === undefined || crash === undefined) return;
    this.options.context.crashes[step][side] += 1;
    this.options.die(crash, step);
  }

  private stats() {
    const { context } = this.options;
    return { counts: context.counts, mark: (value: number) => context.mark(value) };
  }
}
