import * as fc from 'fast-check';
import { cases } from '../../../../test/support/runner/cases';
import { RawNumber } from '../json/json-text';
import type { JsonValue } from '../json/json-value';
import { inverseOf } from './inverse';
import { storedInverseOf } from './stored-inverse';
import { parseContent, serializeOrNull } from './stored-values';

function expectSameInverse(original: string | undefined, changed: string | undefined): void {
  const expected = serializeOrNull(inverseOf(parseContent(original), parseContent(changed)));
  expect(storedInverseOf(original, changed)).toBe(expected);
}

it.each([
  ['[{"a":1,"b":[2]}]', '[{"b":[2],"a":1}]'],
  ['{"10":1,"a":1}', '{"2":1,"4294967294":1,"a":2,"4294967295":1,"01":1}'],
  ['{"$template":"a\\nb"}', '{"$template":"a\\nc"}'],
  ['{"a":{"$secret":"x"},"b":{"$secret":""}}', '{"a":{"c":1},"b":{"c":1}}'],
])('writes the inverse that released nodes store for %s becoming %s', expectSameInverse);

it('writes the inverse that released nodes store for any two contents', async () => {
  const name = fc.constantFrom('a', 'b', '"\\', '2', '10', '__proto__', '$secret', '$template');
  const { value } = fc.letrec<{ value: JsonValue }>((tie) => ({
    value: fc.oneof(
      { maxDepth: 3 },
      fc.constantFrom<JsonValue>(null, 1, new RawNumber('1.0'), '', 'a\nb', '],"}\\'),
      fc.array(tie('value'), { maxLength: 2 }),
      { weight: 4, arbitrary: fc.dictionary(name, tie('value'), { maxKeys: 4 }) },
    ),
  }));
  const content = fc.option(value, { nil: undefined }).map((each) => serializeOrNull(each) ?? undefined);
  await fc.assert(fc.property(content, content, expectSameInverse), { numRuns: cases(300) });
});
