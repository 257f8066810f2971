import 'reflect-metadata';
import type { DataSource } from 'typeorm';
import { eventually } from '../../../../../test/support/common/eventually';
import {
  aStoredAuditLog,
  lastRecordIndex,
  recordAt,
  type StoredAuditLog,
} from '../../../../../test/support/storage/stored-audit-log';
import { Deadline } from '../../common/deadline';
import { Rejected } from '../../common/problems/rejected';
import { chainAuditRecord } from '../consensus/hashes/audit-chain';
import { AuditRecordEntity } from '../consensus/tables/audit-record.entity';
import type { CommandRegistry } from '../consensus/command.registry';
import { AuditVerification } from './audit-verification';

describe('AuditVerification', () => {
  let auditLog: StoredAuditLog;
  let dataSource: DataSource;
  let stub: StoredAuditLog['stub'];
  let verification: AuditVerification;

  beforeAll(async () => {
    auditLog = await aStoredAuditLog();
    ({ dataSource, stub } = auditLog);
    verification = new AuditVerification(auditLog.consensus, auditLog.history, {} as CommandRegistry);
  });
  afterAll(() => auditLog?.close());

  const verify = () => verification.verify(Deadline.after(30_000), () => true);

  /** Runs the statements, verifies the chain, and then restores the table. */
  async function verifyAfter(...statements: readonly string[]) {
    await dataSource.query('CREATE TABLE audit_backup AS TABLE audit_records');
    try {
      for (const statement of statements) await dataSource.query(statement);
      return await verify();
    } finally {
      await dataSource.query(
        'TRUNCATE audit_records; INSERT INTO audit_records TABLE audit_backup; DROP TABLE audit_backup',
      );
    }
  }

  const validResult = () => ({
    valid: true,
    checked: lastRecordIndex - 1,
    headIndex: lastRecordIndex,
    headHash: stub.auditHead.hash,
    firstBroken: null,
  });

  it('reports an untouched chain as valid', async () => expect(await verify()).toEqual(validResult()));

  it.each<[string, number, readonly string[]]>([
    ['a changed row', 1700, ["UPDATE audit_records SET summary = 'nothing happened' WHERE index = 1700"]],
    ['a changed time', 1700, ["UPDATE audit_records SET at = at + interval '1 second' WHERE index = 1700"]],
    ['an infinite timestamp', 1700, ["UPDATE audit_records SET at = 'infinity' WHERE index = 1700"]],
    ['a row that was moved', 1701, ['UPDATE audit_records SET index = 999999 WHERE index = 1700']],
    ['a deleted row', 1701, ['DELETE FROM audit_records WHERE index = 1700']],
    ['deleted first rows', 1001, ['DELETE FROM audit_records WHERE index <= 1000']],
    ['deleted last rows', lastRecordIndex, [`DELETE FROM audit_records WHERE index > ${lastRecordIndex - 3}`]],
    ['an emptied table', lastRecordIndex, ['TRUNCATE audit_records']],
    [
      'a row before the first',
      0,
      [
        'INSERT INTO audit_records SELECT 0, at, actor_id, request_id, command, subject_type, subject_id, project_id, outcome, code, summary, version_before, version_after, previous_hash, hash FROM audit_records WHERE index = 9',
      ],
    ],
    [
      'a row beyond the head',
      lastRecordIndex + 1,
      [
        `INSERT INTO audit_records SELECT ${lastRecordIndex + 1}, at, actor_id, request_id, command, subject_type, subject_id, project_id, outcome, code, summary, version_before, version_after, previous_hash, hash FROM audit_records WHERE index = 9`,
      ],
    ],
  ])('detects %s', async (_name, index, statements) => {
    expect(await verifyAfter(...statements)).toMatchObject({
      valid: false,
      firstBroken: { index, reason: expect.any(String) },
      headIndex: lastRecordIndex,
    });
  });

  it('detects a row beyond the head even if the stored head was changed to match', async () => {
    const forged = chainAuditRecord(recordAt(lastRecordIndex + 1), stub.auditHead);
    await dataSource.getRepository(AuditRecordEntity).insert(forged);
    await dataSource.query('UPDATE raft_meta SET audit_head_index = $1, audit_head_hash = $2', [
      forged.index,
      forged.hash,
    ]);
    const result = await verify();
    await dataSource.query('DELETE FROM audit_records WHERE index > $1', [lastRecordIndex]);
    await dataSource.query('UPDATE raft_meta SET audit_head_index = $1', [lastRecordIndex]);
    expect(result.firstBroken).toMatchObject({ index: lastRecordIndex + 1 });
  });

  it('ignores records written after the head was read', async () => {
    const { auditHead, appliedIndex } = stub;
    const newer = chainAuditRecord(recordAt(lastRecordIndex + 1), auditHead);
    stub.waitForFlush = async () => {
      await dataSource.getRepository(AuditRecordEntity).insert(newer);
      await dataSource.query('UPDATE raft_meta SET audit_head_index = $1', [newer.index]);
      stub.auditHead = { index: newer.index, hash: newer.hash };
    };
    const result = await verify();
    await dataSource.query('DELETE FROM audit_records WHERE index > $1', [lastRecordIndex]);
    await dataSource.query('UPDATE raft_meta SET audit_head_index = $1', [lastRecordIndex]);
    Object.assign(stub, { auditHead, appliedIndex, waitForFlush: () => Promise.resolve() });
    expect(result).toEqual(validResult());
  });

  it('does not report a broken chain if the database lost its latest commits in a crash', async () => {
    await dataSource.query('UPDATE raft_meta SET applied_index = 100');
    const outcome = await verification.verify(Deadline.after(2_000), () => true).catch((error: unknown) => error);
    await dataSource.query('UPDATE raft_meta SET applied_index = $1', [lastRecordIndex + 2]);
    expect(outcome).toBeInstanceOf(Rejected);
    expect(outcome).toMatchObject({ code: 'not-ready' });
  });

  it('runs past its deadline while the caller is connected, and leaves no transaction open', async () => {
    const isCallerWaiting = jest.fn(() => false).mockReturnValueOnce(true);
    await expect(verification.verify(Deadline.after(0), isCallerWaiting)).rejects.toMatchObject({ code: 'timeout' });
    expect(isCallerWaiting).toHaveBeenCalledTimes(2);
    expect(await verify()).toEqual(validResult());
    // The transaction ends shortly after the caller gets its result.
    await eventually('no transaction is open', async () => {
      const open = await dataSource.query<object[]>(
        "SELECT 1 FROM pg_stat_activity WHERE datname = current_database() AND state LIKE 'idle in transaction%'",
      );
      return open.length === 0;
    });
  });

  it('verifies the whole chain for each of several concurrent requests', async () => {
    expect(await Promise.all([verify(), verify(), verify()])).toEqual([validResult(), validResult(), validResult()]);
  });
});
