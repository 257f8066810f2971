import { JsonText, jsonText, mergeDocuments, overridesIn, parseStored } from '@config-guardian/values';
import type { MaybeJson, Override } from '@config-guardian/values';

/** Canonical texts; null where there is none. */
export interface MergeRequest {
  readonly base: string | null;
  /** Undefined: only list the differences between the other two. */
  readonly parent?: string | null;
  readonly own: string | null;
  /** Size limit of each list of overrides without its values. Default: 64 KiB, for callers that do not return them. */
  readonly maxBytes?: number;
}

/** An override with canonical texts; a missing value has none. */
export interface OverrideText {
  readonly pointer: string;
  readonly value?: string;
  readonly parentValue?: string;
  /** Set if this entry covers the whole content in place of that many overrides, which exceed `maxBytes`. */
  readonly combines?: number;
}

export interface MergedTexts {
  readonly content: string | null;
  readonly kept: readonly OverrideText[];
  readonly ended: readonly OverrideText[];
}

/** The field names and punctuation of one override. */
const frameBytes = 50;

export function mergeTexts({ base, parent, own, maxBytes = 64 * 1024 }: MergeRequest): MergedTexts {
  const limited = (overrides: readonly Override[], parentValue: string | null): readonly OverrideText[] =>
    textsWithin(overrides, maxBytes) ?? [
      {
        pointer: '',
        ...(own !== null && { value: own }),
        ...(parentValue !== null && { parentValue }),
        combines: overrides.length,
      },
    ];
  if (parent === undefined)
    return { content: own, kept: limited(overridesIn(parse(base), parse(own)), base), ended: [] };
  const { content, kept, ended } = mergeDocuments(parse(base), parse(parent), parse(own));
  return {
    content: content === undefined ? null : jsonText(content),
    kept: limited(kept, parent),
    ended: limited(ended, parent),
  };
}

/**
 * Undefined if the list is too large. Every pointer repeats the names above its value, so the list can be thousands of
 * times as long as the contents. Values are not counted: together they are no longer than the contents.
 */
function textsWithin(overrides: readonly Override[], maxBytes: number): readonly OverrideText[] | undefined {
  let bytes = 0;
  for (const { pointer } of overrides) {
    bytes += frameBytes + Buffer.byteLength(JSON.stringify(pointer));
    if (bytes > maxBytes) return undefined;
  }
  return overrides.map(toText);
}

const parse = (text: string | null): MaybeJson => (text === null ? undefined : parseStored(text));

const toText = ({ pointer, value, parentValue }: Override): OverrideText => ({
  pointer,
  ...(value !== undefined && { value: jsonText(value) }),
  ...(parentValue !== undefined && { parentValue: jsonText(parentValue) }),
});

/** An override as it is answered. */
export interface OverrideView {
  readonly pointer: string;
  readonly value?: JsonText;
  readonly parentValue?: JsonText;
  readonly combines?: number;
}

export const viewOf = ({ pointer, value, parentValue, combines }: OverrideText): OverrideView => ({
  pointer,
  ...(value !== undefined && { value: new JsonText(value) }),
  ...(parentValue !== undefined && { parentValue: new JsonText(parentValue) }),
  ...(combines !== undefined && { combines }),
});
