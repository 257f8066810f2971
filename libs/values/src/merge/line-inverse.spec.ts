import * as fc from 'fast-check';
import { cases } from '../../../../test/support/runner/cases';
import { jsonText } from '../json/json-text';
import type { JsonValue } from '../json/json-value';
import { applyInverse, applyInverses, followBase, inverseOf, rebaseInverse, textWriteOf } from './inverse';
import { mergeDocuments } from './merge-documents';
import { mergeTextContents } from './merge-lines';

const lines = (letters: string): string => letters.replace(/./g, '$&\n');
const pem = (letters: string): string => `-----BEGIN CERTIFICATE-----\n${lines(letters)}-----END CERTIFICATE-----\n`;
const block = (name: string): string => `server {\n  name ${name};\n}\n`;

/** Undoes the change from `original` to `changed`, after a later write has produced `current`. */
function undo(original: JsonValue, changed: JsonValue, current: JsonValue, writtenPaths?: readonly string[]) {
  const { remaining, conflicts } = rebaseInverse(inverseOf(original, changed), changed, current, writtenPaths);
  return [applyInverse(remaining, current), conflicts.length > 0];
}

it.each([
  ['keeps an edit of another line', 'abcd', 'aBcd', 'xaBcD', 'xabcD', false],
  ['keeps an edit of the next line', 'abcd', 'aBcd', 'aBCd', 'abCd', false],
  ['keeps a line inserted next to its own', 'abc', 'aBc', 'axByc', 'axbyc', false],
  ['leaves only the line that changed again', 'abcd', 'aBCd', 'aBXd', 'abXd', true],
  ['accepts a line that is already back', 'abcd', 'aBcD', 'abcD', 'abcd', false],
  ['removes its added lines around a later one', 'ad', 'abcd', 'abxcd', 'axd', false],
  ['restores a removed line between edited ones', 'abcd', 'acd', 'ACd', 'AbCd', false],
  ['does not restore a removed line twice', 'abcd', 'acd', 'abcD', 'abcD', false],
  ['follows a moved line', 'abcd', 'aBcd', 'acdB', 'acdb', false],
  ['follows adjacent lines that were moved apart', 'abcdef', 'XYabcdef', 'abcYdefX', 'abcdef', false],
  ['keeps a line that it moved and that was moved back', 'abcdef', 'bcdeaf', 'abcdeF', 'abcdeF', false],
  ['has nothing to do after two lines were swapped back', 'abcd', 'acbd', 'abcd', 'abcd', false],
  ['does not blend whole texts', 'abc', 'def', 'dEf', 'dEf', true],
])('undo %s', (_, original, changed, current, result, hasConflict) => {
  expect(undo(lines(original), lines(changed), lines(current))).toEqual([lines(result), hasConflict]);
});

it('undoes an edit of a last line without a line feed, after a line was appended', () => {
  expect(undo('a\nb', 'a\nB', 'a\nB\nc')).toEqual(['a\nb\nc', false]);
});

it('gives up all lines to a patch that sets the same text', () => {
  expect(undo('a\nb\n', 'a\nB\n', 'a\nB\n', [''])).toEqual(['a\nB\n', true]);
});

it.each([
  ['before', block('later') + block('temporary')],
  ['after', block('temporary') + block('later')],
])('removes a whole block although a similar one was added %s it', (_, current) => {
  expect(undo('# top\n', `# top\n${block('temporary')}`, `# top\n${current}`)).toEqual([
    `# top\n${block('later')}`,
    false,
  ]);
});

describe('a block with a line that other blocks have too', () => {
  const rest = lines('abcdefgh');
  const nested = 'server {\nif (debug) {\nallow all;\n}\n}\n';

  it('does not take that line from a block that is added when it is removed', () => {
    const current = rest + block('later').replace('server', 'upstream');
    expect(undo(rest, block('temporary') + rest, current)[0]).toBe(current);
  });

  it('is followed as a whole when it moves', () => {
    expect(undo(rest, nested + rest, rest + nested)).toEqual([rest, false]);
  });

  it('reports a conflict if its lines may have moved but cannot be followed', () => {
    expect(undo(rest, `x\nx\n${rest}`, `${rest}x\n`)).toEqual([`${rest}x\n`, true]);
  });
});

it.each([
  ['replaced', 'a\nb\nC\nd', 'A\nb\nC\nd', 'a\nb\nC\nd'],
  ['removed', 'a\nb\nd', 'A\nb\nd', 'a\nb\nd'],
  ['replaced last', 'a\nb\nc\nD', 'A\nb\nc\nD', 'a\nb\nc\nD'],
])('gives up only the %s line to a pending edit that changes it in the same way', (_, edited, temporary, result) => {
  const original = 'a\nb\nc\nd';
  for (const overwrites of [false, true]) {
    const { agreedPaths } =
      mergeTextContents({ base: original, ours: edited, theirs: temporary }, { overwrites }) ?? {};
    expect(undo(original, temporary, temporary, agreedPaths)).toEqual([result, true]);
  }
});

it('keeps a removed line next to the lines that a write names', () => {
  expect(undo('a\nb\nc\n', 'a\nc\n', 'a\nc\n', ['/0-2'])).toEqual(['a\nb\nc\n', false]);
});

it('does not restore a field into a template', () => {
  const template = { $template: '{{secret a}}' };
  expect(undo({ url: { x: 1, y: 1 } }, { url: { y: 1 } }, { url: template })).toEqual([{ url: template }, true]);
});

it('keeps apart the equal lines of two temporary changes', () => {
  const [once, twice] = ['a\nx\n', 'a\nx\nx\n'];
  const first = inverseOf('a\n', once);
  const addition = textWriteOf(once, twice, [first]);
  const moved = rebaseInverse(first, once, twice, [], { textWrite: addition }).remaining;
  const expiry = textWriteOf(twice, once, [addition?.inverse], moved);
  const { remaining } = rebaseInverse(addition?.inverse, twice, once, [], { textWrite: expiry });
  expect(applyInverse(remaining, once)).toBe('a\n');
});

it('never mixes certificates, but merges the lines around them', () => {
  expect(undo(`a\n${pem('abc')}`, `A\n${pem('AbC')}`, `A\n${pem('AbX')}`)).toEqual([`a\n${pem('AbX')}`, true]);
  expect(undo(pem('abc'), pem('AbC'), `# new\n${pem('AbC')}`)).toEqual([`# new\n${pem('abc')}`, false]);
  expect(mergeTextContents({ base: pem('abc'), ours: pem('Abc'), theirs: pem('abC') })).toMatchObject({
    content: pem('Abc'),
    conflicts: [{}],
  });
});

it('treats a string inside an object as one value', () => {
  expect(undo({ text: 'a\nb' }, { text: 'A\nb' }, { text: 'A\nB' })).toEqual([{ text: 'A\nB' }, true]);
});

it('merges templates by lines, but never with plain text or an object', () => {
  const [original, changed, current] = ['{{secret a}}\nb\n', 'x\nb\n', 'x\nB\n'];
  expect(undo({ $template: original }, { $template: changed }, { $template: current })).toEqual([
    { $template: '{{secret a}}\nB\n' },
    false,
  ]);
  expect(jsonText(inverseOf({ $template: original }, { $template: changed }))).toContain(
    '{"$template":"{{secret a}}\\n"}',
  );
  expect(undo(original, changed, { $template: current })).toEqual([{ $template: current }, true]);
  expect(mergeTextContents({ base: changed, ours: original, theirs: { $template: current } })).toBeUndefined();
  expect(mergeDocuments({ base: { a: 1 }, ours: { $template: current }, theirs: { a: 1, b: 2 } }).content).toEqual({
    $template: current,
  });
});

it('returns to the promoted text, not to the one it replaced', () => {
  const inverse = followBase(inverseOf('a\nb\n', 'A\nb\n') ?? {}, 'a\nb\n', 'a\nB\n', 'A\nb\n');
  expect(applyInverse(inverse, 'A\nb\n')).toBe('a\nB\n');
});

it('splits an inverse without losing a line, and keeps its edits in order', async () => {
  const text = fc
    .array(fc.constantFrom('a\n', 'b\n', 'c\n', '\n', 'd', 'e\r\n'), { maxLength: 8, size: 'max' })
    .map((parts) => parts.join(''));
  await fc.assert(
    fc.property(text, text, text, (original, changed, current) => {
      const inverse = inverseOf(original, changed);
      expect(applyInverse(inverse, changed)).toBe(original);
      expect(
        applyInverse(textWriteOf(changed, current, [inverse])?.inverse ?? inverseOf(changed, current), current),
      ).toBe(changed);
      expect(applyInverse(rebaseInverse(inverse, changed, original).remaining, original)).toBe(original);
      const { remaining, overwritten } = rebaseInverse(inverse, changed, current);
      if (!remaining) expect(applyInverses([overwritten], changed)).toBe(original);
      const offsets =
        remaining && 'lines' in remaining ? remaining.lines.flatMap(({ start, end }) => [start, end]) : [];
      expect(offsets).toEqual(offsets.toSorted((a, b) => a - b));
      for (const offset of offsets) expect(`\n${current}\n`[offset]).toBe('\n');
    }),
    { seed: 1, numRuns: cases(250) },
  );
});
