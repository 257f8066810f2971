import {
  canonicalText,
  diffJson,
  jsonText,
  type JsonValue,
  MalformedJson,
  mergeDocuments,
  parseJson,
  parseStored,
  StructuralIds,
  UnrepresentableJson,
} from '@config-guardian/values';
import * as fc from 'fast-check';
import { applyPatch } from 'rfc6902';
import { fileFormats } from '../../../apps/cli/src/files/file-formats';
import { parseJson as parseInConsole } from '../../../apps/console/src/json/json-tree';
import { cases } from '../../support/runner/cases';
import { jsonValues } from './generated-values';

const isSame = (one: JsonValue, other: JsonValue): boolean => {
  const ids = new StructuralIds();
  return ids.idOf(one) === ids.idOf(other);
};
/** Values that share some parts, like versions of one config. */
const versions = fc
  .tuple(jsonValues, jsonValues, jsonValues, jsonValues)
  .map(([shared, ...distinctParts]) =>
    distinctParts.map((each) => `{"shared":${shared},"own":${each},"list":[${shared},${each},${shared}]}`),
  );

describe.each(['json', 'yaml'] as const)('values in %s files', (extension) => {
  const { read, write } = fileFormats[extension];
  const throughFile = (text: string): JsonValue => read(write(parseStored(text)));

  it('round-trip exactly, including all digits', async () => {
    const property = fc.property(jsonValues, (text) => expect(jsonText(throughFile(text))).toBe(text));
    await fc.assert(property, { numRuns: cases(31) });
  });

  it('diff and merge the same way as the original values', async () => {
    const property = fc.property(versions, ([base = '', mine = '', theirs = '']) => {
      const [before, one, other] = [throughFile(base), throughFile(mine), throughFile(theirs)];
      const { patch } = diffJson(before, one, { maxBytes: Infinity });
      const patched = JSON.parse(base) as object;
      expect(applyPatch(patched, JSON.parse(jsonText(patch)) as never).every((error) => error === null)).toBe(true);
      expect(patched).toEqual(JSON.parse(mine));
      const { content = null } = mergeDocuments({ base: before, ours: one, theirs: other });
      const expected =
        mergeDocuments({ base: parseStored(base), ours: parseStored(mine), theirs: parseStored(theirs) }).content ??
        null;
      expect(isSame(throughFile(jsonText(content)), expected)).toBe(true);
    });
    await fc.assert(property, { numRuns: cases(20) });
  });
});

const limits = { maxDepth: 100 };

function resultOrError(read: () => unknown): unknown {
  try {
    return read();
  } catch (error) {
    return error;
  }
}

describe('a JSON text', () => {
  const parts = fc.constantFrom(
    '{',
    '}',
    '[',
    ']',
    ',',
    ':',
    '"a"',
    '"b"',
    '"',
    '\\',
    '\\u',
    'ud83d',
    '1',
    '0',
    '-',
    '.5',
    'e2',
    '+',
    'true',
    'null',

    ' ',
    '\n',
    '\t',
    '\r',
    '\f',
    '\u00a0',
    '\ufeff',
    '\u2028',
    '\0',
    '/',
    '//',
    "'",
    '{"a":1}',
    '[1,2]',
    'NaN',
    '😀',
    '\ud800',
  );
  const anyText = fc.array(parts, { minLength: 1, maxLength: 8 }).map((fragments) => fragments.join(''));
  /** A valid text with one fragment inserted or one character replaced. */
  const damaged = fc.tuple(jsonValues, fc.nat(), parts, fc.nat(1)).map(([text, position, part, removed]) => {
    const at = position % (text.length + 1);
    return text.slice(0, at) + part + text.slice(at + removed);
  });
  const withoutBoms = (text: string): string =>
    text.replace(/"(?:[^"\\]|\\.)*"|\ufeff/gs, (match) => (match === '\ufeff' ? ' ' : match));

  it('is either parsed like JSON.parse does or rejected', async () => {
    const property = fc.property(fc.oneof(anyText, damaged), (text) => {
      const [parsed, reference] = [
        resultOrError(() => parseJson(text, limits)),
        resultOrError(() => JSON.parse(withoutBoms(text))),
      ];
      // Duplicate field names and lone surrogates are valid JSON, but some parsers drop or alter them.
      if (parsed instanceof UnrepresentableJson) expect(reference).not.toBeInstanceOf(Error);
      else if (parsed instanceof MalformedJson) expect(reference).toBeInstanceOf(Error);
      else expect(JSON.parse(canonicalText(parsed as JsonValue))).toEqual(reference);
    });
    await fc.assert(property, { numRuns: cases(625) });
  });

  it('is reported as invalid by the console exactly when the server rejects it', async () => {
    const property = fc.property(fc.oneof(anyText, damaged), (text) => {
      const parsed = resultOrError(() => parseJson(text, limits));
      if (text.includes('\ufeff') || parsed instanceof UnrepresentableJson) return;
      expect([text, parseInConsole(text).root === undefined]).toEqual([text, parsed instanceof MalformedJson]);
    });
    await fc.assert(property, { numRuns: cases(312) });
  });
});
