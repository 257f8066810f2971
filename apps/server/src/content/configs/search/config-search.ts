import type { Deadline } from '../../../common/deadline';
import { reject } from '../../../common/problems/rejected';
import { TimeSlicer } from '../../../common/time-slicer';
import type { VisitedRow } from '../../../storage/consensus/state/row-store';
import type { StateView } from '../../../storage/consensus/state/state';
import { encodeKey } from '../../../storage/consensus/state/table-definition';
import type { ConfigEntity } from '../tables/config.entity';
import type { FindConfigsQuery } from '../configs.dto';
import { configs } from '../tables/configs.table';
import { type Gram, gramsOf, mayContain, signatureOf } from './text-signature';

export interface KeyRange {
  readonly projectId: string;
  readonly prefix: string;
  readonly after: string | undefined;
}

/** The number of characters searched between clock checks. Searching them takes a small fraction of a time slice. */
const effortPerClockCheck = 32_768;

export const toListOptions = ({ projectId, prefix, after }: KeyRange) => ({
  prefix,
  after: after === undefined ? undefined : encodeKey([projectId, after]),
});

/** Decides whether a config matches, and tracks how much work that took. */
export interface ConfigMatcher {
  /** The work done so far, measured in characters searched. */
  readonly effort: number;
  matches(entry: VisitedRow<ConfigEntity>): boolean;
}

/**
 * Searches the in-memory state in time slices. Each slice resumes after the last key, so a long search is not a
 * snapshot: it sees each config as it is when it gets there.
 */
export class ConfigSearch {
  /** Holds up to `limit + 1` configs. The extra one signals that there is another page. */
  readonly results: ConfigEntity[] = [];
  readonly #matcher: ConfigMatcher;
  readonly #slicer = new TimeSlicer();

  constructor(
    private readonly state: () => StateView,
    { q, in: scope }: Pick<FindConfigsQuery, 'q' | 'in'>,
    private readonly limit: number,
    private readonly deadline: Deadline,
    matcher?: ConfigMatcher,
  ) {
    this.#matcher = matcher ?? new TextMatcher(q, scope);
  }

  get isFull(): boolean {
    return this.results.length > this.limit;
  }

  async scan(range: KeyRange): Promise<void> {
    for (let after = range.after; ;) {
      if (this.deadline.isExpired) reject('timeout');
      const last = this.#scanSlice({ ...range, after });
      await this.#slicer.next();
      if (last === undefined) return;
      after = last.key;
    }
  }

  /** Searches for one time slice. Returns the config to resume after, or undefined when done. */
  #scanSlice(range: KeyRange): ConfigEntity | undefined {
    let nextCheck = this.#matcher.effort + effortPerClockCheck;
    for (const entry of this.state().of(configs).walk('byProject', [range.projectId], toListOptions(range))) {
      if (this.#matcher.matches(entry)) this.results.push(entry.row);
      if (this.isFull) return undefined;
      if (this.#matcher.effort < nextCheck) continue;
      if (this.#slicer.isOver) return entry.row;
      nextCheck = this.#matcher.effort + effortPerClockCheck;
    }
    return undefined;
  }
}

/** The cost of visiting a config and of adding one character to a signature, in the unit of `effort`. */
const visitCost = 32;
const signatureCostPerChar = 4;

/**
 * Matches text in a config's key and content, ignoring case. A search index would make every update several times more
 * expensive. Instead, the first search caches an n-gram signature on each config until it changes, and later searches
 * scan only the configs whose signature may contain the text.
 */
export class TextMatcher implements ConfigMatcher {
  /**
   * Separate patterns instead of one alternation: V8 misses matches when alternatives differ only by a case variant,
   * such as K and the Kelvin sign.
   */
  readonly #patterns: readonly RegExp[];
  /** The n-grams of each spelling. */
  readonly #grams: readonly (readonly Gram[])[];
  #effort = 0;

  constructor(
    text: string,
    private readonly scope?: 'key',
  ) {
    const spellings = [...new Set(unicodeForms(text).flatMap(jsonSpellings))];
    this.#patterns = spellings.map((spelling) => new RegExp(spelling.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'), 'i'));
    this.#grams = spellings.map(gramsOf);
  }

  get effort(): number {
    return this.#effort;
  }

  matches(entry: VisitedRow<ConfigEntity>): boolean {
    this.#effort += visitCost;
    if (this.#grams.every((grams) => grams.length > 0)) {
      const signature = entry.memo ?? this.#computeSignature(entry);
      if (!this.#grams.some((grams) => mayContain(signature, grams))) return false;
    }
    const { key, content } = entry.row;
    this.#effort += key.length + content.length;
    return this.#patterns.some((pattern) => pattern.test(key) || (this.scope !== 'key' && pattern.test(content)));
  }

  #computeSignature(entry: VisitedRow<ConfigEntity>): string {
    const { key, content } = entry.row;
    this.#effort += signatureCostPerChar * (key.length + content.length);
    return (entry.memo = signatureOf(key, content));
  }
}

/**
 * An accented letter can be encoded composed or decomposed. Contents are stored without normalization, so both forms
 * must be searched. This makes only queries with such letters slower.
 */
const unicodeForms = (text: string): readonly string[] => [text, text.normalize('NFC'), text.normalize('NFD')];

/** Matches the whitespace before a JSON value or a closing bracket. Group 1 or 2 is the character before it. */
const prettyPrintingPattern = /([{[,:])\s+(?=["{[\d-]|true|false|null)|(["}\]\w])\s+(?=[}\]])/g;

/** Matches `port: 80`, as displayed in YAML and forms. The query may start inside the name and end inside the value. */
const yamlFieldPattern = /^([^"\n]*?[^"\s]): +(?=[^"\s][^"\n]*$)/;

/**
 * Returns the ways the query could appear in stored JSON: as typed, string-escaped (`C:\\temp` for `C:\temp`), without
 * the whitespace of pretty-printing, and as a quoted field if it looks like `name: value`.
 */
function jsonSpellings(text: string): readonly string[] {
  const escaped = JSON.stringify(text).slice(1, -1);
  const compact = text.includes('"') ? text.replace(prettyPrintingPattern, '$1$2') : text;
  const quotedFields = yamlFieldPattern.test(text)
    ? ['$1":', '$1":"'].map((prefix) => escaped.replace(yamlFieldPattern, prefix))
    : [];
  return [text, escaped, compact, ...quotedFields];
}
