import {
  auditHash,
  type AuditHead,
  chainAuditRecord,
  firstAuditHead,
  type UnchainedAuditRecord,
} from '../consensus/hashes/audit-chain';
import type { AuditRecordEntity } from '../consensus/tables/audit-record.entity';
import { AuditChainCheck, type BrokenLink } from './audit-chain-check';

const unchainedRecord = (index: number): UnchainedAuditRecord => ({
  index,
  at: `2026-01-01T00:00:0${index % 10}.000Z`,
  actorId: index % 2 ? 'ada' : null,
  requestId: `request-${index}`,
  command: 'config.update@1',
  subjectType: 'config',
  subjectId: 'app',
  projectId: 'p1',
  outcome: index % 3 ? 'applied' : 'rejected',
  code: index % 3 ? null : 'version-conflict',
  summary: 'update config app',
  versionBefore: index,
  versionAfter: index + 1,
});

function chainOf(indexes: readonly number[]): { records: AuditRecordEntity[]; head: AuditHead } {
  const records: AuditRecordEntity[] = [];
  let head = firstAuditHead;
  for (const index of indexes) {
    const record = chainAuditRecord(unchainedRecord(index), head);
    records.push(record);
    head = { index, hash: record.hash };
  }
  return { records, head };
}

// Some log indexes have no record, such as a leader's first entry.
const indexes = [2, 3, 4, 7, 8, 9];
const { records, head } = chainOf(indexes);

function verify(stored: readonly AuditRecordEntity[], indexBeyondHead: number | null = null): BrokenLink | null {
  const check = new AuditChainCheck(head);
  return (
    check.verifyBatch(stored.slice(0, 2)) ?? check.verifyBatch(stored.slice(2)) ?? check.verifyEnd(indexBeyondHead)
  );
}

const recordsWithout = (index: number) => records.filter((record) => record.index !== index);
const recordsWithChange = (index: number, change: (record: AuditRecordEntity) => AuditRecordEntity) =>
  records.map((record) => (record.index === index ? change(record) : record));

describe('AuditChainCheck', () => {
  it('accepts a chain that ends at the head', () => {
    expect(verify(records)).toBeNull();
  });

  it('accepts an empty chain', () => {
    expect(new AuditChainCheck(firstAuditHead).verifyEnd(null)).toBeNull();
  });

  it('counts only valid records', () => {
    const check = new AuditChainCheck(head);
    check.verifyBatch(records.slice(0, 4));
    expect(check.checked).toBe(4);
    check.verifyBatch(recordsWithChange(8, (record) => ({ ...record, summary: 'nothing happened' })).slice(4));
    expect(check.checked).toBe(4);
  });

  it.each(Object.keys(unchainedRecord(7)).filter((column) => column !== 'index'))(
    'reports a record whose %s was modified',
    (column) => {
      const broken = verify(
        recordsWithChange(7, (record) => ({ ...record, [column]: column.startsWith('version') ? 999 : 'forged' })),
      );
      expect(broken).toEqual({ index: 7, reason: expect.stringContaining('the record was modified') });
    },
  );

  it('reports the successor of a record that was modified and rehashed', () => {
    const broken = verify(
      recordsWithChange(7, (record) => {
        const forged = { ...record, summary: 'nothing happened' };
        return { ...forged, hash: auditHash(forged, forged.previousHash) };
      }),
    );
    expect(broken).toEqual({ index: 8, reason: expect.stringContaining('does not match the hash of record 7') });
  });

  it('reports the head if it was modified and rehashed', () => {
    const broken = verify(
      recordsWithChange(9, (record) => {
        const forged = { ...record, outcome: 'applied' as const, code: null };
        return { ...forged, hash: auditHash(forged, forged.previousHash) };
      }),
    );
    expect(broken).toEqual({ index: 9, reason: expect.stringContaining('does not match the replicated head') });
  });

  it('reports the head if the whole chain was rewritten', () => {
    const forged: AuditRecordEntity[] = [];
    let last = firstAuditHead;
    for (const { previousHash: _previousHash, hash: _hash, ...record } of records) {
      const next = chainAuditRecord({ ...record, actorId: 'mallory' }, last);
      forged.push(next);
      last = { index: next.index, hash: next.hash };
    }
    expect(verify(forged)).toEqual({ index: 9, reason: expect.stringContaining('does not match the replicated head') });
  });

  it('reports the successor of a deleted record', () => {
    expect(verify(recordsWithout(4))).toEqual({
      index: 7,
      reason: expect.stringContaining('does not match the hash of record 3'),
    });
  });

  it('reports the oldest remaining record if the first was deleted', () => {
    expect(verify(recordsWithout(2))).toEqual({ index: 3, reason: expect.stringContaining('is not the initial hash') });
  });

  it('reports the head if the last record was deleted', () => {
    expect(verify(recordsWithout(9))).toEqual({ index: 9, reason: expect.stringContaining('missing') });
  });

  it('reports the head if all records were deleted', () => {
    expect(verify([])).toEqual({ index: 9, reason: expect.stringContaining('missing') });
  });

  it('reports the successor of an inserted record that has a valid hash', () => {
    const before = records[2];
    const added = chainAuditRecord(unchainedRecord(5), { index: 4, hash: before?.hash ?? '' });
    const stored = [...records.slice(0, 3), added, ...records.slice(3)];
    expect(verify(stored)).toEqual({
      index: 7,
      reason: expect.stringContaining('does not match the hash of record 5'),
    });
  });

  it('reports a record beyond the head', () => {
    expect(verify(records, 12)).toEqual({ index: 12, reason: expect.stringContaining('beyond') });
  });
});
