import { canonicalText, type JsonValue, parseStored } from '@config-guardian/values';
import * as fc from 'fast-check';
import { locateReferences, secretNamesIn, resolveReferences } from './secret-references';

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
  ])('are found in %j', (content, names) => expect(secretNamesIn(canonicalText(content))).toEqual(names));

  it('are resolved only where they occur as values, even among look-alike strings', async () => {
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
    const resolveRecursively = (value: JsonValue): JsonValue => {
      if (typeof value !== 'object' || value === null) return value;
      if (Array.isArray(value)) return value.map(resolveRecursively);
      const fields = Object.entries(value);
      const [[fieldName, name] = []] = fields;
      if (fields.length === 1 && fieldName === '$secret' && typeof name === 'string' && name !== '')
        return valueOf(name);
      return Object.fromEntries(fields.map(([key, inner]) => [key, resolveRecursively(inner)]));
    };
    await fc.assert(
      fc.property(tree, (value) => {
        const content = canonicalText(value);
        const actual = resolveReferences(content, valueOf);
        expect(actual).toBe(canonicalText(resolveRecursively(parseStored(content))));
        expect(new Set([...locateReferences(content)].flatMap(({ name }) => name || []))).toEqual(
          new Set(secretNamesIn(content)),
        );
      }),
    );
  });
});
