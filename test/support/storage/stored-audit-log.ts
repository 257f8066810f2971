import type { DataSource } from 'typeorm';
import {
  type AuditHead,
  chainAuditRecord,
  firstAuditHead,
  type UnchainedAuditRecord,
} from '../../../apps/server/src/storage/consensus/hashes/audit-chain';
import { AuditRecordEntity } from '../../../apps/server/src/storage/consensus/tables/audit-record.entity';
import type { ConsensusService } from '../../../apps/server/src/storage/consensus/consensus.service';
import { History } from '../../../apps/server/src/storage/consensus/history';
import { RaftMetaEntity } from '../../../apps/server/src/storage/consensus/tables/raft-meta.entity';
import { createDataSource } from '../../../apps/server/src/storage/database/data-source';
import type { NodeDatabase } from '../../../apps/server/src/storage/database/node-database';
import { migratedTemplate } from '../postgres/migrated-template';
import { createTestDatabase } from '../postgres/postgres';

const limits = { poolMax: 4, connectTimeoutMs: 10_000, statementTimeoutMs: 60_000 };
const startMs = Date.UTC(2026, 0, 1);
/** The log index of the newest record. The oldest has index 2. */
export const lastRecordIndex = 2_500;

/** A node that has flushed everything, so its state matches the database. */
class ConsensusStub {
  auditHead: AuditHead = firstAuditHead;
  appliedIndex = 0;
  waitForFlush = (): Promise<void> => Promise.resolve();
}

export const recordAt = (index: number): UnchainedAuditRecord => ({
  index,
  at: new Date(startMs + Math.floor(index / 2) * 1000).toISOString(),
  actorId: index % 5 ? `user-${index % 3}` : null,
  requestId: `request-${index}`,
  command: index % 4 ? 'config.update@1' : index % 8 ? 'config.update@2' : 'user.create@1',
  subjectType: 'config',
  subjectId: index % 9 ? 'app' : 'other',
  projectId: index % 2 ? 'p1' : 'p2',
  outcome: index % 7 ? 'applied' : 'rejected',
  code: null,
  summary: `update config app ${index}`,
  versionBefore: index,
  versionAfter: index + 1,
});

/** An audit log in a real PostgreSQL database, without a node. */
export interface StoredAuditLog {
  readonly dataSource: DataSource;
  readonly stub: ConsensusStub;
  readonly consensus: ConsensusService;
  readonly history: History;
  close(): Promise<void>;
}

export async function aStoredAuditLog(): Promise<StoredAuditLog> {
  const database = await createTestDatabase(await migratedTemplate());
  const entities = [AuditRecordEntity, RaftMetaEntity];
  const dataSource = await createDataSource({ url: database.url, ...limits }, entities).initialize();
  const stub = new ConsensusStub();
  const records: AuditRecordEntity[] = [];
  for (let index = 2; index <= lastRecordIndex; index++) {
    records.push(chainAuditRecord(recordAt(index), stub.auditHead));
    stub.auditHead = { index, hash: records.at(-1)?.hash ?? '' };
  }
  for (let from = 0; from < records.length; from += 500)
    await dataSource.getRepository(AuditRecordEntity).insert(records.slice(from, from + 500));
  stub.appliedIndex = lastRecordIndex + 2;
  await dataSource.getRepository(RaftMetaEntity).insert({
    id: 1,
    clusterId: 'c',
    nodeId: 'n',
    incarnation: 'i',
    appliedIndex: stub.appliedIndex,
    appliedTerm: 1,
    lastAt: new Date(startMs).toISOString(),
    rowHash: '',
    auditHeadIndex: lastRecordIndex,
    auditHeadHash: stub.auditHead.hash,
    clusterVersion: 1,
    membership: '{}',
  });
  const consensus = stub as unknown as ConsensusService;
  const history = new History(consensus, { dataSource } as unknown as NodeDatabase);
  const close = async (): Promise<void> => {
    await dataSource.destroy();
    await database.drop();
  };
  return { dataSource, stub, consensus, history, close };
}
