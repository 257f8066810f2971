import { type Labels, Scanner, unescapeLabel } from './sample';

/** A PromQL selector, such as `jobs_total{result="error"}`. */
export interface Selector {
  readonly metric: string;
  readonly matchers: readonly Matcher[];
}

interface Matcher {
  readonly label: string;
  readonly expected: string | RegExp;
  readonly isNegated: boolean;
  /** Whether it only asks if the label is set, as `error_type!=""` does. */
  readonly testsPresence: boolean;
}

/** PromQL's regular expressions (RE2) have these named classes, as in `[[:digit:]]`. JavaScript's do not. */
const namedClasses: ReadonlyMap<string, string> = new Map([
  ['[:alnum:]', '0-9A-Za-z'],
  ['[:alpha:]', 'A-Za-z'],
  ['[:digit:]', '0-9'],
  ['[:lower:]', 'a-z'],
  ['[:space:]', '\\t-\\r '],
  ['[:upper:]', 'A-Z'],
  ['[:word:]', '\\w'],
  ['[:xdigit:]', '0-9A-Fa-f'],
]);
const classOrEscape = /\[:\^?[a-z]+:\]|\\x\{|\\./g;
/** JavaScript would accept these parts of RE2, but read them as literal characters. */
const unsupportedSyntax = /^(\[:|\\[aACpPQEz]|\\x\{)/;

export class SelectorError extends Error {
  constructor(expected: string, offset: number) {
    super(`expected ${expected} at position ${offset + 1}`);
  }
}

/** As in PromQL, a missing label equals the empty string. */
export function matches({ matchers }: Selector, labels: Labels): boolean {
  return matchers.every(({ label, expected, isNegated }) => {
    const value = labels.get(label) ?? '';
    const isMatch = typeof expected === 'string' ? value === expected : expected.test(value);
    return isMatch !== isNegated;
  });
}

/** Returns the labels that the metric must have. A label whose presence is tested may appear only with a failure. */
export function requiredLabelsOf({ matchers }: Selector): readonly string[] {
  const optional = new Set(matchers.filter(({ testsPresence }) => testsPresence).map(({ label }) => label));
  return matchers.map(({ label }) => label).filter((label) => !optional.has(label));
}

/** Parses comma-separated selectors. Throws a `SelectorError`. */
export function parseSelectors(text: string): readonly Selector[] {
  const scanner = new Scanner(text);
  const selectors = [parseSelector(scanner)];
  while (scanner.take(/\s*,/y)) selectors.push(parseSelector(scanner));
  requireToken(scanner, /$/y, 'a comma or the end');
  return selectors;
}

function parseSelector(scanner: Scanner): Selector {
  const metric = requireToken(scanner, /[a-zA-Z_:][\w:]*/y, 'a metric name');
  requireToken(scanner, /\{/y, '{ and the labels of the bad series');
  const matchers = [parseMatcher(scanner)];
  while (!scanner.take(/\s*(?:,\s*)?\}/y)) {
    requireToken(scanner, /,/y, 'a comma or }');
    matchers.push(parseMatcher(scanner));
  }
  return { metric, matchers };
}

function parseMatcher(scanner: Scanner): Matcher {
  const label = requireToken(scanner, /[a-zA-Z_]\w*/y, 'a label name');
  const operator = requireToken(scanner, /=~|!~|!=|=/y, '=, !=, =~ or !~');
  const quoted = requireToken(scanner, /"(?:[^"\\]|\\.)*"/y, 'a value in double quotes');
  const value = unescapeLabel(quoted.slice(1, -1));
  const isNegated = operator.startsWith('!');
  const isPattern = operator.endsWith('~');
  const expected = isPattern ? parsePattern(value, scanner.position - quoted.length) : value;
  const testsPresence = value === '' || (isPattern && value === '.+');
  return { label, expected, isNegated, testsPresence };
}

function parsePattern(pattern: string, offset: number): RegExp {
  const source = pattern.replace(classOrEscape, (token) => {
    const translated = namedClasses.get(token) ?? token;
    if (unsupportedSyntax.test(translated)) throw new SelectorError(`a regular expression without ${token}`, offset);
    return translated;
  });
  try {
    return new RegExp(`^(?:${source})$`, 's');
  } catch {
    throw new SelectorError('a valid regular expression', offset);
  }
}

function requireToken(scanner: Scanner, pattern: RegExp, description: string): string {
  scanner.take(/\s*/y);
  const match = scanner.take(pattern);
  if (!match) throw new SelectorError(description, scanner.position);
  return match[0];
}
