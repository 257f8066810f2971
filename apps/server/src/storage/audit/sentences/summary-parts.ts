import { formatCount } from '@config-guardian/values';
import { inCurrentWording } from '../../../common/problems/released-messages';
import type { VisibleNames } from './visible-names';

/** A variable part of a stored summary. */
interface SummaryPart {
  /** A regular expression without capturing groups. */
  readonly pattern: string;
  /** Omitted if the part is shown as it is stored. */
  readonly format?: (stored: string, names: VisibleNames) => string;
}

export const jsonString = String.raw`"(?:[^"\\]|\\.)*"`;

export const isUuid = (text: string): boolean => /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(text);

const listFormat = new Intl.ListFormat('en-GB');

const formatTitle = (stored: string): string => `"${JSON.parse(stored) as string}"`;

function formatUser(id: string, names: VisibleNames): string {
  const name = names.user(id) ?? names.erasedUser(id);
  return name === undefined ? 'a deleted user' : `user ${name}`;
}

/** A command stores the name of a project if it has looked it up, and otherwise the ID. */
const formatProject = (stored: string, names: VisibleNames): string =>
  isUuid(stored) ? (names.project(stored) ?? 'another project') : stored;

function formatTeam(stored: string, names: VisibleNames): string {
  const name = isUuid(stored) ? names.team(stored) : stored;
  return name === undefined ? 'a deleted team' : `team ${name}`;
}

function formatApprovers(stored: string, names: VisibleNames): string {
  const list = /^, \d+ listed to approve: (.*)$/s.exec(stored)?.[1];
  if (list === undefined) return '';
  const approvers = list.split(/, (?=user:|team:|group:)/).map((approver) => {
    const id = approver.slice(approver.indexOf(':') + 1);
    if (approver.startsWith('user:')) return formatUser(id, names);
    return approver.startsWith('team:') ? formatTeam(id, names) : `group "${id}"`;
  });
  return ` (from ${listFormat.format(approvers)})`;
}

const formatInheritance = (stored: string, names: VisibleNames): string =>
  stored
    .replace(/protection of ([^\s,]+), with the safeguards of \1$/, 'protection and safeguards of $1')
    .replace(/(?<= of )[^\s,]+/g, (id) => formatProject(id, names));

const formatGroupChanges = (stored: string): string =>
  stored.replace(/(?<=^|"| more), (joined|left) (?=")/g, '; groups $1: ');

const units = [
  ['day', 86_400],
  ['hour', 3_600],
  ['minute', 60],
] as const;

/** Uses the largest unit that gives a whole number. */
function formatSeconds(stored: string): string {
  const seconds = Number(stored);
  const [unit, unitSeconds] = units.find(([, size]) => seconds % size === 0) ?? ['second', 1];
  return formatCount(seconds / unitSeconds, unit);
}

const fieldLabels: Readonly<Record<string, string>> = {
  'e-mail': 'email address',
  isAdmin: 'system administrator role',
};

const formatDelegation = (stored: string): string =>
  stored
    .replace('adminsCopyProject on', 'admins can create projects like it')
    .replace('adminsCopyProject off', 'admins cannot create projects like it')
    .replace('editorsCreateConfigs on', 'editors can create configs')
    .replace('editorsCreateConfigs off', 'editors cannot create configs');

const formatWebhookChanges = (stored: string): string =>
  stored
    .replace(/\b(host|events|format) to /g, 'set the $1 to ')
    .replace(/(?<=^|, )description/, 'change the description')
    .replace(/(?<=^|, )to (enable|disable)d/, '$1 it')
    .replace('with environments', 'include environments')
    .replace('without environments', 'exclude environments');

const formatStages = (stored: string): string =>
  stored === 'optional' ? 'stages optional' : `stages ${stored.replaceAll('/', ' for ').replaceAll(',', ' then ')}`;

/** The placeholders of `summary-wordings.ts`, except those for the subject. */
export const summaryParts: Readonly<Record<string, SummaryPart>> = {
  text: { pattern: '.+?' },
  word: { pattern: String.raw`[^\s,]+` },
  key: { pattern: String.raw`[^\s,]+?` },
  count: { pattern: String.raw`\d+` },
  rest: { pattern: '(?: .*)?' },
  clauses: { pattern: '(?:, .*?)?' },
  /** The user's note or the reason for an emergency. */
  note: { pattern: '(?:(?::| in an emergency) .*)?' },
  intent: { pattern: String.raw`(?:restore the last good values without stages: )?(?:in an emergency \(.*?\): )?` },
  title: { pattern: jsonString, format: formatTitle },
  oldName: { pattern: jsonString, format: (stored) => JSON.parse(stored) as string },
  user: { pattern: String.raw`[^\s,]+`, format: formatUser },
  team: { pattern: '.+', format: formatTeam },
  project: { pattern: '.+?', format: formatProject },
  inheritance: {
    pattern: String.raw`(?:, with the (?:protection|safeguards) of [^\s,]+)*`,
    format: formatInheritance,
  },
  groups: { pattern: '(?:, (?:joined|left) .*)?', format: formatGroupChanges },
  fields: {
    pattern: '.+?',
    format: (stored) => listFormat.format(stored.split(', ').map((field) => fieldLabels[field] ?? field)),
  },
  seconds: { pattern: String.raw`[\d.]+`, format: formatSeconds },
  days: { pattern: String.raw`\d+`, format: (stored) => formatCount(Number(stored), 'day') },
  approvals: { pattern: String.raw`\d+`, format: (stored) => formatCount(Number(stored), 'approval') },
  approvers: { pattern: '(?:, .*)?', format: formatApprovers },
  hours: {
    pattern: String.raw`\d+`,
    format: (stored) =>
      stored === '0' ? 'no undo without approval' : `undo without approval for ${formatCount(Number(stored), 'hour')}`,
  },
  emergencyRole: {
    pattern: String.raw`\w+`,
    format: (role) => (role === 'nobody' ? 'no emergency changes' : `emergency changes by ${role}s`),
  },
  secrets: { pattern: '(?:, including secrets)?', format: (stored) => stored && ' and its secrets' },
  stages: { pattern: String.raw`\S+`, format: formatStages },
  delegation: { pattern: '.+', format: formatDelegation },
  webhookChanges: { pattern: '.+', format: formatWebhookChanges },
  reason: { pattern: '.+', format: inCurrentWording },
};
