import { fieldNameOf, maskChange, type MaybeJson, overridesIn, textOf } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import { formatShortValue, formatShortValuePair } from '../shared/output';
import type { Lines } from '../../terminal/terminal-text';
import { describeChanges } from '../shared/describe-changes';

/**
 * A value that an environment overrides. `parentValue` is the base project's value, `combines` is the number of
 * overrides that a summary entry stands for, and `isCut` means that the server omitted the values.
 */
export type Override = ApiSchemas['OverrideOfConfigDto'];

interface OverrideValues {
  readonly key: string;
  readonly pointer: string;
  readonly value?: MaybeJson;
  readonly parentValue?: MaybeJson;
}

/** Returns the values for display. */
function maskValues({ key, pointer, value, parentValue }: OverrideValues) {
  const { before, after } = maskChange({ key, pointer, before: parentValue, after: value });
  return { value: after, parentValue: before };
}

const describeCount = (count: number): string =>
  count === 1 ? '1 override, not listed' : `${count} overrides, too many to list`;

const maxDiffLines = 40;

/** Returns the diff from the base project's multiline text to the override. Undefined for any other value. */
function diffMultilineText({ key, pointer, value, parentValue }: OverrideValues) {
  const [baseText, text] = [parentValue, value].map(textOf);
  if (baseText === undefined || text === undefined) return undefined;
  if (!baseText.includes('\n') && !text.includes('\n')) return undefined;
  // The diff has no heading, so the field's name takes the place of the key.
  const lines = describeChanges([{ pointer: '', kind: 'changed', before: parentValue, after: value }], {
    key: fieldNameOf({ key, pointer }),
  });
  const shown = lines.length > maxDiffLines ? [...lines.slice(0, maxDiffLines), '… (diff shortened)'] : lines;
  const fieldPointer = pointer.replace(/\/\$template$/, '');
  return { pointer: fieldPointer, lines: shown.map((line) => `  ${line}`) };
}

/** Describes an override that survives a promotion. */
export function describeKeptOverride(
  environment: string,
  override: Omit<Override, 'value' | 'parentValue'> & OverrideValues,
): Lines {
  const { key, pointer, combines, isCut } = override;
  const { value, parentValue } = maskValues(override);
  const diff = diffMultilineText(override);
  if (diff)
    return [`${environment} keeps its override of ${key}${diff.pointer}, which differs from the base:`, ...diff.lines];
  if (combines !== undefined) return `${environment} keeps its overrides in ${key}: ${describeCount(combines)}.`;
  // If both projects created the config, the server reports it as a whole, but only the differing fields are overrides.
  const fields = pointer === '' ? overridesIn(override.parentValue, override.value) : [];
  if (fields.some((field) => field.pointer !== ''))
    return fields.flatMap((field) => describeKeptOverride(environment, { key, ...field }));
  const subject = `${environment} keeps its override of ${key}${pointer}`;
  if (isCut) return `${subject} (values omitted).`;
  if (value === undefined) return `${subject}: removed, not ${formatShortValue(parentValue)}.`;
  if (parentValue === undefined) return `${subject}: ${formatShortValue(value)} (not in the base project).`;
  return `${subject}: ${formatShortValuePair(value, parentValue).join(', not ')}.`;
}

/** Describes an override that a promotion removes because the base project now has the same value. */
export function describeRemovedOverride(override: Override): string {
  const { key, pointer, combines, isCut } = override;
  const { value } = maskValues(override);
  if (combines !== undefined) return `Overrides in ${key} now match the base project: ${describeCount(combines)}.`;
  const valueSuffix = isCut ? '' : `, ${formatShortValue(value)}`;
  return `This promotion removes the override of ${key}${pointer}: the base project now has the same value${valueSuffix}.`;
}

/** Formats an override as its path and its values. `other` names the project that has `parentValue`. */
export function formatOverrideListItem(override: Override, other = 'the base project'): Lines {
  const { key, pointer, combines, isCut } = override;
  const { value, parentValue } = maskValues(override);
  const diff = diffMultilineText(override);
  if (diff) return [diff.pointer === '' ? key : `${key}#${diff.pointer}`, ...diff.lines];
  if (combines !== undefined) return `${key}: ${describeCount(combines)}`;
  const path = pointer === '' ? key : `${key}#${pointer}`;
  if (isCut) return `${path} (values omitted)`;
  if (value === undefined) return `${path} (${pointer === '' ? 'deleted' : 'removed'})`;
  if (parentValue === undefined) return `${path} ${formatShortValue(value)} (not in ${other})`;
  return `${path} ${formatShortValuePair(value, parentValue).join(', not ')}`;
}
