import * as fc from 'fast-check';
import { cases } from '../../../../test/support/runner/cases';
import { isSameJsonValue, jsonText, type JsonValue } from '@config-guardian/values';
import { jsonFile } from './json-file';
import { FormatError } from './file-format';

const text = `{
  // of the balancer
  "port": 8080, // not 80
  "big": 9223372036854775807,
  /* in order */
  "hosts": ["a", "b"], // two
  "old": { "ratio": 1.50 }, // goes
  "last": 1.0 // stays last
}
`;
const editWith = (change: (value: Record<string, JsonValue>) => void): string => {
  const value = jsonFile.read(text) as Record<string, JsonValue>;
  change(value);
  return jsonFile.edit(text, value);
};

describe('jsonFile', () => {
  it('accepts comments and trailing commas, and preserves number literals', () => {
    const read = jsonFile.read('// one\n{"a": [1.50, 9223372036854775807,], /* two */ "b": "// no", }');
    expect(jsonText(read)).toBe('{"a":[1.50,9223372036854775807],"b":"// no"}');
  });

  it('edits only the changed values, and keeps each comment on its line', () => {
    expect(jsonFile.edit(text, jsonFile.read(text))).toBe(text);
    expect(editWith((value) => (value['port'] = 9090))).toBe(text.replace('8080', '9090'));
    expect(editWith((value) => delete value['old'])).toBe(text.replace(/ {2}"old".*\n/, ''));
    expect(editWith((value) => delete value['last'])).toBe(
      text.replace('1.50 }, //', '1.50 } //').replace(/ {2}"last".*\n/, ''),
    );
    const added = editWith((value) => Object.assign(value, { hosts: ['a', 'c', 'b'], fresh: { x: [1] } }));
    const fresh = '// stays last\n  "fresh": {\n    "x": [\n      1\n    ]\n  }\n';
    expect(added).toBe(text.replace('"a",', '"a", "c",').replace('1.0 // stays last\n', `1.0, ${fresh}`));
  });

  it('adds and removes several fields at once without touching other lines', () => {
    const before = '{\n  "a": 1, // one\n  "b": 2,\n  // of c\n  "c": 3,\n  "d": 4 // four\n}\n';
    expect(jsonFile.edit(before, { a: 1, c: 3 })).toBe('{\n  "a": 1, // one\n  // of c\n  "c": 3\n}\n');
    expect(jsonFile.edit(before, { a: 1, b: 2, c: 3, d: 4, e: 5, f: [6] })).toBe(
      before.replace('4 // four\n', '4, // four\n  "e": 5,\n  "f": [\n    6\n  ]\n'),
    );
  });

  it.each([
    ['{ "a": 1, // first\n  "b": 2 // second\n}', { a: 1, b: 2, c: 3 }, '2, // second\n"c": 3\n}'],
    ['[80, // http\n443 // https\n]', [80, 443, 8443], '443, // https\n8443\n]'],
    ['[80, // http\n443]', [80, 8080, 443], '[80, // http\n8080,\n443]'],
  ])('does not insert into a comment in %j', (before, after, end) => {
    const edited = jsonFile.edit(before, after);
    expect(jsonText(jsonFile.read(edited))).toBe(JSON.stringify(after));
    expect(edited).toContain(end);
  });

  it('parses to the new value after any edit', async () => {
    const property = fc.property(fc.jsonValue(), fc.jsonValue(), fc.boolean(), (before, after, isInline) => {
      const written = isInline ? JSON.stringify(before) : jsonFile.write(before as JsonValue);
      const edited = jsonFile.edit(written, after as JsonValue);
      expect(isSameJsonValue(jsonFile.read(edited), after as JsonValue)).toBe(true);
      // A strict JSON parser accepts it too.
      JSON.parse(edited);
    });
    await fc.assert(property, { numRuns: cases(300) });
  });

  it.each([
    ['{\n"a": 1\n"b": 2}', 3, 'A comma is missing'],
    ['{\n"a": tru}', 2, 'Strings need double quotes'],
    ['{"a": 1,\n "b": {"c": 1,\n "c": 2}}', 2, '/b/c is a duplicate field name'],
    ['{"a": 1,\n,}', 2, 'found ","'],
    ['# a\n{}', 1, 'Comments'],
  ])('reports the error and line for %j', (invalid, line, message) => {
    const assertion = expect(() => jsonFile.read(invalid));
    assertion.toThrow(FormatError);
    assertion.toThrow(expect.objectContaining({ line, message: expect.stringContaining(message) as string }) as Error);
  });
});
