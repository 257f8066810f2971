import { getMetadataArgsStorage } from 'typeorm';
import { auditHash, type UnchainedAuditRecord } from './audit-chain';
import { AuditRecordEntity } from '../tables/audit-record.entity';

const record: UnchainedAuditRecord = {
  index: 7,
  at: '2026-01-02T03:04:05.678Z',
  actorId: 'ada',
  requestId: 'request',
  command: 'config.update@1',
  subjectType: 'config',
  subjectId: 'checkout',
  projectId: 'shop',
  outcome: 'applied',
  code: 'none',
  summary: 'update config checkout',
  versionBefore: 1,
  versionAfter: 2,
};

const columns = getMetadataArgsStorage()
  .columns.filter(({ target }) => target === AuditRecordEntity)
  .map(({ propertyName }) => propertyName)
  .filter((name) => name !== 'hash' && name !== 'previousHash');

it.each(columns)('the hash of an audit record covers its %s column, so that a change cannot go unnoticed', (name) => {
  const changed = { ...record, [name]: 'something else' } as UnchainedAuditRecord;
  expect(auditHash(changed, 'before')).not.toBe(auditHash(record, 'before'));
});

it("the hash of an audit record covers the previous record's hash", () => {
  expect(columns).toHaveLength(13);
  expect(auditHash(record, 'another')).not.toBe(auditHash(record, 'before'));
});
