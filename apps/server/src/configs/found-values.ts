import { appendToken, isJsonArray, isJsonObject, jsonText, parseStored, sliceWhole } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';

/** A value in which a search has found something, as people read it. */
export interface FoundValue {
  /** JSON pointer into the content. */
  readonly pointer: string;
  readonly text: string;
}

const mostValues = 3;
const longestText = 200;
/** Shown before the word, so that people see where it stands. */
const before = 60;

/** Texts are the same if they differ only in case, or in how an accent was typed. */
export const withoutCase = (text: string): string => text.normalize('NFC').toLowerCase();

/** The values that have these words, or whose names have them: as few as show them all. */
export function valuesWith(content: string, words: readonly string[]): readonly FoundValue[] {
  const found: FoundValue[] = [];
  const whole = words.length > 0 ? parseStored(content) : null;
  let missing = words.map(withoutCase);
  while (missing.length > 0 && found.length < mostValues) {
    let [best, most] = [undefined as FoundValue | undefined, 0];
    for (const leaf of leavesOf(whole, '')) {
      const hits = weigh(leaf, missing);
      if (hits > most) [best, most] = [leaf, hits];
    }
    if (!best) break;
    const { pointer, text } = best;
    found.push({ pointer, text: excerpt(text, missing) });
    missing = missing.filter((word) => !withoutCase(`${pointer} ${text}`).includes(word));
  }
  return found;
}

/** A word in the value tells more than one in its name. */
function weigh({ pointer, text }: FoundValue, words: readonly string[]): number {
  const [name, value] = [withoutCase(pointer), withoutCase(text)];
  return words.reduce((sum, word) => sum + (value.includes(word) ? 3 : name.includes(word) ? 2 : 0), 0);
}

/** Everything that has no values in it, in the order of the content. */
function* leavesOf(value: JsonValue, pointer: string): Generator<FoundValue> {
  const parts = isJsonArray(value) ? [...value.entries()] : isJsonObject(value) ? Object.entries(value) : [];
  if (parts.length === 0) yield { pointer, text: typeof value === 'string' ? value : jsonText(value) };
  for (const [name, part] of parts) yield* leavesOf(part, appendToken(pointer, String(name)));
}

function excerpt(text: string, words: readonly string[]): string {
  if (text.length <= longestText) return text;
  const lower = text.toLowerCase();
  const at = Math.min(...words.map((word) => lower.indexOf(word)).filter((place) => place >= 0), text.length);
  const start = at === text.length ? 0 : Math.max(0, at - before);
  const end = start + longestText;
  return `${start > 0 ? '…' : ''}${sliceWhole(text, start, end)}${end < text.length ? '…' : ''}`;
}
