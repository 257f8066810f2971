import { LogDamaged, LogMismatch } from '@config-guardian/raft-node';
import { DatabaseError } from '../../../apps/server/src/storage/database/open-database';
import type { FileSystem } from '../../../libs/raft-node/src/disk/file-system';
import { WriteAheadLog } from '../../../libs/raft-node/src/wal/write-ahead-log';
import type { Random } from '../random';
import type { Computer, NodeProcessState } from './computer';
import { createSimulatedDataSource } from './database/client';
import { SimulatedServer } from './database/server';
import type { Tables } from './database/tables';
import type { NodeCount } from './counts';
import { LOG, LOG_DIRECTORY } from './settings';

interface SavedCopy {
  readonly disk: FileSystem;
  readonly lastIndex: number;
  readonly installing: number | undefined;
  readonly tables: Tables;
  readonly appliedIndex: number;
}

interface Corruption {
  readonly count: Extract<NodeCount, `refused: ${string}`>;
  readonly disk: FileSystem;
  readonly tables: Tables;
}

/** Corruption that must stop a node from starting. Each case is tried on a copy, checked and discarded. */
export class CorruptionInjector {
  private saved: SavedCopy | undefined;
  private isDue = false;

  constructor(private readonly random: Random) {}

  /** Saves copies of the disk and the database, to substitute for newer ones later. */
  save({ disk, server }: Computer): void {
    const copy = disk.asIfCrashed();
    if (!WriteAheadLog.exists(copy, LOG_DIRECTORY)) return;
    const log = WriteAheadLog.open(copy, LOG_DIRECTORY, LOG);
    const { lastIndex } = log;
    const installing = log.installing?.index;
    this.saved = {
      disk: copy,
      lastIndex,
      installing,
      tables: server.visible.copy(),
      appliedIndex: server.appliedIndex ?? 0,
    };
  }

  schedule(): void {
    this.isDue = true;
  }

  async tryOne(computer: Computer): Promise<void> {
    if (!this.isDue) return;
    const corruption = this.random.pick(this.candidates(computer));
    if (corruption === undefined) return;
    this.isDue = false;
    this.saved = undefined;
    const { context, layouts } = computer.options;
    const nodeProcess: NodeProcessState = { hasExited: false };
    const server = new SimulatedServer(
      { ...computer.server.options, die: () => undefined, onCommit: () => undefined },
      corruption.tables,
    );
    context.counts[corruption.count] += 1;
    context.plan.arm(undefined);
    let bootError: unknown;
    try {
      const log = await computer.openLog(corruption.disk, nodeProcess);
      await computer.restore(createSimulatedDataSource(layouts, server, nodeProcess), log, nodeProcess);
    } catch (error) {
      bootError = error;
    }
    nodeProcess.hasExited = true;
    if ([DatabaseError, LogMismatch, LogDamaged].some((errorClass) => bootError instanceof errorClass)) return;
    context.reportViolation(
      'Corruption Is Rejected',
      `${corruption.count}: expected a startup error, got ${bootError instanceof Error ? bootError.stack : 'a successful start'}`,
    );
  }

  private candidates(computer: Computer): Corruption[] {
    const { server } = computer;
    const disk = computer.disk.asIfCrashed();
    if (!WriteAheadLog.exists(disk, LOG_DIRECTORY) || server.appliedIndex === undefined) return [];
    const log = WriteAheadLog.open(disk, LOG_DIRECTORY, LOG);
    const corruptions: Corruption[] = [];
    const { saved } = this;
    const tables = server.visible;
    const isFinished = log.installing === null;
    if (saved && server.appliedIndex > saved.lastIndex && server.appliedIndex !== saved.installing)
      corruptions.push({ count: 'refused: old log', disk: saved.disk, tables: tables.copy() });
    if (saved && isFinished && saved.appliedIndex + 1 < log.firstIndex)
      corruptions.push({ count: 'refused: old database', disk, tables: saved.tables.copy() });
    const meta = tables.of('raft_meta').get('1')!;
    const foreign = tables.copy();
    foreign.of('raft_meta').set('1', { ...meta, incarnation: 'another' });
    corruptions.push({ count: 'refused: foreign database', disk, tables: foreign });
    const changed = tables.copy();
    const [id, row] = [...changed.of('users')][0] ?? [];
    if (id !== undefined) {
      changed.of('users').set(id, { ...row, email: 'changed by hand' });
      corruptions.push({ count: 'refused: changed row', disk, tables: changed });
    }
    return corruptions;
  }
}
