import { sliceWellFormed } from '@config-guardian/values';
import { endOfToken, findValues, stringAt } from '../../../common/json/shortened-pointers';
import { TimeSlicer } from '../../../common/time-slicer';

/** A value that matched a search, formatted for display. */
export interface FoundValue {
  /** A JSON Pointer into the content, truncated if it is long. */
  readonly pointer: string;
  readonly text: string;
}

export interface FoundValues {
  readonly matches: readonly FoundValue[];
  /** The number of matching values that are not listed. Absent if there are none. */
  readonly moreMatches?: number;
}

const maxValues = 3;
const maxExcerptLength = 200;
/** Characters of context before the matching word. */
const leadingContextChars = 60;

/** Normalizes text so that case and the Unicode form of accents do not matter. */
export const foldCase = (text: string): string => text.normalize('NFC').toLowerCase();

/** Lists a few values that together cover the search words, followed by others that contain the same words. */
export async function findMatchingValues(content: string, words: readonly string[]): Promise<FoundValues> {
  const slicer = new TimeSlicer();
  const covering = await coverWords(content, words.map(foldCase), slicer);
  const matches = covering.map(({ leaf, coveredWords }) => toExcerpt(leaf, coveredWords));
  let moreMatches = 0;
  for (const leaf of covering.length > 0 ? leavesOf(content) : []) {
    if (slicer.isOver) await slicer.next();
    const alike = covering.find(({ coveredWords }) => coveredWords.every((word) => contains(leaf, word)));
    if (!alike || covering.some((picked) => picked.leaf.offset === leaf.offset)) continue;
    if (matches.length < maxValues) matches.push(toExcerpt(leaf, alike.coveredWords));
    else moreMatches++;
  }
  return { matches, ...(moreMatches > 0 && { moreMatches }) };
}

interface Leaf extends FoundValue {
  readonly offset: number;
}

interface CoveringLeaf {
  readonly leaf: Leaf;
  readonly coveredWords: readonly string[];
}

/** Greedily picks values until every word occurs in one of them, in either the value or its path. */
async function coverWords(content: string, words: readonly string[], slicer: TimeSlicer): Promise<CoveringLeaf[]> {
  const covering: CoveringLeaf[] = [];
  let missingWords = words;
  while (missingWords.length > 0 && covering.length < maxValues) {
    let [best, bestScore] = [undefined as Leaf | undefined, 0];
    for (const leaf of leavesOf(content)) {
      const leafScore = score(leaf, missingWords);
      if (leafScore > bestScore) [best, bestScore] = [leaf, leafScore];
      if (slicer.isOver) await slicer.next();
    }
    if (!best) break;
    const leaf = best;
    covering.push({ leaf, coveredWords: missingWords.filter((word) => contains(leaf, word)) });
    missingWords = missingWords.filter((word) => !contains(leaf, word));
  }
  return covering;
}

const contains = ({ pointer, text }: FoundValue, word: string): boolean =>
  foldCase(`${pointer} ${text}`).includes(word);

const toExcerpt = ({ pointer, text }: FoundValue, words: readonly string[]): FoundValue => ({
  pointer,
  text: excerpt(text, words),
});

/** A match in the value scores higher than a match in its path. */
function score({ pointer, text }: FoundValue, words: readonly string[]): number {
  const [name, value] = [foldCase(pointer), foldCase(text)];
  return words.reduce((sum, word) => sum + (value.includes(word) ? 3 : name.includes(word) ? 2 : 0), 0);
}

/** Yields scalars and empty containers in document order. */
function* leavesOf(content: string): Generator<Leaf> {
  const isContainer = (offset: number): boolean => content[offset] === '{' || content[offset] === '[';
  const isLeaf = (offset: number): boolean =>
    !isContainer(offset) || content[offset + 1] === '}' || content[offset + 1] === ']';
  for (const { offset, pointer } of findValues(content, isLeaf)) {
    const end = isContainer(offset) ? offset + 2 : endOfToken(content, offset);
    const text = content[offset] === '"' ? stringAt(content, offset, end) : content.slice(offset, end);
    yield { offset, pointer, text };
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
