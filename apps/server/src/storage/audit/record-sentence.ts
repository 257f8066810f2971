import type { AuditRecordEntity } from '../consensus/tables/audit-record.entity';
import type { AuditSentenceDto } from './audit.dto';

/** The hash at the end of a summary. It is needed to verify the chain, but is noise for readers. */
const hashSuffix = / \(sha256 [0-9a-f]{64}\)$/;
const gracePeriodSummary = /^(replace the API key, the old one works )(\d+) s( more)$/;

/**
 * Current wording for stored summaries. Summaries whose sentence is in a release's recorded responses cannot be listed
 * here, such as "sign in with the company account", "bring shop back" and "replace the API key at once".
 */
const currentWording: readonly (readonly [stored: RegExp, current: string])[] = [
  [/^remove deleted (project|environment|schema) (.+) for good$/, 'permanently delete $1 $2'],
  [/^remove a deleted (user|webhook) for good$/, 'permanently delete $1'],
  [/^encrypt (\d+) secrets anew$/, 're-encrypt $1 secrets'],
  [/^purge (\d+) expired logins$/, 'purge $1 expired sessions'],
  [
    /^end a login of user (\S+), because a refresh token of it was used twice$/,
    'end a session of user $1, because its refresh token was reused',
  ],
  [
    /^end the logins of a user whom the provider refuses$/,
    'end the sessions of a user whom the identity provider rejects',
  ],
  [
    /^revoke the tokens for programs of a user whom the provider has refused for a week$/,
    'revoke the API tokens of a user whom the identity provider has rejected for a week',
  ],
];

const units = [
  ['day', 86_400],
  ['hour', 3_600],
  ['minute', 60],
  ['second', 1],
] as const;

/** Formats a duration in the largest unit that gives a whole number. */
function formatDuration(seconds: number): string {
  const [unit, secondsPerUnit] =
    units.find(([, unitSeconds]) => seconds % unitSeconds === 0) ?? (['second', 1] as const);
  return new Intl.NumberFormat('en', { style: 'unit', unit, unitDisplay: 'long' }).format(seconds / secondsPerUnit);
}

type RecordSummary = Pick<AuditRecordEntity, 'summary' | 'subjectType' | 'subjectId'>;

/**
 * Formats a summary for display, split around the subject's current name. The stored summary cannot be changed, because
 * the hash chain covers it.
 */
export function formatSentence(
  { summary, subjectType: type, subjectId: id }: RecordSummary,
  name: string | null,
): AuditSentenceDto {
  const text = currentWording
    .reduce((reworded, [stored, current]) => reworded.replace(stored, current), summary)
    .replace(hashSuffix, '')
    .replace(
      gracePeriodSummary,
      (_all, before: string, seconds: string, after: string) => before + formatDuration(Number(seconds)) + after,
    );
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
