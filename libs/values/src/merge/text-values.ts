import type { JsonValue } from '../json/json-value';
import { templateText, textOf } from '../json/templates';
import type { MaybeJson } from './merge-documents';

/** Whether the values are all strings or all templates. Lines must never move from one kind into the other. */
export const areSameKindOfText = (...values: readonly MaybeJson[]): boolean =>
  values.every((value) => typeof value === 'string') || values.every((value) => templateText(value) !== undefined);

/** Whether these versions of a config's whole content merge by lines. A string inside an object is one value. */
export const mergesByLines = (...contents: readonly MaybeJson[]): boolean =>
  areSameKindOfText(...contents) && contents.some((content) => textOf(content)?.includes('\n'));

/** Returns a string if `like` is one, and otherwise a template. */
export const textLike = (like: MaybeJson, text: string): JsonValue =>
  typeof like === 'string' ? text : { $template: text };

/**
 * Returns the offsets of the lines from the first PEM boundary to the last. They are one value, because a mix of two
 * certificates, or a certificate with another one's key, is never right.
 */
export function pemRange(text: string): { readonly start: number; readonly end: number } | undefined {
  const [first, last] = [text.indexOf('-----BEGIN '), text.includes('-----END ') ? text.lastIndexOf('-----END ') : -1];
  if (first < 0 || last < first) return undefined;
  return { start: text.lastIndexOf('\n', first) + 1, end: text.indexOf('\n', last) + 1 || text.length };
}
