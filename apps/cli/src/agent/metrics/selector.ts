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
}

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
  if (!operator.endsWith('~')) return { label, expected: value, isNegated };
  try {
    return { label, expected: new RegExp(`^(?:${value})$`, 's'), isNegated };
  } catch {
    throw new SelectorError('a valid regular expression', scanner.position - quoted.length);
  }
}

function requireToken(scanner: Scanner, pattern: RegExp, description: string): string {
  scanner.take(/\s*/y);
  const match = scanner.take(pattern);
  if (!match) throw new SelectorError(description, scanner.position);
  return match[0];
}
