import type { PassedRow } from '../consensus/state/row-store';
import type { ConfigEntity } from './config.entity';
import type { ConfigMatcher } from './config-search';
import { TextMatcher } from './config-search';
import { withoutCase } from './found-values';

interface Word {
  readonly text: string;
  readonly matcher: TextMatcher;
}

const mostWords = 12;

/** Splits a query into words, dropping trailing colons and commas that come with text copied from a file. */
const wordsIn = (text: string): readonly string[] => {
  const words = text.split(/\s+/).map((word) => word.replace(/(.)[:,]$/, '$1'));
  return [...new Set(words.filter(Boolean))].slice(0, mostWords);
};

/**
 * Matches a config if every word of the query occurs in its key, its content or its project's names, in any order. At
 * least one word must occur in the config itself.
 */
export class WordMatcher implements ConfigMatcher {
  readonly #words: readonly Word[];
  #wanted: readonly Word[];

  constructor(text: string, place?: 'key') {
    const words = wordsIn(text);
    this.#words = (words.length > 0 ? words : [text]).map((word) => ({
      text: word,
      matcher: new TextMatcher(word, place),
    }));
    this.#wanted = this.#words;
  }

  get effort(): number {
    return this.#words.reduce((sum, { matcher }) => sum + matcher.effort, 0);
  }

  /** Call this with a project's names before matching its configs. */
  enter(names: readonly string[]): void {
    const others = this.#beside(names);
    this.#wanted = others.length > 0 ? others : this.#words;
  }

  matches(passed: PassedRow<ConfigEntity>): boolean {
    return this.#wanted.every(({ matcher }) => matcher.matches(passed));
  }

  /** Returns the words that occur in none of these names. */
  missingIn(names: readonly string[]): readonly string[] {
    return this.#beside(names).map(({ text }) => text);
  }

  #beside(names: readonly string[]): readonly Word[] {
    const known = names.map(withoutCase);
    return this.#words.filter(({ text }) => !known.some((name) => name.includes(withoutCase(text))));
  }
}
