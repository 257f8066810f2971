import { summaryInCurrentWording } from '../../common/problems/released-messages';
import type { AuditRecordEntity } from '../consensus/tables/audit-record.entity';
import type { AuditDto, AuditSentenceDto } from './audit.dto';

type RecordSummary = Pick<AuditRecordEntity, 'summary' | 'subjectType' | 'subjectId'>;

/** Formats a summary for display, split around the subject's current name. */
export function formatSentence(
  { summary, subjectType: type, subjectId: id }: RecordSummary,
  name: string | null,
): AuditSentenceDto {
  const text = summaryInCurrentWording(summary);
  if (!name) return { beforeName: text, afterName: '' };
  const textWithName = text.replace(id, () => name);
  // Search for the name after the type, because a config may be named "config".
  const position = textWithName.indexOf(
    name,
    textWithName.includes(type) ? textWithName.indexOf(type) + type.length : 0,
  );
  // Some summaries, such as "change name of project", do not contain the subject. In that case the name goes last.
  if (position < 0) return { beforeName: `${textWithName} `, afterName: '' };
  return { beforeName: textWithName.slice(0, position), afterName: textWithName.slice(position + name.length) };
}

/** Names a subject that is a deleted user. An erased user has only an ID. */
export function nameDeletedSubject({ summary, subject, outcome, sentence }: AuditDto): AuditSentenceDto {
  const { type, id, name, formerName } = subject;
  const insert = (identifier: string, suffix: string): AuditSentenceDto => {
    const { beforeName, afterName } = formatSentence({ summary, subjectType: type, subjectId: id }, identifier);
    return { beforeName: `${beforeName}${identifier}${suffix}${afterName}`, afterName: '' };
  };
  if (formerName !== undefined) return insert(formerName, ' (deleted)');
  // The subject of a rejected command may never have existed.
  const isErasedUser = type === 'user' && name === null && outcome === 'applied';
  return isErasedUser ? insert(id, '') : sentence;
}

const tokenOwnerId = /(?<= of user )[0-9a-f-]{36}/g;

/** The summary of a revoked token has only the ID of its owner. */
export const nameTokenOwner = (
  { beforeName, afterName }: AuditSentenceDto,
  labelOf: (userId: string) => string,
): AuditSentenceDto => ({
  beforeName: beforeName.replace(tokenOwnerId, labelOf),
  afterName: afterName.replace(tokenOwnerId, labelOf),
});
