type Noun = readonly [one: string, several: string];

const digit: Noun = ['a digit', 'digits'];
/** The supported parts of a character class. */
const classes: Readonly<Record<string, Noun>> = {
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
const word = 'a-zA-Z0-9_';
const inClass = /a-zA-Z|A-Za-z|a-z|A-Z|0-9|\\d|\\?[-_./: ]/gy;
const step = /(?:\[([^\]^][^\]]*)\]|(\\d|\\w|\\[-./]|[-_/: ]))(\{\d+(?:,\d*)?\}|[+*?])?/gy;
const maxSteps = 4;
const numbers = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];

/**
 * Describes a simple pattern in English, e.g. "two uppercase letters" for `^[A-Z]{2}$`. Returns undefined for any other
 * pattern.
 */
export function describePattern(pattern: string): string | undefined {
  const [, whole] = /^\^(.+)\$$/.exec(pattern) ?? [];
  const steps = whole === undefined ? undefined : tokenize(step, whole);
  if (!steps || steps.length > maxSteps) return undefined;
  const phrases = steps.map(([, charClass, single, quantifier = '']) => {
    const parts = tokenize(inClass, (charClass ?? single ?? '').replace('\\w', word));
    const nouns = parts?.map(([part]) => classes[part] ?? classes[part.slice(1)]).filter((each) => each !== undefined);
    return nouns?.length ? quantify(nouns, quantifier, steps.length === 1) : undefined;
  });
  return phrases.includes(undefined) ? undefined : phrases.join(', then ');
}

/** The matches, or undefined unless they cover the whole text. */
function tokenize(part: RegExp, text: string): readonly RegExpExecArray[] | undefined {
  const found = [...text.matchAll(part)];
  return found.reduce((length, [each]) => length + each.length, 0) === text.length ? found : undefined;
}

function quantify(nouns: readonly Noun[], quantifier: string, isOnlyStep: boolean): string {
  const singular = joinWithOr(nouns.map(([each]) => each));
  const plural = joinWithOr(nouns.map(([, each]) => each));
  if (quantifier === '') return singular;
  if (quantifier === '?') return `optionally ${singular}`;
  if (quantifier === '+') return plural;
  if (quantifier === '*') return isOnlyStep ? `${plural}, or empty` : `optionally ${plural}`;
  const [min = 0, max] = quantifier.slice(1, -1).split(',').map(Number);
  const spellOut = (number: number): string => numbers[number] ?? String(number);
  if (!quantifier.includes(',') || min === max) return min === 1 ? singular : `${spellOut(min)} ${plural}`;
  if (!max) return `at least ${spellOut(min)} ${plural}`;
  return min === 0 ? `at most ${spellOut(max)} ${plural}` : `${spellOut(min)} to ${spellOut(max)} ${plural}`;
}

const joinWithOr = (nouns: readonly string[]): string =>
  nouns.length > 1 ? `${nouns.slice(0, -1).join(', ')} or ${nouns.at(-1)}` : (nouns[0] ?? '');
