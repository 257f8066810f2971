import type { DataSource } from 'typeorm';
import { Deadline } from '../../apps/server/src/common/deadline';
import type { RequestContext } from '../../apps/server/src/common/http/request-context';
import type { Settings } from '../../apps/server/src/common/settings/settings';
import { configAuditLookup } from '../../apps/server/src/content/configs/history/config-audit-lookup';
import { AuditQuery } from '../../apps/server/src/storage/audit/audit.dto';
import { AuditService } from '../../apps/server/src/storage/audit/audit.service';
import type { ConsensusService } from '../../apps/server/src/storage/consensus/consensus.service';
import { History } from '../../apps/server/src/storage/consensus/history';
import { PendingRows } from '../../apps/server/src/storage/consensus/persister/pending';
import { Persister } from '../../apps/server/src/storage/consensus/persister/persister';
import { restoreState } from '../../apps/server/src/storage/consensus/restore-state';
import { StateMachine } from '../../apps/server/src/storage/consensus/state-machine';
import type { NodeDatabase } from '../../apps/server/src/storage/database/node-database';
import { createRegistry } from '../support/node/every-feature';
import { aMigratedDatabase, identity, openedDataSource } from '../support/storage/persisted-node';
import { ProposingNode } from '../support/storage/proposing-node';

/** Returns the log indexes in the export of one production, or of all of them. */
export type ExportProduction = (productionId?: string) => Promise<ReadonlySet<number>>;

/** The system administrator who reads the export. */
export const auditorId = 'auditor';

/** Small, so that every export has several pages. */
const pageSize = 40;

async function persist(dataSource: DataSource, { log }: ProposingNode): Promise<StateMachine> {
  const registry = createRegistry();
  const machine = await restoreState(dataSource, registry, identity, { firstIndex: 1, lastIndex: log.length });
  const fatal = new AbortController();
  const persister = new Persister(dataSource, registry.tables, {
    windowLength: machine.window.length,
    onFatal: (error) => fatal.abort(error),
    onDurable: () => undefined,
    log: console,
  });
  persister.start(machine.position);
  const applied = log.map((entry) => machine.apply(entry));
  persister.enqueue(applied, machine.position, '{"voters":["node-1"]}');
  await persister.waitForFlush(machine.position.index, fatal.signal);
  await persister.stop();
  return machine;
}

function exporterOf(dataSource: DataSource, { state, position, registry }: StateMachine): ExportProduction {
  const flushedNode = { state, appliedIndex: position.index, waitForFlush: () => Promise.resolve() };
  const consensus = flushedNode as unknown as ConsensusService;
  const history = new History(consensus, { dataSource } as NodeDatabase);
  const settings = { maxResponseBytes: 1024 ** 2 } as Settings;
  const audit = new AuditService(consensus, history, registry, configAuditLookup, settings);
  const context = { actorId: auditorId, deadline: Deadline.after(600_000) } as RequestContext;
  return async (project) => {
    const indexes = new Set<number>();
    let cursor: string | undefined;
    do {
      const query = Object.assign(new AuditQuery(), { production: true, project, cursor, limit: pageSize });
      const { items, nextCursor } = await audit.list(query, context);
      for (const { index } of items) indexes.add(index);
      cursor = nextCursor ?? undefined;
    } while (cursor !== undefined);
    return indexes;
  };
}

/** A node whose log can be stored in a new PostgreSQL database, and read through the real audit service. */
export interface StorableNode {
  readonly node: ProposingNode;
  /** Stores the log. Call it once, after the last command. */
  store(): Promise<ExportProduction>;
  close(): Promise<void>;
}

export async function aStorableNode(): Promise<StorableNode> {
  const database = await aMigratedDatabase();
  const dataSource = await openedDataSource(database.url);
  const registry = createRegistry();
  const rows = new PendingRows(dataSource, registry.tables);
  const node = new ProposingNode(new StateMachine(registry), (changes) => rows.findUnstorable(changes));
  return {
    node,
    store: async () => exporterOf(dataSource, await persist(dataSource, node)),
    async close() {
      await dataSource.destroy();
      await database.drop();
    },
  };
}
