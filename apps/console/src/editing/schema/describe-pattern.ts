type Noun = readonly [singular: string, plural: string];

const digit: Noun = ['a digit', 'digits'];
/** The supported elements of a character class, with their English names. */
const nounsByClassElement: Readonly<Record<string, Noun>> = {
  'a-zA-Z': ['a letter', 'letters'],
  'A-Za-z': ['a letter', 'letters'],
  'a-z': ['a lowercase letter', 'lowercase letters'],
  'A-Z': ['an uppercase letter', 'uppercase letters'],
  '0-9': digit,
  '\\d': digit,
  '-': ['a dash', 'dashes'],
  _: ['an underscore', 'underscores'],
  '.': ['a dot', 'dots'],
  '/': ['a slash', 'slashes'],
  ':': ['a colon', 'colons'],
  ' ': ['a space', 'spaces'],
};
const wordCharacters = 'a-zA-Z0-9_';
const classElementPattern = /a-zA-Z|A-Za-z|a-z|A-Z|0-9|\\d|\\?[-_./: ]/gy;
/** Matches one term of a pattern: a character class or a single character, with an optional quantifier. */
const termPattern = /(?:\[([^\]^][^\]]*)\]|(\\d|\\w|\\[-./]|[-_/: ]))(\{\d+(?:,\d*)?\}|[+*?])?/gy;
const maxTerms = 4;
const numberWords = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];

/**
 * Describes a simple pattern in English, e.g. "two uppercase letters" for `^[A-Z]{2}$`. Returns undefined for any other
 * pattern.
 */
export function describePattern(pattern: string): string | undefined {
  const [, body] = /^\^(.+)\$$/.exec(pattern) ?? [];
  const terms = body === undefined ? undefined : tokenize(termPattern, body);
  if (!terms || terms.length > maxTerms) return undefined;
  const phrases = terms.map(([, charClass, single, quantifier = '']) => {
    const parts = tokenize(classElementPattern, (charClass ?? single ?? '').replace('\\w', wordCharacters));
    const nouns = parts
      ?.map(([part]) => nounsByClassElement[part] ?? nounsByClassElement[part.slice(1)])
      .filter((each) => each !== undefined);
    return nouns?.length ? quantify(nouns, quantifier, terms.length === 1) : undefined;
  });
  return phrases.includes(undefined) ? undefined : phrases.join(', then ');
}

/** Returns the matches of a sticky regular expression, or undefined if they do not cover the whole text. */
function tokenize(tokenPattern: RegExp, text: string): readonly RegExpExecArray[] | undefined {
  const matches = [...text.matchAll(tokenPattern)];
  return matches.reduce((length, [each]) => length + each.length, 0) === text.length ? matches : undefined;
}

function quantify(nouns: readonly Noun[], quantifier: string, isOnlyTerm: boolean): string {
  const singular = joinWithOr(nouns.map(([each]) => each));
  const plural = joinWithOr(nouns.map(([, each]) => each));
  if (quantifier === '') return singular;
  if (quantifier === '?') return `optionally ${singular}`;
  if (quantifier === '+') return plural;
  if (quantifier === '*') return isOnlyTerm ? `${plural}, or empty` : `optionally ${plural}`;
  const [min = 0, max] = quantifier.slice(1, -1).split(',').map(Number);
  const spellOut = (number: number): string => numberWords[number] ?? String(number);
  if (!quantifier.includes(',') || min === max) return min === 1 ? singular : `${spellOut(min)} ${plural}`;
  if (!max) return `at least ${spellOut(min)} ${plural}`;
  return min === 0 ? `at most ${spellOut(max)} ${plural}` : `${spellOut(min)} to ${spellOut(max)} ${plural}`;
}

const joinWithOr = (nouns: readonly string[]): string =>
  nouns.length > 1 ? `${nouns.slice(0, -1).join(', ')} or ${nouns.at(-1)}` : (nouns[0] ?? '');
