type Words = readonly [one: string, several: string];

const digit: Words = ['a digit', 'digits'];
/** The supported parts of a character class. */
const classes: Readonly<Record<string, Words>> = {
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
const mostSteps = 4;
const numbers = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];

/**
 * Describes a simple pattern in English, e.g. "two uppercase letters" for `^[A-Z]{2}$`. Returns undefined for any other
 * pattern.
 */
export function patternInWords(pattern: string): string | undefined {
  const [, whole] = /^\^(.+)\$$/.exec(pattern) ?? [];
  const steps = whole === undefined ? undefined : allOf(step, whole);
  if (!steps || steps.length > mostSteps) return undefined;
  const told = steps.map(([, members, single, times = '']) => {
    const parts = allOf(inClass, (members ?? single ?? '').replace('\\w', word));
    const words = parts?.map(([part]) => classes[part] ?? classes[part.slice(1)]).filter((each) => each !== undefined);
    return words?.length ? counted(words, times, steps.length === 1) : undefined;
  });
  return told.includes(undefined) ? undefined : told.join(', then ');
}

/** The matches, or undefined unless they cover the whole text. */
function allOf(part: RegExp, text: string): readonly RegExpExecArray[] | undefined {
  const found = [...text.matchAll(part)];
  return found.reduce((length, [each]) => length + each.length, 0) === text.length ? found : undefined;
}

function counted(words: readonly Words[], times: string, isAlone: boolean): string {
  const one = listed(words.map(([each]) => each));
  const several = listed(words.map(([, each]) => each));
  if (times === '') return one;
  if (times === '?') return `optionally ${one}`;
  if (times === '+') return several;
  if (times === '*') return isAlone ? `${several}, or empty` : `optionally ${several}`;
  const [least = 0, most] = times.slice(1, -1).split(',').map(Number);
  const spelt = (number: number): string => numbers[number] ?? String(number);
  if (!times.includes(',') || least === most) return least === 1 ? one : `${spelt(least)} ${several}`;
  if (!most) return `at least ${spelt(least)} ${several}`;
  return least === 0 ? `at most ${spelt(most)} ${several}` : `${spelt(least)} to ${spelt(most)} ${several}`;
}

const listed = (words: readonly string[]): string =>
  words.length > 1 ? `${words.slice(0, -1).join(', ')} or ${words.at(-1)}` : (words[0] ?? '');
