import { Pick } from './pick';

const random = new Pick(1);
const randomCharacters = Array.from({ length: 65_536 }, () => String.fromCharCode(33 + random.below(94))).join('');

/** Incompressible text, so that it takes its full size in a PostgreSQL index page. */
export function noise(pick: Pick, bytes: number): string {
  const start = pick.below(randomCharacters.length - bytes);
  return randomCharacters.slice(start, start + bytes);
}

const edgeCases: readonly string[] = [
  '',
  ' ',
  '"',
  '\\',
  '{}',
  '{"a",NULL}',
  'NULL',
  "'); DROP TABLE users; --",
  '$1',
  '%00',
  '\\u0000',
  '\u0001\u001f\u007f',
  '\r\n\t',
  '\u2028\u2029',
  '\ufeff',
  '\uffff',
  'İstanbul ß ﬁ',
  'e\u0301',
  '😀👩‍👩‍👧',
  '__proto__',
  'constructor',
  'toString',
  'ф'.repeat(512),
  '漢'.repeat(341),
];

/**
 * Strings that the database cannot store. They must be rejected before reaching the log. Very long text is rejected
 * only in indexed columns.
 */
const unstorable: readonly string[] = ['a\u0000b', '\ud800', 'x\udc00y', '\udfff\ud83d'];

/** Picks from a small pool of values, to provoke unique key conflicts. */
export const collidingText = (pick: Pick, prefix: string): string => `${prefix} ${pick.below(5)}`;

export function text(pick: Pick, prefix: string): string {
  const choice = pick.below(100);
  if (choice < 55) return collidingText(pick, prefix);
  if (choice < 85) return pick.of(edgeCases);
  if (choice < 92) return noise(pick, 1_024);
  if (choice < 96) return noise(pick, 9_000);
  return pick.of(unstorable);
}

export const isUnstorable = (payload: object): boolean => /\\u0000|\\ud[89a-f]/i.test(escapesOf(payload));

/** Keeps the escapes that JSON.stringify adds, and drops escaped backslashes from the text itself. */
const escapesOf = (payload: object): string => JSON.stringify(payload).replaceAll('\\\\', '');

/** A random JSON value as canonical text. Unstorable characters appear as escapes, which a text column accepts. */
export function json(pick: Pick): string {
  const value = pick.of<unknown>([null, 0, -1.5e300, true, [], {}, 'a\u0000b', '\ud800', '\u2028', edgeCases]);
  return pick.chance(0.3) ? JSON.stringify({ [pick.of(edgeCases)]: value }) : JSON.stringify(value);
}
