import {
  getOwnField,
  isJsonArray,
  isJsonObject,
  isSameJsonValue,
  jsonText,
  type JsonValue,
} from '@config-guardian/values';
import * as fc from 'fast-check';
import { envFile } from '../../../apps/cli/src/files/env-file';
import { FormatError } from '../../../apps/cli/src/files/file-format';
import { jsonFile } from '../../../apps/cli/src/files/json-file';
import { cases } from '../../support/runner/cases';

/** Whitespace and comments to insert between tokens, used cyclically. */
const gaps = fc.array(
  fc.constantFrom('', '', ' ', '\n', '\n  ', '\t', ' // c\n', ' /* d */ ', '/* , ] } */', '\n  // e, "x"\n'),
  { minLength: 1, maxLength: 12 },
);

function writeWithGaps(value: JsonValue, gapsInOrder: readonly string[]): string {
  let count = 0;
  const gap = (): string => gapsInOrder[count++ % gapsInOrder.length] ?? '';
  const write = (one: JsonValue): string => {
    if (isJsonArray(one)) return `[${one.map((item) => gap() + write(item) + gap()).join()}${gap()}]`;
    if (!isJsonObject(one)) return jsonText(one);
    const fields = Object.keys(one).map(
      (name) => `${gap()}${JSON.stringify(name)}${gap()}:${gap()}${write(getOwnField(one, name) ?? null)}${gap()}`,
    );
    return `{${fields.join()}${gap()}}`;
  };
  return write(value);
}

const names = fc.constantFrom('a', 'b', 'c', 'x y', '// no', '~/');
const { value: values } = fc.letrec<{ value: JsonValue }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom<JsonValue>(1, 80, 443, true, null, 'x,y', '}', '// no', '/* */', '"'),
    fc.array(tie('value'), { maxLength: 4 }),
    fc.dictionary(names, tie('value'), { maxKeys: 4 }),
  ),
}));

describe('editing a file with comments', () => {
  it('produces the intended JSON value, wherever the comments are', async () => {
    const property = fc.property(values, values, values, gaps, (shared, oldPart, newPart, gapTexts) => {
      const [before, after] = [oldPart, newPart].map((one) => ({ a: shared, b: one, c: [shared, one, shared] }));
      for (const [from, to] of [
        [before, after],
        [{ a: 1 }, { a: 1, b: oldPart }],
        [[shared], [shared, oldPart]],
      ] as const) {
        const edited = jsonFile.edit(writeWithGaps(from as JsonValue, gapTexts), to as JsonValue);
        expect([edited, isSameJsonValue(jsonFile.read(edited), to as JsonValue)]).toEqual([edited, true]);
      }
    });
    await fc.assert(property, { numRuns: cases(50) });
  });

  it('produces the intended .env values', async () => {
    const texts = fc.string({ unit: fc.constantFrom(...'a1 #=\'"$\n\\'), maxLength: 4 });
    const configs = fc.dictionary(fc.constantFrom('A', 'B', 'C'), texts, { minKeys: 1 });
    const ends = fc.constantFrom('', ' ', ' # why');
    const property = fc.property(configs, configs, ends, (before, after, end) => {
      const edited = ((): string | undefined => {
        try {
          return envFile.edit(envFile.write(before).replace(/\n$/, `${end}\n`), after);
        } catch (error) {
          // Some values are parsed differently by different .env readers and are rejected.
          if (
            error instanceof FormatError &&
            error.message.includes('contains characters that .env parsers handle inconsistently')
          )
            return undefined;
          throw error;
        }
      })();
      if (edited !== undefined) expect(envFile.read(edited)).toEqual({ ...after });
    });
    await fc.assert(property, { numRuns: cases(83) });
  });
});
