// Builds one row of the value table. A row is a config, a column is an environment, and a cell is the config in one
// environment. A mark labels a cell and some of its fields, for example as an override or as part of a change request.
import {
  appendToken,
  getOwnField,
  type Inverse,
  isJsonObject,
  type JsonObject,
  jsonText,
  leavesOf,
  maxPreviewLength,
  type MaybeJson,
  overridesIn,
  parseStored,
  type PatchStep,
  referencedSecretName,
  StructuralIds,
  summarizeValue,
  targetedFlagOf,
  templateText,
  textOf,
} from '@config-guardian/values';
import { defineJobs } from '../../common/threads/jobs';
import { findDifferingLines } from './differing-lines';
import type { ValueFieldDto, ValueMarkDto, ValueRowDto } from './value-table.dto';

/** Describes the fields that a mark applies to. All strings are canonical JSON, and null is a missing config. */
export type MarkScope =
  | { readonly kind: 'config' }
  | { readonly kind: 'difference'; readonly before: string | null; readonly after: string | null }
  | { readonly kind: 'patch'; readonly patch: string }
  | { readonly kind: 'inverse'; readonly inverse: string };

export interface MarkSource {
  readonly mark: ValueMarkDto;
  readonly scope: MarkScope;
}

export interface FieldsJob {
  readonly cells: readonly { readonly content: string | null; readonly sources: readonly MarkSource[] }[];
  /** The search text, or an empty string. */
  readonly q: string;
  readonly onlyDiffering: boolean;
  readonly maxFields: number;
  readonly maxBytes: number;
}

export interface ComparedFields extends Pick<ValueRowDto, 'fields' | 'fieldCount' | 'differingCount'> {
  /** The marks of each cell. */
  readonly marks: readonly (readonly ValueMarkDto[])[];
}

/** A pointer repeats the names of all its ancestors, so fields with longer ones are counted but never listed. */
const maxPointerLength = 1_000;

type Parse = (text: string | null) => MaybeJson;

/** Splits one config's contents in several environments into fields, and returns the most relevant ones. */
export function compareFields({ cells, q, onlyDiffering, maxFields, maxBytes }: FieldsJob): ComparedFields {
  const parse = cachingParser();
  const contents = cells.map(({ content }) => parse(content));
  const marks = cells.map(({ sources }) => sources.flatMap((source) => resolveMark(source, parse)));
  // Temporary values and pending changes are the marks that belong to a change request.
  const pendingMarks = marks.flat().filter(({ mark }) => mark.requestId !== undefined);
  const ids = new StructuralIds();
  const allFields = listFields(contents, ids);
  const differing = allFields.filter(({ differs }) => differs);
  // If a column lacks the config, it lacks every field.
  const selected = onlyDiffering && !contents.includes(undefined) ? differing : allFields;
  const ranked = selected
    .filter(({ pointer }) => pointer.length <= maxPointerLength)
    .map((field) => {
      const isPending = pendingMarks.some(({ covers }) => covers(field.pointer));
      return { field, rank: rankOf(field, q, isPending) };
    })
    .sort((a, b) => b.rank - a.rank);
  const fields: ValueFieldDto[] = [];
  let bytes = 0;
  for (const { field } of ranked.slice(0, maxFields)) {
    const differences = findDifferingLines(field.values.map(longTextOf));
    const values = field.values.map((value, column) => ({
      ...summarizeValue(value),
      ...(differences[column] && { difference: differences[column] }),
      variant: field.values.findIndex((other) => ids.isSame(value, other)),
      marks: (marks[column] ?? []).flatMap(({ covers }, position) => (covers(field.pointer) ? position : [])),
    }));
    bytes += Buffer.byteLength(JSON.stringify({ ...field, values }));
    if (bytes > maxBytes) break;
    fields.push({ ...field, values });
  }
  return {
    fields,
    fieldCount: selected.length,
    differingCount: differing.length,
    marks: marks.map((cell) => cell.map(({ mark }) => mark)),
  };
}

/** Lists all fields in document order. A field differs if the columns that have the config disagree on its value. */
function listFields(contents: readonly MaybeJson[], ids: StructuralIds) {
  const firstPresent = contents.findIndex((content) => content !== undefined);
  return Array.from(firstPresent < 0 ? [] : splitFields(contents, ''), ({ pointer, values }, position) => ({
    pointer,
    position,
    differs: values.some((value, column) => contents[column] !== undefined && !ids.isSame(value, values[firstPresent])),
    values,
  }));
}

/** Fields that match the search come first, then those that differ, then pending ones. Each weight outranks all lower ones. */
const rankOf = (field: Field & { readonly differs: boolean }, q: string, isPending: boolean): number =>
  4 * Number(matches(field, q)) + 2 * Number(field.differs) + Number(isPending);

function longTextOf(value: MaybeJson): string | undefined {
  const text = value === undefined ? undefined : textOf(value);
  return text !== undefined && (text.length > maxPreviewLength || text.includes('\n')) ? text : undefined;
}

/** Environments mostly have equal contents, which are then parsed once and compared by identity. */
function cachingParser(): Parse {
  const parsed = new Map<string | null, MaybeJson>();
  return (text) => {
    if (text !== null && !parsed.has(text)) parsed.set(text, parseStored(text));
    return parsed.get(text);
  };
}

interface Field {
  readonly pointer: string;
  readonly values: readonly MaybeJson[];
}

/** A secret reference, a template and a flag are stored as objects, but each is shown as one value. */
const isPlainObject = (value: MaybeJson): value is JsonObject =>
  isJsonObject(value) && (referencedSecretName(value) ?? templateText(value) ?? targetedFlagOf(value)) === undefined;

/** Descends only where all columns have an object or nothing, so that no value is hidden. */
function* splitFields(values: readonly MaybeJson[], pointer: string): Generator<Field> {
  const objects = values.map((value) => (isPlainObject(value) ? value : undefined));
  const canSplit = values.every((value, column) => value === objects[column]);
  const names = canSplit ? [...new Set(objects)].flatMap((object) => Object.keys(object ?? {})) : [];
  if (names.length === 0) return yield { pointer, values };
  for (const name of new Set(names))
    yield* splitFields(
      objects.map((object) => object && getOwnField(object, name)),
      appendToken(pointer, name),
    );
}

const matches = ({ pointer, values }: Field, q: string): boolean =>
  q !== '' &&
  [pointer, ...values.map((value) => (value === undefined ? '' : (textOf(value) ?? jsonText(value))))].some((text) =>
    text.toLowerCase().includes(q.toLowerCase()),
  );

/**
 * Returns the mark with a test for the fields that it covers: those at, above or below a pointer of its scope. Returns an
 * empty list if the mark does not apply.
 */
function resolveMark({ mark, scope }: MarkSource, parse: Parse) {
  const pointers = pointersOf(scope, parse);
  // The content differs from its base only in the order of the fields, which is not an override.
  if (mark.type === 'override' && pointers.length === 0) return [];
  const exact = new Set(pointers.filter(({ length }) => length <= maxPointerLength));
  const ancestors = new Set<string>();
  for (const pointer of exact)
    for (const ancestor of ancestorsOf(pointer)) {
      if (ancestors.has(ancestor)) break;
      ancestors.add(ancestor);
    }
  const covers = (pointer: string): boolean =>
    exact.has(pointer) || ancestors.has(pointer) || [...ancestorsOf(pointer)].some((ancestor) => exact.has(ancestor));
  return [{ mark, covers }];
}

/** Yields the nearest ancestor first. */
function* ancestorsOf(pointer: string): Generator<string> {
  for (let end = pointer.length; end > 0;) {
    end = pointer.lastIndexOf('/', end - 1);
    yield pointer.slice(0, end);
  }
}

function pointersOf(scope: MarkScope, parse: Parse): readonly string[] {
  switch (scope.kind) {
    case 'config':
      return [];
    case 'difference':
      return overridesIn(parse(scope.before), parse(scope.after)).map(({ pointer }) => pointer);
    case 'inverse':
      return Array.from(leavesOf(parse(scope.inverse) as Inverse), ([pointer]) => pointer);
    case 'patch':
      return (JSON.parse(scope.patch) as readonly PatchStep[]).flatMap((step) => (step.op === 'test' ? [] : step.path));
  }
}

export const tableJobs = defineJobs(__filename, { compareFields });
