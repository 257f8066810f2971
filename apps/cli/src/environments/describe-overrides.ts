import type { ApiSchemas } from '../api/api-schemas';
import { formatShortValue, formatShortValuePair } from '../command-line/output';

/**
 * A value that an environment overrides. `parentValue` is the base project's value, `combines` is the number of
 * overrides that a summary entry stands for, and `isCut` means that the server omitted the values.
 */
export type Override = ApiSchemas['OverrideOfConfigDto'];

const describeCount = (count: number): string =>
  count === 1 ? '1 override, not listed' : `${count} overrides, too many to list`;

/** Describes an override that survives a promotion. */
export function describeKeptOverride(
  environment: string,
  { key, pointer, value, parentValue, combines, isCut }: Override,
): string {
  if (combines !== undefined) return `${environment} keeps its overrides in ${key}: ${describeCount(combines)}.`;
  const values = isCut ? '(values omitted)' : formatShortValuePair(value, parentValue).join(', not ');
  return `${environment} keeps its override of ${key}${pointer}${isCut ? '' : ':'} ${values}.`;
}

/** Describes an override that a promotion removes because the base project now has the same value. */
export function describeRemovedOverride({ key, pointer, value, combines, isCut }: Override): string {
  if (combines !== undefined) return `Overrides in ${key} now match the base project: ${describeCount(combines)}.`;
  return `Removed the override of ${key}${pointer}: the base project now has the same value${isCut ? '' : `, ${formatShortValue(value)}`}.`;
}

/** Describes an override of the source environment that a promotion does not copy. */
export function describeLeftBehind({ key, pointer, value, parentValue, combines, isCut }: Override): string {
  if (combines !== undefined) return `${key}: ${describeCount(combines)}`;
  const path = pointer === '' ? key : `${key}#${pointer}`;
  if (isCut) return `${path} (values omitted)`;
  if (value === undefined) return `${path} (${pointer === '' ? 'deleted' : 'removed'})`;
  if (parentValue === undefined) return `${path} ${formatShortValue(value)} (not in the base project)`;
  return `${path} ${formatShortValuePair(value, parentValue).join(', not ')}`;
}
