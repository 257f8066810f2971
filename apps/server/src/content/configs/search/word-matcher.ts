import type { VisitedRow } from '../../../storage/consensus/state/row-store';
import type { ConfigEntity } from '../tables/config.entity';
import { type ConfigMatcher, TextMatcher } from './config-search';
import { foldCase } from './search-excerpts';

interface Word {
  readonly text: string;
  readonly matcher: TextMatcher;
}

const maxWords = 12;

/** Splits a query into words, dropping trailing colons and commas that come with text copied from a file. */
const splitWords = (text: string): readonly string[] => {
  const words = text.split(/\s+/).map((word) => word.replace(/(.)[:,]$/, '$1'));
  return [...new Set(words.filter(Boolean))].slice(0, maxWords);
};

/**
 * Matches a config if every word of the query occurs in its key, its content or its project's names, in any order. At
 * least one word must occur in the config itself.
 */
export class WordMatcher implements ConfigMatcher {
  readonly #words: readonly Word[];
  #requiredWords: readonly Word[];

  constructor(text: string, scope?: 'key') {
    const words = splitWords(text);
    this.#words = (words.length > 0 ? words : [text]).map((word) => ({
      text: word,
      matcher: new TextMatcher(word, scope),
    }));
    this.#requiredWords = this.#words;
  }

  get effort(): number {
    return this.#words.reduce((sum, { matcher }) => sum + matcher.effort, 0);
  }

  /** Call this with a project's names before matching its configs. */
  setProjectNames(names: readonly string[]): void {
    const remaining = this.#wordsNotIn(names);
    this.#requiredWords = remaining.length > 0 ? remaining : this.#words;
  }

  matches(entry: VisitedRow<ConfigEntity>): boolean {
    return this.#requiredWords.every(({ matcher }) => matcher.matches(entry));
  }

  /** Returns the words that occur in none of these names. */
  missingIn(names: readonly string[]): readonly string[] {
    return this.#wordsNotIn(names).map(({ text }) => text);
  }

  #wordsNotIn(names: readonly string[]): readonly Word[] {
    const folded = names.map(foldCase);
    return this.#words.filter(({ text }) => !folded.some((name) => name.includes(foldCase(text))));
  }
}
