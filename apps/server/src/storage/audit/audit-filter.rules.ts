import { reject } from '../../common/problems/rejected';
import { type CommandDefinition, commandName } from '../consensus/command';
import { auditCategories } from './audit-categories';
import type { AuditQuery } from './audit.dto';
import type { Instant } from './rfc3339';

/**
 * Expands a command filter to the names used in audit records: the filter itself if it has a version, otherwise all
 * released versions of the matching types.
 */
export function expandCommandFilter(
  filter: string,
  commands: readonly Pick<CommandDefinition, 'type' | 'version'>[],
): readonly string[] {
  if (filter.includes('@')) return [filter];
  return commands
    .filter(({ type }) => matchesType(filter, type))
    .map(({ type, version }) => commandName(type, version));
}

/** Returns the versioned names of the commands that match both filters, or undefined if neither is set. */
export function selectCommands(
  { command, category }: Pick<AuditQuery, 'command' | 'category'>,
  commands: readonly Pick<CommandDefinition, 'type' | 'version'>[],
): readonly string[] | undefined {
  const named = command === undefined ? undefined : expandCommandFilter(command, commands);
  if (category === undefined) return named;
  const inCategory = auditCategories[category].flatMap((filter) => expandCommandFilter(filter, commands));
  return inCategory.filter((name) => named?.includes(name) ?? true);
}

const matchesType = (filter: string, type: string): boolean => type === filter || type.startsWith(`${filter}.`);

/** Rejects an unknown command, because a typo would otherwise look like an empty audit log. */
export function requireKnownCommand(
  filter: string | undefined,
  commands: readonly Pick<CommandDefinition, 'type' | 'version'>[],
): void {
  const type = filter?.split('@', 1)[0];
  if (type === undefined || commands.some((command) => matchesType(type, command.type))) return;
  const [noun = ''] = type.split('.');
  const types = [...new Set(commands.map((command) => command.type))].sort();
  const similarTypes = types.filter((candidate) => candidate.startsWith(`${noun}.`));
  const message = `is not a command; valid commands: ${(similarTypes.length > 0 ? similarTypes : types).join(', ')}`;
  reject('validation-failed', { errors: [{ parameter: 'command', message }] });
}

/** Rejects an unknown config key, because a typo would otherwise look like an empty audit log. */
export function requireKnownConfig(
  { project, projectId = project, configKey: key }: Pick<AuditQuery, 'project' | 'projectId' | 'configKey'>,
  mayHaveRecords: (key: string) => boolean,
): void {
  if (key === undefined || (projectId !== undefined && mayHaveRecords(key))) return;
  const message =
    projectId === undefined
      ? 'requires projectId, because keys are per project'
      : 'is not a current or former config of this project';
  reject('validation-failed', { errors: [{ parameter: 'configKey', message }] });
}

/**
 * The end of the year 9999. Time filters are clamped to the range from just before 1970 to this time, because
 * PostgreSQL has no year 0 and JavaScript formats years after 9999 differently. No record lies outside that range.
 */
const maxEpochMs = 253_402_300_799_999;

const toClampedIso = (epochMs: number): string => new Date(Math.min(Math.max(epochMs, -1), maxEpochMs)).toISOString();

/** Formats the inclusive start of a time range, rounded up to a whole millisecond. */
export const toLowerBound = ({ epochMs, nanoseconds }: Instant): string =>
  toClampedIso(epochMs + (nanoseconds > 0 ? 1 : 0));

/** Formats the inclusive end of a time range, rounded down to a whole millisecond. */
export const toUpperBound = ({ epochMs }: Instant): string => toClampedIso(epochMs);
