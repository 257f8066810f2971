import { sliceWellFormed } from '@config-guardian/values';
import { endOfToken, findValues, stringAt } from '../../../common/json/shortened-pointers';
import { TimeSlicer } from '../../../common/time-slicer';

/** A value that matched a search, formatted for display. */
export interface FoundValue {
  /** A JSON Pointer into the content, truncated if it is long. */
  readonly pointer: string;
  readonly text: string;
}

const maxValues = 3;
const maxExcerptLength = 200;
/** Characters of context before the matching word. */
const leadingContextChars = 60;

/** Normalizes text so that case and the Unicode form of accents do not matter. */
export const foldCase = (text: string): string => text.normalize('NFC').toLowerCase();

/** Greedily picks a few values that together cover the search words, in either the value or its path. */
export async function findMatchingValues(content: string, words: readonly string[]): Promise<readonly FoundValue[]> {
  const values: FoundValue[] = [];
  const slicer = new TimeSlicer();
  let missingWords = words.map(foldCase);
  while (missingWords.length > 0 && values.length < maxValues) {
    let [best, bestScore] = [undefined as FoundValue | undefined, 0];
    for (const leaf of leavesOf(content)) {
      const leafScore = score(leaf, missingWords);
      if (leafScore > bestScore) [best, bestScore] = [leaf, leafScore];
      if (slicer.isOver) await slicer.next();
    }
    if (!best) break;
    const { pointer, text } = best;
    values.push({ pointer, text: excerpt(text, missingWords) });
    missingWords = missingWords.filter((word) => !foldCase(`${pointer} ${text}`).includes(word));
  }
  return values;
}

/** A match in the value scores higher than a match in its path. */
function score({ pointer, text }: FoundValue, words: readonly string[]): number {
  const [name, value] = [foldCase(pointer), foldCase(text)];
  return words.reduce((sum, word) => sum + (value.includes(word) ? 3 : name.includes(word) ? 2 : 0), 0);
}

/** Yields scalars and empty containers in document order. */
function* leavesOf(content: string): Generator<FoundValue> {
  const isContainer = (offset: number): boolean => content[offset] === '{' || content[offset] === '[';
  const isLeaf = (offset: number): boolean =>
    !isContainer(offset) || content[offset + 1] === '}' || content[offset + 1] === ']';
  for (const { offset, pointer } of findValues(content, isLeaf)) {
    const end = isContainer(offset) ? offset + 2 : endOfToken(content, offset);
    yield { pointer, text: content[offset] === '"' ? stringAt(content, offset, end) : content.slice(offset, end) };
  }
}

function excerpt(text: string, words: readonly string[]): string {
  if (text.length <= maxExcerptLength) return text;
  const lower = text.toLowerCase();
  const offset = Math.min(...words.map((word) => lower.indexOf(word)).filter((position) => position >= 0), text.length);
  const start = offset === text.length ? 0 : Math.max(0, offset - leadingContextChars);
  const end = start + maxExcerptLength;
  return `${start > 0 ? '…' : ''}${sliceWellFormed(text, start, end)}${end < text.length ? '…' : ''}`;
}
