// Stored summaries are in the hash chain and never change, so they are turned into sentences when they are read.
import { splitSummary } from '../../../common/problems/released-messages';
import type { AuditRecordEntity } from '../../consensus/tables/audit-record.entity';
import type { AuditSentenceDto } from '../audit.dto';
import { type ParsedSummary, parseSummary } from './parse-summary';
import { isUuid, summaryParts } from './summary-parts';
import { subjectTypes } from './summary-wordings';
import type { VisibleNames } from './visible-names';

type DescribedRecord = Pick<AuditRecordEntity, 'summary' | 'subjectType' | 'subjectId' | 'projectId' | 'outcome'>;

/** Marks the position of the subject's current name. PostgreSQL cannot store this character, so no summary has it. */
const nameMark = '\0';

/** Clients insert `currentName` between the two halves, so a subject that has a name is always in its sentence. */
export function formatSentence(
  record: DescribedRecord,
  currentName: string | null,
  names: VisibleNames,
): AuditSentenceDto {
  const { tokenName, action } = splitSummary(record.summary);
  const parsed = parseSummary(record.subjectType, action, currentName);
  const sentence = parsed ? fillTemplate(parsed, record, currentName, names) : markName(action, currentName);
  const [beforeName = '', afterName = ''] = `${describeToken(tokenName)}${sentence}`.split(nameMark);
  return { beforeName, afterName };
}

/** The record of a token that was already revoked has its ID instead of its name. */
function describeToken(tokenName: string | undefined): string {
  if (tokenName === undefined) return '';
  return isUuid(tokenName) ? 'with a revoked API token: ' : `with API token "${tokenName}": `;
}

/** A summary without a wording is shown as it is stored. */
function markName(action: string, currentName: string | null): string {
  if (currentName === null) return action;
  return action.includes(currentName) ? action.replace(currentName, nameMark) : `${action} (${nameMark})`;
}

function fillTemplate(
  { template, parts, recordedName }: ParsedSummary,
  record: DescribedRecord,
  currentName: string | null,
  names: VisibleNames,
): string {
  const noun = nounOf(record, names);
  const name = nameSubject(record, recordedName, currentName, names);
  return template.replace(/\{(\w+)\}/g, (_all, placeholder: string) => {
    switch (placeholder) {
      case 'subject':
        return name === undefined ? describeUnnamed(noun, record) : `${noun} ${name}`;
      case 'name':
        return name ?? describeUnnamed(noun, record);
      case 'noun':
        return noun;
      case 's':
        return parts['count'] === '1' ? '' : 's';
      default: {
        const stored = parts[placeholder] ?? '';
        return summaryParts[placeholder]?.format?.(stored, names) ?? stored;
      }
    }
  });
}

function nounOf({ subjectType, subjectId, projectId }: DescribedRecord, names: VisibleNames): string {
  // The creation and deletion of an environment are recorded in its base project.
  if (subjectType === 'project' && (subjectId !== projectId || names.isEnvironment(subjectId))) return 'environment';
  return subjectTypes[subjectType]?.noun ?? subjectType;
}

/** Returns the name that the subject had at the time, followed by its current name if that differs. */
function nameSubject(
  record: DescribedRecord,
  recordedName: string | undefined,
  currentName: string | null,
  names: VisibleNames,
): string | undefined {
  const quote = (name: string): string => (subjectTypes[record.subjectType]?.isQuoted ? `"${name}"` : name);
  // A rejected command may have recorded the ID in place of the name.
  const formerName = recordedName === record.subjectId ? undefined : recordedName;
  if (currentName === null) return formerName === undefined ? nameDeletedSubject(record, names) : quote(formerName);
  if (formerName === undefined || formerName === currentName) return quote(nameMark);
  return `${quote(formerName)} (now ${quote(nameMark)})`;
}

function nameDeletedSubject(
  { subjectType, subjectId, outcome }: DescribedRecord,
  names: VisibleNames,
): string | undefined {
  if (subjectType === 'project') return names.project(subjectId);
  if (subjectType !== 'user' && subjectType !== 'role') return undefined;
  // The subject of a rejected command may never have existed.
  return names.user(subjectId) ?? (outcome === 'applied' ? names.erasedUser(subjectId) : undefined);
}

function describeUnnamed(noun: string, { outcome }: DescribedRecord): string {
  if (noun === 'user' && outcome === 'applied') return 'a deleted user';
  return `${/^[aeio]/i.test(noun) ? 'an' : 'a'} ${noun}`;
}
