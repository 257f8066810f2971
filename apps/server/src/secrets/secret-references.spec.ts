import { canonicalText, parseStored } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import fc from 'fast-check';
import { placesOfSecrets, secretsIn, withValues } from './secret-references';

const reference = (name: string): JsonValue => ({ $secret: name });

describe('secret references', () => {
  it.each([
    [{ password: reference('db') }, ['db']],
    [
      [reference('b'), { deep: reference('a') }, reference('b')],
      ['a', 'b'],
    ],
    [reference('db'), ['db']],
    [{ $secret: 'db', other: 1 }, []],
    [{ $secret: 7 }, []],
    [{ text: '{"$secret":"db"}' }, []],
    [{ text: '{', $secret: 'db' }, []],
  ])('are found in %j', (content, names) => expect(secretsIn(canonicalText(content))).toEqual(names));

  it('are resolved only where they occur as values, even among look-alike strings', () => {
    const text = fc.oneof(
      fc.string({ unit: 'grapheme' }),
      fc.constantFrom('{"$secret":"a"}', '{', '"', '\\', '$secret'),
    );
    const { tree } = fc.letrec<{ tree: JsonValue }>((tie) => ({
      tree: fc.oneof(
        { maxDepth: 4 },
        text,
        text.filter((name) => name !== '').map(reference),
        fc.array(tie('tree'), { maxLength: 4 }),
        fc.dictionary(text, tie('tree'), { maxKeys: 4, noNullPrototype: true }),
        fc.constantFrom(null, true, 1.5),
      ),
    }));
    const valueOf = (name: string): string => `value of "${name}" \\ $& \n`;
    const filled = (value: JsonValue): JsonValue => {
      if (typeof value !== 'object' || value === null) return value;
      if (Array.isArray(value)) return value.map(filled);
      const members = Object.entries(value);
      const [[member, name] = []] = members;
      if (members.length === 1 && member === '$secret' && typeof name === 'string' && name !== '') return valueOf(name);
      return Object.fromEntries(members.map(([each, inner]) => [each, filled(inner)]));
    };
    fc.assert(
      fc.property(tree, (value) => {
        const content = canonicalText(value);
        const given = withValues(content, valueOf);
        expect(given).toBe(canonicalText(filled(parseStored(content))));
        expect(new Set([...placesOfSecrets(content)].flatMap(({ name }) => name || []))).toEqual(
          new Set(secretsIn(content)),
        );
      }),
    );
  });
});
