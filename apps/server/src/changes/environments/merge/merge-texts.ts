// Finds and merges overrides: the values in which an environment's content (`current`) differs from the content
// last promoted to it (`ancestor`). The request selects one of three modes:
// 1. Copy (with `copyPointers`): returns `ancestor` plus the overrides at or below those JSON Pointers.
// 2. Merge (with `incoming`, the base project's new content): returns `incoming` plus all overrides.
//    For example, ancestor {a:1, b:1}, current {a:2, b:1} and incoming {a:3, b:3} give {a:2, b:3}.
// 3. List (with neither): returns `current` unchanged, and lists its overrides.
import {
  applyPatch,
  isAtOrBelow,
  JsonText,
  jsonText,
  type MaybeJson,
  mergeDocuments,
  mergeTextContents,
  type Override,
  overridesIn,
  parseContent,
  type PatchStep,
  promoteLines,
  StructuralIds,
  textOf,
  tokensOf,
  valueAt,
} from '@config-guardian/values';
import { permanentContentOf, type TemporaryContent } from '../../../content/configs/permanent-content';

/**
 * How a promotion treats a multiline text that both sides changed. `whole` leaves the text unmerged. `merge` merges its
 * lines unless they conflict. `keep-conflicts` also merges, and keeps the environment's lines where they conflict.
 */
export type TextMode = 'whole' | 'merge' | 'keep-conflicts';

export const unmergedReasons = ['not-requested', 'conflict', 'not-mergeable', 'temporary'] as const;

export interface UnmergedText {
  readonly reason: (typeof unmergedReasons)[number];
  readonly line?: number;
}

/** The contents are canonical JSON. Null means that the config does not exist on that side. */
export interface MergeRequest {
  readonly ancestor: string | null;
  readonly incoming?: string | null;
  readonly current: string | null;
  /** Set if the config has temporary changes, so that the merge can also see the content after their expiry. */
  readonly temporary?: TemporaryContent;
  /** Merges multiline strings line by line, as Git does. By default, an overridden string is kept whole. */
  readonly byLines?: boolean;
  /** Set for a promotion, which reports an overridden text as `unmerged` unless this lets it merge the lines. */
  readonly textMode?: TextMode;
  readonly copyPointers?: readonly string[];
  /** The size limit of each override list, excluding values. */
  readonly maxBytes?: number;
}

/** An override with its values as canonical JSON. A missing value is omitted. */
export interface OverrideText {
  readonly pointer: string;
  readonly value?: string;
  /** The base project's value, which `value` overrides. */
  readonly parentValue?: string;
  /** If the list exceeds `maxBytes`, one entry for the whole content replaces it. This is the original count. */
  readonly combines?: number;
  readonly isShared?: boolean;
}

export interface MergedTexts {
  readonly content: string | null;
  readonly keptOverrides: readonly OverrideText[];
  /** Former overrides whose value now equals that of the base project. */
  readonly removedOverrides: readonly OverrideText[];
  readonly unmerged?: UnmergedText;
}

/** The size of the field names and punctuation of one override. */
const overheadBytes = 50;

export function mergeTexts(request: MergeRequest): MergedTexts {
  const { ancestor, incoming, current, copyPointers } = request;
  if (copyPointers) return copyOverrides(request, copyPointers);
  if (incoming !== undefined) return mergeIncoming(request, incoming);
  const overrides = overridesIn(parseContent(ancestor), parseContent(current));
  return { content: current, keptOverrides: serializeOrCollapse(overrides, ancestor, request), removedOverrides: [] };
}

function copyOverrides(request: MergeRequest, paths: readonly string[]): MergedTexts {
  const ancestorValue = parseContent(request.ancestor);
  const overrides = overridesIn(ancestorValue, parseContent(request.current));
  const selected = overrides.filter(({ pointer }) => paths.some((path) => isAtOrBelow(pointer, path)));
  const keptOverrides = serializeOrCollapse(selected, request.ancestor, request);
  const patch = selected.map(({ pointer: path, value }): PatchStep =>
    value === undefined ? { op: 'remove', path } : { op: 'add', path, value },
  );
  return { content: jsonText(applyPatch(ancestorValue ?? null, patch).document), keptOverrides, removedOverrides: [] };
}

function mergeIncoming(request: MergeRequest, incoming: string | null): MergedTexts {
  const { ancestor, current, temporary, byLines } = request;
  const [ancestorValue, incomingValue, currentValue] = [ancestor, incoming, current].map(parseContent);
  const lineMerge = byLines
    ? mergeTextContents({ base: ancestorValue, ours: currentValue, theirs: incomingValue })
    : undefined;
  if (lineMerge?.conflicts.length === 0)
    return { content: jsonText(lineMerge.content), keptOverrides: [], removedOverrides: [] };
  // Otherwise merge field by field. A string with conflicting lines counts as one override.
  // `permanent` is the environment's content after its temporary changes have expired.
  const permanent = temporary ? parseContent(permanentContentOf(temporary)) : currentValue;
  const {
    content,
    conflicts: kept,
    agreed: removed,
  } = mergeDocuments({ base: ancestorValue, ours: currentValue, theirs: incomingValue }, permanent);
  return {
    content: content === undefined ? null : jsonText(content),
    keptOverrides: serializeOrCollapse(kept, incoming, request),
    removedOverrides: serializeOrCollapse(removed, incoming, request),
    // For a multiline text, this can replace `content` and `keptOverrides`.
    ...(kept.length > 0 &&
      promoteText(request, { ancestor: ancestorValue, current: currentValue, incoming: incomingValue, permanent })),
  };
}

/** Decides the promotion of a config that both sides changed. Returns no fields unless it is a multiline text. */
function promoteText(
  { textMode, temporary }: MergeRequest,
  {
    ancestor,
    current,
    incoming,
    permanent,
  }: Readonly<Record<'ancestor' | 'current' | 'incoming' | 'permanent', MaybeJson>>,
): Partial<MergedTexts> {
  const areTexts = textOf(current) !== undefined && textOf(incoming) !== undefined;
  if (!textMode || !areTexts) return {};
  const isMultiline = [ancestor, current, incoming, permanent].some((value) => textOf(value)?.includes('\n'));
  if (!isMultiline) return {};
  // If the override is only temporary, its expiry brings the promoted text.
  if (overridesIn(ancestor, permanent).length === 0) return {};
  if (textMode === 'whole') return { unmerged: { reason: 'not-requested' } };
  // The expiry could restore lines of the old base version.
  if (temporary) return { unmerged: { reason: 'temporary' } };
  const merged = promoteLines({ ancestor, current, incoming });
  if (!merged) return textMode === 'merge' ? { unmerged: { reason: 'not-mergeable' } } : {};
  const { content, conflictLine } = merged;
  if (conflictLine === undefined) return { content: jsonText(content), keptOverrides: [] };
  if (textMode === 'merge') return { unmerged: { reason: 'conflict', line: conflictLine } };
  return { content: jsonText(content), keptOverrides: overridesIn(incoming, content).map(toText) };
}

/**
 * Collapses a list that exceeds `maxBytes` into one entry. Only pointers are counted: the values cannot outgrow the
 * contents, but the pointers can, because each pointer repeats the names of all enclosing fields.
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

/** Returns for each pointer whether all contents exist and agree there. Parses only until that is decided. */
export function findShared(input: { contents: readonly (string | null)[]; pointers: readonly string[] }): boolean[] {
  const [first = null, ...others] = input.contents;
  const reference = parseContent(first) ?? null;
  const paths = input.pointers.map((pointer) => tokensOf(pointer) ?? []);
  let shared = paths.map(() => first !== null && !others.includes(null));
  for (const content of others) {
    if (!shared.includes(true)) break;
    const other = parseContent(content) ?? null;
    const ids = new StructuralIds();
    shared = paths.map((path, n) => shared[n] === true && ids.isSame(valueAt(reference, path), valueAt(other, path)));
  }
  return shared;
}

const toText = ({ pointer, value, parentValue }: Override): OverrideText => ({
  pointer,
  ...(value !== undefined && { value: jsonText(value) }),
  ...(parentValue !== undefined && { parentValue: jsonText(parentValue) }),
});

/** An override as returned by the API. */
export interface OverrideView extends Omit<OverrideText, 'value' | 'parentValue'> {
  readonly value?: JsonText;
  readonly parentValue?: JsonText;
}

export const toOverrideView = ({ pointer, value, parentValue, ...marks }: OverrideText): OverrideView => ({
  pointer,
  ...(value !== undefined && { value: new JsonText(value) }),
  ...(parentValue !== undefined && { parentValue: new JsonText(parentValue) }),
  ...marks,
});
