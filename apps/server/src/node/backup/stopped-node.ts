import {
  asCommitted,
  type CommittedEntry,
  lockDirectory,
  type LogContinuation,
  logExists,
  LogMismatch,
  RealFileSystem,
  StoppedLog,
} from '@config-guardian/raft-node';
import { dirname, join } from 'node:path';
import type { DataSource } from 'typeorm';
import type { CommandRegistry } from '../../storage/consensus/command.registry';
import { recoverLogSwapLocked, swapLog } from '../../storage/consensus/log/log-swap';
import { RaftMetaEntity } from '../../storage/consensus/tables/raft-meta.entity';
import { restoreState } from '../../storage/consensus/restore-state';
import { type AppliedEntry, StateMachine, type StatePosition } from '../../storage/consensus/state-machine';
import { readMeta } from '../../storage/consensus/stored-rows';
import { ReplacementFiles } from '../../storage/consensus/succession/replacement-files';
import { DatabaseSession } from '../../storage/database/database-session';
import type { NodeDatabase } from '../../storage/database/node-database';

export interface StoppedState {
  readonly machine: StateMachine;
  /** The position up to which the database is written. */
  readonly stored: StatePosition;
  /** The effects of the entries that the database does not have yet. */
  readonly applied: readonly AppliedEntry[];
}

/** Offline access to a node's log and database. The node cannot start while this holds its locks. */
export class StoppedNode {
  private constructor(
    readonly nodeId: string,
    readonly registry: CommandRegistry,
    readonly dataSource: DataSource,
    readonly logDirectory: string,
    private readonly database: Pick<NodeDatabase, 'stop'>,
    private readonly unlockDataDirectory: () => void,
    private logLock: { readonly log?: StoppedLog; release(): void },
  ) {}

  /** Throws DirectoryInUse if the node is running. Prepares the node as a normal start would, including migrations. */
  static async open(
    { nodeId, dataDir }: { readonly nodeId: string; readonly dataDir: string },
    registry: CommandRegistry,
    database: NodeDatabase,
  ): Promise<StoppedNode> {
    const logDirectory = join(dataDir, 'log');
    const unlock = await lockDirectory(dataDir);
    try {
      // Check the log's lock before touching the database. If the node is running against another database, only this
      // lock reveals it.
      (await lockLog(logDirectory, nodeId)).release();
      const dataSource = await database.start([...registry.tables.map(({ entity }) => entity), RaftMetaEntity]);
      await recoverLogSwapLocked(logDirectory, dataSource);
      const logLock = await lockLog(logDirectory, nodeId);
      return new StoppedNode(nodeId, registry, dataSource, logDirectory, database, unlock, logLock);
    } catch (error) {
      await database.stop();
      unlock();
      throw error;
    }
  }

  /** Undefined if the node has never been started. */
  get log(): StoppedLog | undefined {
    return this.logLock.log;
  }

  get replacementFiles(): ReplacementFiles {
    return new ReplacementFiles(dirname(this.logDirectory));
  }

  /**
   * Returns the state after applying the whole log, committed or not, on top of the database, plus the database's
   * position. An entry for which `shouldKeep` returns false is applied as an empty entry, so indexes stay the same.
   */
  async state(shouldKeep: (entry: CommittedEntry) => boolean = () => true): Promise<StoppedState> {
    const { log } = this;
    const identity = log?.identity ?? (await this.#readMeta());
    const machine = identity
      ? await restoreState(this.dataSource, this.registry, identity, log ?? (await this.#logRangeFromDatabase()))
      : new StateMachine(this.registry);
    const stored = machine.position;
    const applied: AppliedEntry[] = [];
    for (const logEntry of log?.entriesAfter(stored) ?? []) {
      const entry = asCommitted(logEntry);
      applied.push(machine.apply(shouldKeep(entry) ? entry : { ...entry, data: null, membership: null }));
    }
    return { machine, stored, applied };
  }

  /** Returns the members as of the last log entry. */
  membersOf(machine: StateMachine): readonly string[] {
    // The machine's membership is empty until an entry sets it. The log then still has the initial one.
    const membershipJson = machine.membership === '' ? this.log?.membership : machine.membership;
    const { voters = [], learners = [], outgoing = [] } = JSON.parse(membershipJson || '{}') as Partial<Membership>;
    return [...new Set([...voters, ...outgoing, ...learners])];
  }

  /** Replaces the node's log and database contents. It releases the old log's lock, so `log` is undefined afterwards. */
  async replace<Result>(newLog: LogContinuation, changeDatabase: () => Promise<Result>): Promise<Result> {
    return swapLog(this.logDirectory, newLog, async () => {
      const result = await changeDatabase();
      this.logLock.release();
      this.logLock = { release: () => undefined };
      return result;
    });
  }

  async close(): Promise<void> {
    this.logLock.release();
    await this.database.stop();
    this.unlockDataDirectory();
  }

  /** Without a log, the node behaves as if it had an empty log that starts after the database's applied index. */
  async #logRangeFromDatabase(): Promise<{ readonly firstIndex: number; readonly lastIndex: number }> {
    const { appliedIndex = 0 } = (await this.#readMeta()) ?? {};
    return { firstIndex: appliedIndex + 1, lastIndex: appliedIndex };
  }

  async #readMeta(): Promise<RaftMetaEntity | undefined> {
    const session = await DatabaseSession.open(this.dataSource, 'config-guardian offline');
    try {
      return await readMeta(session, this.dataSource);
    } finally {
      session.close();
    }
  }
}

interface Membership {
  readonly voters: readonly string[];
  readonly learners: readonly string[];
  readonly outgoing: readonly string[];
}

async function lockLog(logDirectory: string, nodeId: string): Promise<{ readonly log?: StoppedLog; release(): void }> {
  if (logExists(logDirectory)) {
    const log = await StoppedLog.open(logDirectory);
    const { nodeId: owner } = log.identity;
    if (owner === nodeId) return { log, release: () => log.close() };
    log.close();
    // An operator's shell usually lacks the service's variables, so NODE_ID defaults to the first node's ID.
    throw new LogMismatch(
      `The log in ${logDirectory} belongs to node ${owner}, not to ${nodeId}. Nothing was changed: set NODE_ID=${owner} ` +
        "and use that node's other settings too.",
    );
  }
  new RealFileSystem().makeDirectory(logDirectory);
  return { release: await lockDirectory(logDirectory) };
}
