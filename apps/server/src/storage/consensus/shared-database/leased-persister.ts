import { IndexWaiters } from '@config-guardian/raft-node';
import type { DataSource } from 'typeorm';
import { Rejected } from '../../../common/problems/rejected';
import { DatabaseSession } from '../../database/database-session';
import { errorText } from '../../database/transient-error';
import { ForeignWriteError } from '../persister/batch';
import { readAppliedIndex } from '../persister/meta';
import { persisterDefaults, type PersisterOptions, type PersisterStatus } from '../persister/options';
import { PendingRows } from '../persister/pending';
import { Persister } from '../persister/persister';
import { Alarm, ConditionVariable } from '../persister/waiters';
import type { AppliedEntry, StatePosition } from '../state-machine';
import type { RowChange } from '../state/transaction';
import type { TableDefinition } from '../state/table-definition';

export interface LeasedPersisterOptions extends Pick<
  PersisterOptions,
  'windowLength' | 'onFatal' | 'onDurable' | 'log'
> {
  /** Whether this replica is currently the writer. Call `wake` whenever this changes. */
  readonly holdsLease: () => boolean;
  /** Called when this replica cannot continue from the tables' position and must reload its state. */
  readonly onBehind: (reason: string) => void;
  /** Whether the log on this session's server lacks applied entries, whose changes must then not be written. */
  readonly hasLostEntries: (session: DatabaseSession) => Promise<boolean>;
  readonly onBatch?: PersisterOptions['onBatch'];
}

/** Entries that were applied together, and the state's position after them. */
interface AppliedGroup {
  readonly applied: readonly AppliedEntry[];
  readonly position: StatePosition;
  readonly membership: string;
  readonly bytes: number;
}

/** Shorter than the default, because history reads on other replicas wait for these batches. */
const batchDelayMs = 50;
const pollIntervalMs = 1_000;
/** The poll interval while a caller is waiting for the tables. */
const fastPollIntervalMs = 20;
const retryDelayMs = 100;

/**
 * Writes the shared tables while this replica holds the lease. Every replica keeps its applied changes until the tables
 * contain them and a standby has confirmed that, so the next lease holder can resume immediately from the tables'
 * position.
 *
 * The lease holder writes through an ordinary `Persister`, here called the writer. The other replicas only poll the
 * tables' position, which is the log index up to which the tables are written.
 *
 * It is safe for two replicas to believe that they hold the lease. Each transaction advances the tables only from the
 * position that its writer expects, so only one succeeds, and both would have written the same rows.
 */
export class LeasedPersister {
  readonly #rows: PendingRows;
  readonly #alarm = new Alarm(persisterDefaults.clock);
  readonly #flushWaiters = new IndexWaiters();
  readonly #spaceFreed = new ConditionVariable();
  #groups: AppliedGroup[] = [];
  /** The tables durably contain everything up to this index. Only later groups are kept in memory. */
  #durableIndex = 0;
  #bytes = 0;
  /** The tables' position when they were last read or written. */
  #tablesIndex = 0;
  #writer: Persister | undefined;
  /** Makes `#write` abandon the current writer. */
  #abortWriter: ((reason: Error) => void) | undefined;
  /** The highest index that has been passed to the writer. */
  #enqueuedIndex = 0;
  #session: DatabaseSession | undefined;
  #loop: Promise<void> | undefined;
  #lastError: string | null = null;
  #isStopped = false;

  constructor(
    private readonly dataSource: DataSource,
    private readonly tables: readonly TableDefinition<object, string>[],
    private readonly options: LeasedPersisterOptions,
  ) {
    this.#rows = new PendingRows(dataSource, tables);
  }

  /** Starts from the position at which the state was loaded. */
  start({ index }: StatePosition): void {
    this.#durableIndex = this.#tablesIndex = index;
    this.#loop = this.#run();
  }

  enqueue(applied: readonly AppliedEntry[], position: StatePosition, membership: string): void {
    if (applied.length === 0) return;
    // An active writer measures the size and rejects unstorable rows, so neither is repeated here.
    const bytes = this.#writer ? 0 : this.#rows.of(applied).bytes;
    const group = { applied, position, membership, bytes };
    this.#groups.push(group);
    this.#bytes += bytes;
    this.#passToWriter(group);
  }

  findUnstorable(changes: readonly RowChange[]): string | undefined {
    return this.#rows.findUnstorable(changes);
  }

  async ready(): Promise<void> {
    await this.#writer?.ready();
    if (this.#isFull(1)) await this.#spaceFreed.wait();
  }

  /** True if the buffer of unwritten rows is half full, so further proposals could block. */
  get isBlocked(): boolean {
    return this.#writer?.isBlocked ?? this.#isFull(0.5);
  }

  get stalledMs(): number {
    return this.#writer?.stalledMs ?? 0;
  }

  /** Call this when this replica acquires or loses the lease. */
  wake(): void {
    this.#alarm.ring();
  }

  /** Call this when another server becomes the primary. Connections to the old one may hang forever. */
  reconnect(): void {
    this.#session?.close();
    this.#session = undefined;
    this.#abortWriter?.(new PrimaryChanged('the primary has changed'));
  }

  /** Resolves when the changes up to this index are visible to every connection, whichever replica writes them. */
  async waitForFlush(index: number): Promise<void> {
    const written = this.#writer?.waitForFlush(index);
    // If this fails, another replica may have taken the lease and written the changes.
    if (written && (await written.then(succeeded, failed))) return;
    if (index <= this.#tablesIndex) return;
    if (this.#isStopped) throw reloadingError();
    this.#alarm.ring();
    await this.#flushWaiters.wait(index);
  }

  status(): PersisterStatus {
    const writerStatus = this.#writer?.status();
    if (writerStatus) return writerStatus;
    return {
      flushedIndex: this.#tablesIndex,
      durableIndex: this.#durableIndex,
      pendingEntries: this.#groups.reduce((sum, { applied }) => sum + applied.length, 0),
      pendingRows: this.#groups.reduce((sum, { applied }) => sum + applied.length, 0),
      pendingBytes: this.#bytes,
      connected: this.#lastError === null,
      lastError: this.#lastError,
    };
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#alarm.ring();
    await this.#writer?.stop();
    this.#session?.close();
    this.#flushWaiters.fail(reloadingError());
    this.#spaceFreed.notifyAll();
    await this.#loop;
  }

  async #run(): Promise<void> {
    while (!this.#isStopped) {
      try {
        if (this.options.holdsLease()) await this.#write();
        else await this.#follow();
      } catch (error) {
        this.#session?.close();
        this.#session = undefined;
        const text = errorText(error);
        if (!this.#isStopped && this.#lastError !== text)
          this.options.log.warn(`cannot reach the shared tables, buffering applied changes in memory: ${text}`);
        this.#lastError = text;
        await this.#alarm.sleep(retryDelayMs);
      }
    }
  }

  /** Reads the tables' position once, and waits for the next poll. */
  async #follow(): Promise<void> {
    const session = await this.#connect();
    this.#recordDurable(await readDurableIndex(session));
    await this.#alarm.sleep(this.#flushWaiters.size > 0 ? fastPollIntervalMs : pollIntervalMs);
  }

  /** Writes until this replica loses the lease or another replica writes. */
  async #write(): Promise<void> {
    const index = await readAppliedIndex(await this.#connect());
    if (index === undefined || index < this.#durableIndex)
      return this.#requestReload(`the tables have rolled back to index ${index}, below ${this.#durableIndex}`);
    let failure: Error | undefined;
    const onWriterFailure = (error: Error): void => {
      failure ??= error;
      if (this.#writer === writer) this.#writer = undefined;
      this.#alarm.ring();
    };
    const writer = new Persister(this.dataSource, this.tables, {
      windowLength: this.options.windowLength,
      batchDelayMs,
      log: this.options.log,
      onDurable: (durable) => this.#recordDurable(durable),
      onBatch: (batch) => {
        this.#recordVisible(batch.to);
        this.options.onBatch?.(batch);
      },
      onFatal: onWriterFailure,
      checkSession: (session) => this.#requireAppliedEntries(session),
    });
    this.#recordVisible(index);
    writer.start({ ...emptyPosition, index });
    this.#writer = writer;
    this.#abortWriter = onWriterFailure;
    this.#enqueuedIndex = index;
    for (const group of this.#groups) this.#passToWriter(group);
    while (!failure && !this.#isStopped && this.options.holdsLease()) await this.#alarm.sleep(pollIntervalMs);
    this.#writer = this.#abortWriter = undefined;
    // After a failure, do not wait for the writer, because its connection may hang. The next writer picks up anything
    // that it still commits.
    const stopped = writer.stop();
    if (failure) await this.#afterFailure(failure);
    else await stopped;
  }

  /**
   * A write by another replica and a change of the primary are not fatal: the next attempt reads the tables' new position.
   * If the tables have rolled back, the next attempt reloads the state. Any other failure is fatal.
   */
  async #afterFailure(failure: Error): Promise<void> {
    if (failure instanceof ForeignWriteError || failure instanceof PrimaryChanged)
      return this.#alarm.sleep(retryDelayMs);
    const index = await readAppliedIndex(await this.#connect());
    if (index !== undefined && index >= this.#durableIndex) this.options.onFatal(failure);
  }

  /**
   * Stops the writer if the session's server lacks entries that this replica has applied. The state is not reloaded here,
   * because the session may have reached a former primary. Only the log makes that decision.
   */
  async #requireAppliedEntries(session: DatabaseSession): Promise<void> {
    if (await this.options.hasLostEntries(session))
      throw new PrimaryChanged('its log lacks entries that this replica applied');
  }

  #requestReload(reason: string): void {
    this.#isStopped = true;
    this.options.onBehind(reason);
  }

  /** Passes on the entries of the group that the writer does not have yet. */
  #passToWriter({ applied, position, membership }: AppliedGroup): void {
    const first = applied[0]?.index ?? 0;
    const missing = applied.slice(Math.max(0, this.#enqueuedIndex + 1 - first));
    if (!this.#writer || missing.length === 0) return;
    this.#writer.enqueue(missing, position, membership);
    this.#enqueuedIndex = position.index;
  }

  /** The tables show everything up to `index`, although a failover could still lose it. */
  #recordVisible(index: number): void {
    this.#lastError = null;
    this.#tablesIndex = index;
    this.#flushWaiters.resolveUpTo(index);
  }

  /** The tables durably contain everything up to `index`, so those groups are dropped from memory. */
  #recordDurable(index: number): void {
    this.#recordVisible(index);
    // `onDurable` is also called for an unchanged index, because no write may ever follow the index that the state was
    // loaded at.
    if (index < this.#durableIndex) return;
    this.#durableIndex = index;
    const remainingGroups = this.#groups.filter(({ position }) => position.index > index);
    this.#groups = remainingGroups;
    this.#bytes = remainingGroups.reduce((sum, { bytes }) => sum + bytes, 0);
    if (!this.#isFull(1)) this.#spaceFreed.notifyAll();
    this.options.onDurable(index);
  }

  #isFull(fraction: number): boolean {
    return this.#bytes >= fraction * persisterDefaults.maxPendingBytes;
  }

  async #connect(): Promise<DatabaseSession> {
    if (this.#session && !this.#session.connectionError) return this.#session;
    this.#session = await DatabaseSession.open(this.dataSource, 'config-guardian tables');
    return this.#session;
  }
}

const [succeeded, failed] = [() => true, () => false];

/** The error for callers that are waiting for history while the state is reloaded or the node shuts down. */
const reloadingError = (): Rejected =>
  new Rejected('not-ready', { detail: 'The state is being reloaded.', retryAfterSeconds: 1 });

class PrimaryChanged extends Error {}

/** Placeholder values for a writer's initial position, of which the writer uses only the index. */
const emptyPosition: StatePosition = {
  index: 0,
  term: 0,
  lastAtMs: 0,
  auditHead: { index: 0, hash: '' },
  clusterVersion: 1,
  rowHash: '',
};

/**
 * Reads the tables' position in a way that survives a failover. Emitting an empty WAL message makes the commit wait
 * for a synchronous standby, so the standby has replicated the position by the time this returns.
 */
async function readDurableIndex(session: DatabaseSession): Promise<number> {
  const [, read, commit] = await session.queryAll([
    { text: 'BEGIN; SET LOCAL synchronous_commit = on' },
    {
      text: `SELECT applied_index FROM raft_meta CROSS JOIN pg_logical_emit_message(true, 'config-guardian'::text, ''::text) AS message
        WHERE id = 1`,
    },
    { text: 'COMMIT' },
  ]);
  for (const outcome of [read, commit]) if (outcome?.status === 'rejected') throw outcome.reason;
  const [row] = read?.status === 'fulfilled' ? (read.value.rows as { readonly applied_index: string }[]) : [];
  if (!row) throw new Error('the tables have no recorded position');
  return Number(row.applied_index);
}
