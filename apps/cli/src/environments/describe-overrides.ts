import type { JsonValue } from '@config-guardian/values';
import { shortText, shortTexts } from '../command-line/output';

export interface Override {
  readonly key: string;
  readonly pointer: string;
  readonly value?: JsonValue;
  readonly parentValue?: JsonValue;
  /** The number of overrides that this entry replaces. */
  readonly combines?: number;
  /** The server has omitted the values. */
  readonly isCut?: boolean;
}

const tooMany = (count: number): string =>
  count === 1 ? '1 override, not listed' : `${count} overrides, too many to list`;

/** An override that the environment keeps in a promotion. */
export function describeKept(
  environment: string,
  { key, pointer, value, parentValue, combines, isCut }: Override,
): string {
  if (combines !== undefined) return `${environment} keeps its overrides in ${key}: ${tooMany(combines)}.`;
  const values = isCut ? '(values omitted)' : shortTexts(value, parentValue).join(', not ');
  return `${environment} keeps its own ${key}${pointer} ${values}.`;
}

/** An override that a promotion ends, because the project now has the same value. */
export function describeEnded({ key, pointer, value, combines, isCut }: Override): string {
  if (combines !== undefined) return `Overrides in ${key} now match the project: ${tooMany(combines)}.`;
  return `${key}${pointer} ${isCut ? '(values omitted)' : shortText(value)} is the value of the project again.`;
}
