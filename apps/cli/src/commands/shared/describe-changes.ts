import {
  type Change,
  diffJson,
  diffLines,
  jsonText,
  type JsonValue,
  type LineHunk,
  maskChange,
  maskHunk,
  type MaybeJson,
  referencedSecretName,
  templateText,
  textOf,
} from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import { formatShortValue, formatShortValuePair } from './output';

interface DiffOptions {
  readonly key: string;
  readonly isComplete?: boolean;
  readonly isPlainData?: boolean | undefined;
}

type ConfigChange = Change & Pick<DiffOptions, 'key'>;

/**
 * Formats one line per changed value (`/port 8080 → 9090`), and a unified diff for multiline text. With `isComplete`,
 * only the unchanged parts of a value are truncated. With `isPlainData`, `$template` is an ordinary field. Plain
 * passwords are masked. If the whole content is a single value, `key` decides whether it counts as a password.
 */
export const describeChanges = (
  changes: readonly Change[],
  { key, isComplete = false, isPlainData = false }: DiffOptions,
): readonly string[] =>
  changes
    .map((change) => ({ ...change, key }))
    .flatMap(
      (change) =>
        describeMoveToSecret(change) ??
        describeTextChange(change, isPlainData) ??
        describeInOneLine(change, isComplete),
    );

/** The old value is usually the password that the secret now holds, and the output may go to a CI log. */
function describeMoveToSecret({ pointer, before, after }: Change): string | undefined {
  if (typeof before !== 'string' || before === '' || referencedSecretName(after) === undefined) return undefined;
  return `${pointer} (plain text) → ${jsonText(after ?? null)}`.trim();
}

/** Returns undefined unless the change is one of multiline text. */
function describeTextChange(
  { key, pointer, kind, before, after }: ConfigChange,
  isPlainData: boolean,
): readonly string[] | undefined {
  if (isPlainData && [before, after].some((value) => templateText(value) !== undefined)) return undefined;
  const [oldText, newText] = [kind === 'added' ? '' : textOf(before), kind === 'removed' ? '' : textOf(after)];
  if (oldText === undefined || newText === undefined) return undefined;
  if (!oldText.includes('\n') && !newText.includes('\n')) return undefined;
  const hunks = diffLines(oldText, newText).map((hunk) => maskHunk(hunk, { key, pointer }));
  return describeHunks(pointer, hunks, describeKind({ kind, before, after }), isPlainData);
}

/** Formats a change in one of the server's previews, which omit long values but include a shortened diff of text. */
export function describePreviewedChange(
  change: ApiSchemas['ShownChangeDto'],
  { key, isPlainData = false }: Omit<DiffOptions, 'isComplete'>,
): readonly string[] {
  const { pointer, kind, isCut } = change;
  const hunks = change.hunks?.map((hunk) => maskHunk(hunk, { key, pointer }));
  if (isPlainData && !isCut && [change.before, change.after].some((value) => templateText(value) !== undefined))
    return [describeInOneLine({ ...change, key })];
  if (!hunks) return isCut ? [`${pointer} (value too long to show)`.trim()] : describeChanges([change], { key });
  if (!isCut) return describeHunks(pointer, hunks, describeKind(change), isPlainData);
  if (kind !== 'changed') return describeHunks(pointer, hunks, `(${kind})`);
  const switched = `(switched between plain text and ${isPlainData ? 'an object' : 'a template'})`;
  return describeHunks(pointer, hunks, hunks.length === 0 ? switched : '', isPlainData);
}

/** Describes what the lines do not show. Turning text into a template activates placeholders in unchanged lines too. */
function describeKind({
  kind,
  before,
  after,
}: {
  kind: Change['kind'];
  before?: MaybeJson;
  after?: MaybeJson;
}): string {
  const [wasTemplate, isTemplate] = [before, after].map((value) => templateText(value) !== undefined);
  if (kind !== 'changed') return isTemplate ? `(${kind} as a template)` : `(${kind})`;
  if (wasTemplate === isTemplate) return '';
  return isTemplate ? '(plain text becomes a template)' : '(template becomes plain text)';
}

type ShownHunk = LineHunk & { readonly isCut?: boolean };

/** Formats the unified diff of the text at a pointer. */
function describeHunks(
  changedPointer: string,
  hunks: readonly ShownHunk[],
  remark: string,
  isPlainData = false,
): readonly string[] {
  // A change between two templates has the pointer of their `$template` field, and is shown at the template instead. If
  // that field was added or removed, which gives a remark, it is part of other data and stays in the pointer.
  const pointer = remark === '' && !isPlainData ? changedPointer.replace(/\/\$template$/, '') : changedPointer;
  const heading = [pointer, pointer === changedPointer ? remark : '(template)'].filter((part) => part !== '').join(' ');
  const lines = hunks.flatMap(describeHunk);
  return heading === '' ? lines : [heading, ...lines.map((line) => (pointer === '' ? line : `  ${line}`))];
}

function describeHunk({ beforeLine, afterLine, lines, isCut }: ShownHunk): readonly string[] {
  const range = (start: number, otherSign: string): string => {
    const count = lines.filter((line) => !line.startsWith(otherSign)).length;
    return `${count === 0 ? start - 1 : start},${count}`;
  };
  // If all lines end with CRLF, the header says so once. Otherwise each carriage return is printed as an escape.
  const completeLines = lines.filter((line) => line.endsWith('\n'));
  const isCrlf = completeLines.length > 0 && completeLines.every((line) => line.endsWith('\r\n'));
  return [
    `@@ -${range(beforeLine, '+')} +${range(afterLine, '-')} @@${isCrlf ? ' CRLF' : ''}`,
    ...lines.flatMap((line) => {
      const shown = line.replace(isCrlf ? /\r\n$/ : /\n$/, '').replaceAll('\ufeff', '\\ufeff');
      return line.endsWith('\n') ? [shown] : [shown, '\\ No newline at end of file'];
    }),
    ...(isCut ? ['… (diff shortened)'] : []),
  ];
}

/** Formats a change on one line, even if it is one of multiline text. */
export function describeInOneLine(change: ConfigChange, isComplete = false): string {
  const { pointer, kind, before, after } = maskChange(change);
  const format = (value: JsonValue | undefined): string =>
    isComplete ? jsonText(value ?? null) : formatShortValue(value);
  const prefix = pointer === '' ? '' : `${pointer} `;
  if (kind === 'added') return `${prefix}+ ${format(after)}`;
  if (kind === 'removed') return `${prefix}- ${format(before)}`;
  return prefix + formatShortValuePair(before, after, isComplete).join(' → ');
}

export const changesBetween = (before: JsonValue, after: JsonValue): readonly Change[] =>
  diffJson(before, after, { maxBytes: Infinity }).changes;

/** The schema of a config before and after a change. Not every response includes them. */
export type SchemaChange = Partial<Pick<ApiSchemas['DryRunItemDto'], 'previousSchema' | 'schema'>>;

/** Describes a change of the schema or of its version in one line. Returns no lines if neither has changed. */
export function describeSchemas({ previousSchema: before, schema: after }: SchemaChange): readonly string[] {
  if (!before || !after || (before.id === after.id && before.version === after.version)) return [];
  const [previous, current] = [before, after].map(({ name, version }) => `${name ?? 'deleted'} ${version}`);
  return [`schema ${previous} → ${current}`];
}
