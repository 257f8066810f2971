import {
  applyPatch,
  JsonText,
  jsonText,
  mergeDocuments,
  mergeTextContents,
  overridesIn,
  parseContent,
} from '@config-guardian/values';
import type { Override, PatchStep } from '@config-guardian/values';
import { permanentContentOf } from '../../../content/configs/permanent-content';
import type { TemporaryContent } from '../../../content/configs/permanent-content';

/** Inputs of a three-way merge as canonical JSON. Null means that the config does not exist on that side. */
export interface MergeRequest {
  /** The common ancestor. An override is a value in which `current` differs from it. */
  readonly base: string | null;
  /** The base project's new content. Omit it to list the overrides without merging. */
  readonly parent?: string | null;
  /** The environment's content. */
  readonly current: string | null;
  /** The stored config, if some of its values will expire. The values after the expiry decide what is an override. */
  readonly stored?: TemporaryContent;
  /** Merges multiline strings line by line, as Git does. By default, an overridden string is kept whole. */
  readonly byLines?: boolean;
  /** If set, the result is `base` with the overrides of `current` at or below these pointers. */
  readonly take?: readonly string[];
  /** The size limit of each override list, excluding values. */
  readonly maxBytes?: number;
}

/** An override with its values as canonical JSON. A missing value is omitted. */
export interface OverrideText {
  readonly pointer: string;
  readonly value?: string;
  readonly parentValue?: string;
  /** If the list exceeds `maxBytes`, one entry for the whole content replaces it. This is the original count. */
  readonly combines?: number;
}

export interface MergedTexts {
  readonly content: string | null;
  /** The overrides that the result keeps. */
  readonly keptOverrides: readonly OverrideText[];
  /** Former overrides whose value now equals that of the base project. */
  readonly removedOverrides: readonly OverrideText[];
}

/** The size of the field names and punctuation of one override. */
const overheadBytes = 50;

/** Copies selected overrides into `base` (with `take`), merges (with `parent`), or else only lists the overrides. */
export function mergeTexts(request: MergeRequest): MergedTexts {
  const { base, parent, current, take } = request;
  if (take) return copyOverridesToBase(request, take);
  if (parent !== undefined) return mergeWithParent(request, parent);
  const overrides = overridesIn(parseContent(base), parseContent(current));
  return { content: current, keptOverrides: serializeOrCollapse(overrides, base, request), removedOverrides: [] };
}

function copyOverridesToBase(request: MergeRequest, paths: readonly string[]): MergedTexts {
  const baseValue = parseContent(request.base);
  const overrides = overridesIn(baseValue, parseContent(request.current));
  const selected = overrides.filter(({ pointer }) => paths.some((path) => isAtOrBelow(pointer, path)));
  const keptOverrides = serializeOrCollapse(selected, request.base, request);
  const patch = selected.map(({ pointer: path, value }): PatchStep =>
    value === undefined ? { op: 'remove', path } : { op: 'add', path, value },
  );
  return { content: jsonText(applyPatch(baseValue ?? null, patch).document), keptOverrides, removedOverrides: [] };
}

function mergeWithParent(request: MergeRequest, parent: string | null): MergedTexts {
  const { base, current, stored, byLines } = request;
  const [baseValue, parentValue, value] = [base, parent, current].map(parseContent);
  const lineMerge = byLines ? mergeTextContents(baseValue, value, parentValue) : undefined;
  if (lineMerge?.conflicts.length === 0)
    return { content: jsonText(lineMerge.content), keptOverrides: [], removedOverrides: [] };
  // If lines conflict, this merge reports the whole string as an override.
  const permanent = stored ? parseContent(permanentContentOf(stored)) : value;
  const { content, kept, ended } = mergeDocuments(baseValue, parentValue, value, permanent);
  return {
    content: content === undefined ? null : jsonText(content),
    keptOverrides: serializeOrCollapse(kept, parent, request),
    removedOverrides: serializeOrCollapse(ended, parent, request),
  };
}

/**
 * Collapses a list that is too large into one entry. Only pointers count toward the size: each repeats the names of its
 * ancestors, so together they can be thousands of times larger than the contents, which the values cannot.
 */
function serializeOrCollapse(
  overrides: readonly Override[],
  parentValue: string | null,
  { current, maxBytes = 64 * 1024 }: MergeRequest,
): readonly OverrideText[] {
  const wholeContents = { ...(current !== null && { value: current }), ...(parentValue !== null && { parentValue }) };
  let bytes = 0;
  for (const { pointer } of overrides) {
    bytes += overheadBytes + Buffer.byteLength(JSON.stringify(pointer));
    if (bytes > maxBytes) return [{ pointer: '', ...wholeContents, combines: overrides.length }];
  }
  return overrides.map(toText);
}

export const isAtOrBelow = (pointer: string, path: string): boolean =>
  pointer === path || pointer.startsWith(`${path}/`);

const toText = ({ pointer, value, parentValue }: Override): OverrideText => ({
  pointer,
  ...(value !== undefined && { value: jsonText(value) }),
  ...(parentValue !== undefined && { parentValue: jsonText(parentValue) }),
});

/** An override as returned by the API. */
export interface OverrideView {
  readonly pointer: string;
  readonly value?: JsonText;
  readonly parentValue?: JsonText;
  readonly combines?: number;
}

export const toOverrideView = ({ pointer, value, parentValue, combines }: OverrideText): OverrideView => ({
  pointer,
  ...(value !== undefined && { value: new JsonText(value) }),
  ...(parentValue !== undefined && { parentValue: new JsonText(parentValue) }),
  ...(combines !== undefined && { combines }),
});
