import type { MaybeJson } from '../merge/merge-documents';
import { isRepeat } from './halted-repeats';

describe('isRepeat', () => {
  const original = { pool: 5, retries: 1, debug: true };
  const candidate = { pool: 50, retries: 9 };
  const web = { original, candidate, before: original };

  it.each<[string, MaybeJson, boolean]>([
    ['the same content', candidate, true],
    ['the same values and an unrelated one', { ...candidate, title: 'Shop' }, true],
    ['a corrected value', { pool: 20, retries: 9 }, false],
    ['a reverted value', { pool: 5, retries: 9 }, false],
    ['a reverted removal', { ...candidate, debug: true }, false],
    ['a deletion', undefined, false],
  ])('judges %s', (_name, after, expected) => {
    expect(isRepeat([{ ...web, after }])).toBe(expected);
  });

  it('allows edits of a config that already contains the change', () => {
    expect(isRepeat([{ ...web, before: candidate, after: { ...candidate, title: 'Shop' } }])).toBe(false);
  });

  it('counts only the write that completes a change of several configs', () => {
    const withMail = (mail: number): boolean =>
      isRepeat([
        { ...web, after: candidate },
        { original: 1, candidate: 2, before: mail, after: mail },
      ]);
    expect([withMail(1), withMail(2)]).toEqual([false, true]);
  });

  it('compares texts by lines', () => {
    const text = { original: 'a\nb\nc\n', candidate: 'bad\nb\nc\n', before: 'a\nb\nc\n' };
    const writes = ['bad\nb\nother\n', 'fixed\nb\nc\n', 'a\nb\nother\n'];
    expect(writes.map((after) => isRepeat([{ ...text, after }]))).toEqual([true, false, false]);
  });
});
