import { findShared, mergeTexts } from './merge-texts';

const [ancestor, current, incoming] = ['"a\\nb\\n"', '"A\\nb\\n"', '"a\\nB\\n"'];
const temporary = { content: current, inverses: [`{"value":${ancestor}}`] };
const overOverride = { content: current, inverses: ['{"value":"override\\nb\\n"}'] };

it.each([
  ['has no common version', { ancestor: null }, 'not-mergeable'],
  ['became a template', { current: `{"$template":${current}}` }, 'not-mergeable'],
  ['has an override and a temporary edit', { temporary: overOverride }, 'temporary'],
  ['follows the base when its edit expires', { temporary }, undefined],
  ['is a single line', { ancestor: '"a"', current: '"b"', incoming: '"c"' }, undefined],
] as const)('a promotion keeps a text that %s', (_name, fields, reason) => {
  const request = { ancestor, current, incoming, textMode: 'merge' as const, ...fields };
  const { content, unmerged } = mergeTexts(request);
  expect([content, unmerged?.reason]).toEqual([request.current, reason]);
});

it('a value is shared only if every environment has the config and agrees', () => {
  const [pointers, contents] = [
    ['/a', '/b', '/removed'],
    ['{"a":1,"b":1}', '{"b":1,"a":1}', '{"a":1,"b":2}'],
  ];
  expect(findShared({ pointers, contents })).toEqual([true, false, true]);
  expect(findShared({ pointers, contents: [...contents, null] })).toEqual([false, false, false]);
});

describe('promoting an edited text', () => {
  function promote(...texts: readonly string[]): { text: string; hasConflict: boolean } {
    const [ancestor = null, current = null, incoming] = texts.map((text) => JSON.stringify(text));
    const { content } = mergeTexts({ ancestor, current, incoming, textMode: 'keep-conflicts' });
    const { unmerged } = mergeTexts({ ancestor, current, incoming, textMode: 'merge' });
    return { text: JSON.parse(content!), hasConflict: unmerged?.reason === 'conflict' };
  }
  const lines = (letters: string): string => letters.replace(/./g, '$&\n');

  it.each([
    ['the base appends to a section that the target removed', 'AaCc', 'AaBbxCz', 'AaCz'],
    ['the base inserts above that section', 'AaCc', 'AaxBbCz', 'AaCz'],
    ['the target also edited the line above it', 'AyCc', 'AaBbxCz', 'AyCz'],
    ['the base also edited the line below it', 'AaCc', 'AaBbxDc', 'AaCc'],
    ['the target appended to a section that the base removes', 'AaBbxCc', 'AaCz', 'AaBbxCz'],
  ])("keeps the target's block if %s", (_name, target, base, merged) => {
    expect(promote(lines('AaBbCc'), lines(target), lines(base))).toEqual({ text: lines(merged), hasConflict: true });
  });

  it("applies the base's edit of a line next to a conflict", () => {
    expect(promote(lines('abc'), lines('axc'), lines('ABc'))).toEqual({ text: lines('Axc'), hasConflict: true });
  });

  it.each([
    ['both append without a final newline', 'a\n', 'a\nx', 'a\ny', 'a\ny\nx'],
    ['only the target has a final newline', 'a\nb', 'a\nb\nx\n', 'a\nb\ny', 'a\nb\ny\nx\n'],
    ['the target has CRLF', 'a\nb\n', 'A\r\nb\r\n', 'a\nb\ny\n', 'A\r\nb\r\ny\r\n'],
    ['the base has CRLF', 'a\nb\n', 'A\nb\n', 'a\r\nb\r\ny\r\n', 'A\nb\ny\n'],
    ['the target has mixed endings', 'a\nb\nc', 'A\r\nb\nc', 'a\nb\nc\ny', 'A\r\nb\nc\r\ny'],
  ])('keeps the lines of both sides if %s', (_name, original, target, base, merged) => {
    expect(promote(original, target, base).text).toBe(merged);
  });
});
