import type { AuditRecordEntity } from '../consensus/tables/audit-record.entity';
import type { CopyRevision } from './config-audit-source';

/**
 * Presents an owner's record as the change of the copies that it wrote. The stored summary can hold a title, other keys
 * or an emergency reason. The request ID is withheld too, so that the hash cannot confirm a guess of the summary.
 */
export function toConsumerRecord(record: AuditRecordEntity, copies: readonly CopyRevision[]): AuditRecordEntity {
  const [first] = copies;
  if (!first) return record;
  const { index, at, actorId, command, outcome, code, previousHash, hash } = record;
  const keys = [...new Set(copies.map(({ key }) => key))].join(', ');
  return {
    index,
    at,
    actorId,
    requestId: '',
    command,
    subjectType: 'config',
    subjectId: first.key,
    projectId: first.projectId,
    outcome,
    code,
    summary: `update linked config ${keys}${first.note === null ? '' : `: ${first.note}`}`,
    versionBefore: first.version - 1,
    versionAfter: first.version,
    previousHash,
    hash,
  };
}
