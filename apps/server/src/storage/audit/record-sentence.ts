import { summaryInCurrentWording } from '../../common/problems/released-messages';
import type { AuditRecordEntity } from '../consensus/tables/audit-record.entity';
import type { AuditSentenceDto } from './audit.dto';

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
