import * as fc from 'fast-check';
import { cases } from '../../../../test/support/runner/cases';
import { isSameJsonValue, jsonText, type JsonValue } from '@config-guardian/values';
import { FormatError } from './file-format';
import { yamlFile } from './yaml-file';

const text = `# of the shop
port: 8080   # not 80
big: 9223372036854775807

# in order
hosts:
- a
- "b" # second
ratio: 1.50
base: &base { retries: 3 }
payment:
  <<: *base
  when: 2026-01-31
`;
const editWith = (change: (value: Record<string, JsonValue>) => void): string => {
  const value = yamlFile.read(text) as Record<string, JsonValue>;
  change(value);
  return yamlFile.edit(text, value);
};

describe('yamlFile', () => {
  it('supports comments, anchors and merge keys, preserves number literals, and reads dates as strings', () => {
    expect(jsonText(yamlFile.read(text))).toBe(
      '{"port":8080,"big":9223372036854775807,"hosts":["a","b"],"ratio":1.50,"base":{"retries":3},' +
        '"payment":{"retries":3,"when":"2026-01-31"}}',
    );
  });

  it('changes nothing else when scalars are edited', () => {
    const edited = editWith((value) => Object.assign(value, { port: 9090, hosts: ['a', 'no'] }));
    expect(edited).toBe(text.replace('8080', '9090').replace('"b"', '"no"'));
  });

  it('ends a final block scalar with a line break, so that PyYAML reads the same string', () => {
    expect(yamlFile.edit('a: 1\nb: |\n  x', { a: 2, b: 'x\n' })).toBe('a: 2\nb: |\n  x\n');
  });

  it('drops the tag of a replaced value', () => {
    expect(yamlFile.edit('# why\n!!float 7e-323 # small\n', 'x')).toBe('# why\nx # small\n');
  });

  it('supports nested anchors, as in Compose files', () => {
    const services = Array.from({ length: 40 }, (_, n) => `s${n}: {<<: *all, env: [*env, *env, *env]}`).join('\n');
    const compose = `x: &log {driver: json}\ny: &env [*log, *log, *log]\nz: &all {a: *env, b: *env}\n${services}\n`;
    const env = Array(3).fill({ driver: 'json' });
    expect(yamlFile.read(compose)).toMatchObject({ s39: { a: env, b: env, env: [env, env, env] } });
  });

  it('parses to the new value after any edit', async () => {
    const property = fc.property(fc.jsonValue(), fc.jsonValue(), (before, after) => {
      const edited = yamlFile.edit(yamlFile.write(before as JsonValue), after as JsonValue);
      expect(isSameJsonValue(yamlFile.read(edited), after as JsonValue)).toBe(true);
    });
    await fc.assert(property, { numRuns: cases(100) });
  });

  it.each([
    ['a: 1\nb: no', 2, 'write false, or "no"'],
    ['a: 1_000', 1, 'write it as in JSON'],
    ['a:\n  - 012', 2, 'write it as in JSON'],
    ['a: 1\n\tb: 2', 2, 'indented with spaces, not tabs'],
    ['a: 1\nb: 2\na: 3', 3, 'Duplicate key'],
    ['a: !secret x', 1, 'is not supported in a config'],
    ['a: 1\n---\nb: 1', 2, 'Another document'],
    ['a: 1\nb: *base', 2, 'The anchor &base is not defined'],
    ['a: 1\n? [b, c]\n: 2', 2, 'A key must be a scalar'],
    ['a:\u00a01\nb: 2', 1, 'special space'],
    ['```yaml\na: 1', 1, 'Markdown'],
    ['a: 1\nb: “x”', 2, 'Typographic quotes'],
    ['a: 1\n“b”: 2', 2, 'Typographic quotes'],
    ['a: 1\n<<<<<<< HEAD\nb: 2\n=======\nb: 3\n>>>>>>> ours', 2, 'merge conflict marker'],
    ['# nothing', 1, 'The document is empty: write null'],
  ])('reports the error and line for %j', (invalid, line, message) => {
    const assertion = expect(() => yamlFile.read(invalid));
    assertion.toThrow(FormatError);
    assertion.toThrow(expect.objectContaining({ line, message: expect.stringContaining(message) as string }) as Error);
  });
});
