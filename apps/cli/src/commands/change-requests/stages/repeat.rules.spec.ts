import type { JsonValue, MaybeJson } from '@config-guardian/values';
import fc from 'fast-check';
import { cases } from '../../../../../../test/support/runner/cases';
import { changesBetween } from '../../shared/describe-changes';
import { applyChanges, isRepeat } from './repeat.rules';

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

it('rebuilds the new content from any diff', () => {
  const numbers = fc.array(fc.nat(4), { maxLength: 5 });
  const entry = fc.record({ id: fc.nat(3), ports: numbers, note: fc.constant(null) }, { requiredKeys: ['id'] });
  const content = fc.dictionary(fc.constantFrom('a', 'b/c'), fc.array(fc.oneof(entry, numbers, fc.nat(2))));
  const rebuilds = (before: JsonValue, after: JsonValue): void =>
    expect(applyChanges(before, changesBetween(before, after))).toEqual(after);
  fc.assert(fc.property(content, content, rebuilds), { numRuns: cases(200) });
});
