import { sliceWhole } from '@config-guardian/values';
import { endOfToken, findValues, stringAt } from '../common/json/shortened-pointers';
import { Slices } from '../common/slices';

/** A value that matched a search, formatted for display. */
export interface FoundValue {
  /** A JSON Pointer into the content, truncated if it is long. */
  readonly pointer: string;
  readonly text: string;
}

const mostValues = 3;
const longestText = 200;
/** Characters of context before the matching word. */
const before = 60;

/** Normalizes text so that case and the Unicode form of accents do not matter. */
export const withoutCase = (text: string): string => text.normalize('NFC').toLowerCase();

/** Greedily picks a few values that together cover the search words, in either the value or its path. */
export async function valuesWith(content: string, words: readonly string[]): Promise<readonly FoundValue[]> {
  const found: FoundValue[] = [];
  const slices = new Slices();
  let missing = words.map(withoutCase);
  while (missing.length > 0 && found.length < mostValues) {
    let [best, most] = [undefined as FoundValue | undefined, 0];
    for (const leaf of leavesOf(content)) {
      const hits = weigh(leaf, missing);
      if (hits > most) [best, most] = [leaf, hits];
      if (slices.isOver) await slices.next();
    }
    if (!best) break;
    const { pointer, text } = best;
    found.push({ pointer, text: excerpt(text, missing) });
    missing = missing.filter((word) => !withoutCase(`${pointer} ${text}`).includes(word));
  }
  return found;
}

/** A match in the value scores higher than a match in its path. */
function weigh({ pointer, text }: FoundValue, words: readonly string[]): number {
  const [name, value] = [withoutCase(pointer), withoutCase(text)];
  return words.reduce((sum, word) => sum + (value.includes(word) ? 3 : name.includes(word) ? 2 : 0), 0);
}

/** Yields scalars and empty containers in document order. */
function* leavesOf(content: string): Generator<FoundValue> {
  const isContainer = (at: number): boolean => content[at] === '{' || content[at] === '[';
  const isLeaf = (at: number): boolean => !isContainer(at) || content[at + 1] === '}' || content[at + 1] === ']';
  for (const { at, pointer } of findValues(content, isLeaf)) {
    const end = isContainer(at) ? at + 2 : endOfToken(content, at);
    yield { pointer, text: content[at] === '"' ? stringAt(content, at, end) : content.slice(at, end) };
  }
}

function excerpt(text: string, words: readonly string[]): string {
  if (text.length <= longestText) return text;
  const lower = text.toLowerCase();
  const at = Math.min(...words.map((word) => lower.indexOf(word)).filter((place) => place >= 0), text.length);
  const start = at === text.length ? 0 : Math.max(0, at - before);
  const end = start + longestText;
  return `${start > 0 ? '…' : ''}${sliceWhole(text, start, end)}${end < text.length ? '…' : ''}`;
}
