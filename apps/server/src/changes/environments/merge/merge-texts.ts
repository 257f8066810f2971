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
  /**
   * The base project's new content. If undefined, nothing is merged and only the overrides of `current` relative to
   * `base` are listed.
   */
  readonly parent?: string | null;
  readonly current: string | null;
  /** The config to be written, if it has temporary values. Its permanent values decide what is an override. */
  readonly stored?: TemporaryContent;
  /** Merges the edits of a text by lines. A promotion does not, because it keeps an overridden text whole. */
  readonly byLines?: boolean;
  /** If set, the result is `base` with the overrides of `current` at or below these pointers. */
  readonly take?: readonly string[];
  /**
   * The size limit of each override list, excluding values. Defaults to 64 KiB, for callers that do not return the
   * lists.
   */
  readonly maxBytes?: number;
}

/** An override with its values as canonical JSON. A missing value is omitted. */
export interface OverrideText {
  readonly pointer: string;
  readonly value?: string;
  readonly parentValue?: string;
  /**
   * Set to the number of overrides if they exceed `maxBytes` and were collapsed into this one entry for the whole
   * content.
   */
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
  const { base, parent, current, stored, take, byLines, maxBytes = 64 * 1024 } = request;
  const limitOverrides = (overrides: readonly Override[], parentValue: string | null): readonly OverrideText[] =>
    serializeIfFits(overrides, maxBytes) ?? [
      {
        pointer: '',
        ...(current !== null && { value: current }),
        ...(parentValue !== null && { parentValue }),
        combines: overrides.length,
      },
    ];
  if (take) {
    const baseValue = parseContent(base);
    const taken = overridesIn(baseValue, parseContent(current)).filter(({ pointer }) =>
      take.some((path) => isAtOrBelow(pointer, path)),
    );
    const keptOverrides = limitOverrides(taken, base);
    const patch = taken.map(({ pointer: path, value }): PatchStep =>
      value === undefined ? { op: 'remove', path } : { op: 'add', path, value },
    );
    return { content: jsonText(applyPatch(baseValue ?? null, patch).document), keptOverrides, removedOverrides: [] };
  }
  if (parent === undefined)
    return {
      content: current,
      keptOverrides: limitOverrides(overridesIn(parseContent(base), parseContent(current)), base),
      removedOverrides: [],
    };
  const [baseValue, parentValue, value] = [base, parent, current].map(parseContent);
  const text = byLines ? mergeTextContents(baseValue, value, parentValue) : undefined;
  if (text?.conflicts.length === 0) return { content: jsonText(text.content), keptOverrides: [], removedOverrides: [] };
  const permanent = stored ? parseContent(permanentContentOf(stored)) : value;
  const { content, kept, ended } = mergeDocuments(baseValue, parentValue, value, permanent);
  return {
    content: content === undefined ? null : jsonText(content),
    keptOverrides: limitOverrides(kept, parent),
    removedOverrides: limitOverrides(ended, parent),
  };
}

/**
 * Returns undefined if the list is too large. Every pointer repeats the names of all its ancestors, so the list can be
 * thousands of times larger than the contents. Values are not counted, because together they are no larger than the
 * contents.
 */
function serializeIfFits(overrides: readonly Override[], maxBytes: number): readonly OverrideText[] | undefined {
  let bytes = 0;
  for (const { pointer } of overrides) {
    bytes += overheadBytes + Buffer.byteLength(JSON.stringify(pointer));
    if (bytes > maxBytes) return undefined;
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
