import {
  isJsonObject,
  isSameJsonValue,
  jsonText,
  type LineConflict,
  type MaybeJson,
  mergeConcurrentEdits,
  type MergeSides,
  mergeTextContents,
  pointerOf,
  splitLines,
  tokensOf,
  valueAt,
} from '@config-guardian/values';
import { exactValueOf } from './json-changes';
import { applyEdits, removeValue, setValue } from './json-edits';
import { findNearest, type JsonNode, parseJson, type Path } from './json-tree';
import { parseTextValue, textValueJson } from './text-values';

/** A path that both sides changed differently. An absent side means that the value was removed. */
export interface Conflict {
  readonly pointer: string;
  /** Which segments of the pointer are array indexes. */
  readonly positions?: readonly number[];
  readonly base?: string | undefined;
  readonly mine?: string | undefined;
  readonly theirs?: string | undefined;
  /** Set instead of the three values if only these lines of a text conflict. */
  readonly lines?: LineConflict;
}

/** Which side of a conflict to keep. `both` is for lines, and puts the local ones last. */
export type Resolution = 'mine' | 'theirs' | 'both';
export type Resolutions = ReadonlyMap<Conflict, Resolution>;

/** A local change at a path that the other side did not change. */
export interface LocalChange {
  readonly pointer: string;
  readonly value: string | undefined;
}

export interface Merge {
  readonly local: readonly LocalChange[];
  readonly conflicts: readonly Conflict[];
}

/**
 * Three-way merge. Objects are merged field by field, as when promoting to an environment, arrays of objects entry by
 * entry, and a text config line by line. Anything else, including a string inside an object, is a single value.
 * `writtenPaths` are the paths that a local patch sets, possibly to the value that they have in the base.
 */
export function merge(
  versions: {
    readonly base: JsonNode;
    readonly mine: JsonNode;
    readonly theirs: JsonNode;
  },
  writtenPaths: readonly string[] = [],
): Merge {
  const [base, mine, theirs] = [
    exactValueOf(versions.base),
    exactValueOf(versions.mine),
    exactValueOf(versions.theirs),
  ];
  const sides = { base, ours: mine, theirs };
  const { local, conflicts } = mergeContents(sides);
  return { local, conflicts: [...conflicts, ...findRewriteConflicts(sides, writtenPaths)] };
}

/** Finds where a local patch sets the base's value again, which looks like no change, and the other side changed it. */
function findRewriteConflicts({ base, ours: mine, theirs }: MergeSides, writtenPaths: readonly string[]): Conflict[] {
  const conflicts = new Map<string, Conflict>();
  for (const path of writtenPaths) {
    const tokens = tokensOf(path) ?? [];
    if (isSameJsonValue(valueAt(base, tokens), valueAt(theirs, tokens))) continue;
    // List positions shift, and a removed object has no fields, so these conflict as a whole.
    const firstNonObject = tokens.findIndex((_token, depth) =>
      [base, theirs].some((side) => !isJsonObject(valueAt(side, tokens.slice(0, depth)))),
    );
    const outer = firstNonObject === -1 ? tokens : tokens.slice(0, firstNonObject);
    const [pointer, value] = [pointerOf(outer), valueAt(mine, outer)];
    if (isSameJsonValue(valueAt(base, outer), value))
      conflicts.set(pointer, {
        pointer,
        base: toText(value),
        mine: toText(value),
        theirs: toText(valueAt(theirs, outer)),
      });
  }
  return [...conflicts.values()];
}

function mergeContents(sides: MergeSides): Merge {
  const text = mergeTextContents(sides);
  if (!text) return mergeValues(sides);
  return {
    local: isSameJsonValue(text.content, sides.theirs) ? [] : [{ pointer: '', value: jsonText(text.content) }],
    conflicts: text.conflicts.map((lines) => ({ pointer: '', lines })),
  };
}

function mergeValues(sides: MergeSides): Merge {
  const { changes, conflicts } = mergeConcurrentEdits(sides);
  return {
    local: changes.map(({ pointer, value }) => ({ pointer, value: toText(value) })),
    conflicts: conflicts.map(({ base, ours, theirs, ...location }) => ({
      ...location,
      base: toText(base),
      mine: toText(ours),
      theirs: toText(theirs),
    })),
  };
}

const toText = (value: MaybeJson): string | undefined => (value === undefined ? undefined : jsonText(value));

/** Applies the local changes to the other side's text. A conflict without a resolution keeps the other side. */
export function applyMerge(theirs: string, { local, conflicts }: Merge, resolutions: Resolutions = new Map()): string {
  const merged = local.map(({ pointer, value }): LocalChange => {
    const lineConflicts = conflicts.filter((conflict) => conflict.lines && conflict.pointer === pointer);
    return {
      pointer,
      value: value && lineConflicts.length > 0 ? resolveLines(value, lineConflicts, resolutions) : value,
    };
  });
  const resolved = conflicts
    .filter((conflict) => !conflict.lines && resolutions.get(conflict) === 'mine')
    .map(({ pointer, mine }): LocalChange => ({ pointer, value: mine }));
  return [...merged, ...resolved].reduce((text, { pointer, value }) => {
    const path = pathIn(text, pointer);
    return applyEdits(text, value === undefined ? removeValue(text, path) : setValue(text, path, value));
  }, theirs);
}

/** `json` is the merged text, which has the local lines at each conflict. */
function resolveLines(json: string, conflicts: readonly Conflict[], resolutions: Resolutions): string {
  const merged = parseTextValue(json);
  if (!merged) return json;
  const lines = splitLines(merged.text);
  const lineBreak = /\r?\n/.exec(merged.text)?.[0] ?? '\n';
  // From the end, so that the line numbers of the remaining conflicts stay valid.
  for (const conflict of conflicts.toReversed()) {
    if (!conflict.lines) continue;
    const { line, ours, theirs } = conflict.lines;
    const both = theirs + (theirs === '' || ours === '' || theirs.endsWith('\n') ? '' : lineBreak) + ours;
    const chosen = { mine: ours, theirs, both }[resolutions.get(conflict) ?? 'theirs'];
    lines.splice(line - 1, splitLines(ours).length, chosen);
  }
  return textValueJson({ ...merged, text: lines.join('') });
}

/** Converts a pointer to a path, with array indexes as numbers. */
function pathIn(text: string, pointer: string): Path {
  const { root } = parseJson(text);
  const existingPath = root ? findNearest(root, pointer).path : [];
  return [...existingPath, ...(tokensOf(pointer) ?? []).slice(existingPath.length)];
}
