import * as fc from 'fast-check';
import { isSameJsonValue, type JsonValue } from '@config-guardian/values';
import { cases } from '../../../../test/support/runner/cases';
import { yamlFile } from './yaml-file';

type Fields = Record<string, JsonValue>;

const chart = `# Default values.
image:
    repository: "registry.example.com/shop"   # mirrored
    tag: v1.2.3

resources: {}
# limits:
#   cpu: 100m

env:
-   name: LOG   # of the server
    value: info
-   name: 'MODE'
    value: >-
        slow and
        steady

hosts: [a.example.com, 'b.example.com']
script: |
    set -e

    run
common: &common {retries: 3, wait: 5s}
mail:
    <<: *common
    port: 25
queue: *common
`;

/** Applies a change and returns the removed (-) and added (+) lines. */
function diffOf(change: (value: Fields) => void, text = chart): readonly string[] {
  const value = yamlFile.read(text) as Fields;
  change(value);
  const edited = yamlFile.edit(text, value);
  expect(yamlFile.read(edited)).toEqual(value);
  const [before, after] = [text.split('\n'), edited.split('\n')];
  let start = 0;
  while (start < before.length && before[start] === after[start]) start++;
  let end = 0;
  while (end < Math.min(before.length, after.length) - start && before.at(-1 - end) === after.at(-1 - end)) end++;
  return [
    ...before.slice(start, before.length - end).map((line) => `-${line}`),
    ...after.slice(start, after.length - end).map((line) => `+${line}`),
  ];
}

const asObject = (value: JsonValue | undefined): Fields => value as Fields;
const asArray = (value: JsonValue | undefined): JsonValue[] => value as JsonValue[];

describe('yamlFile.edit', () => {
  it.each<[string, (value: Fields) => void, readonly string[]]>([
    ['replaces one value', (value) => (asObject(value['image'])['tag'] = 'v2'), ['-    tag: v1.2.3', '+    tag: v2']],
    [
      'keeps quotes and the trailing comment',
      (value) => (asObject(value['image'])['repository'] = 'shop'),
      ['-    repository: "registry.example.com/shop"   # mirrored', '+    repository: "shop"   # mirrored'],
    ],
    ['adds a field', (value) => (asObject(value['image'])['pull'] = 'Always'), ['+    pull: Always']],
    [
      "adds nested fields with the file's indentation",
      (value) => (asObject(value['image'])['auth'] = { user: 'shop', groups: ['a', { b: 1 }] }),
      ['+    auth:', '+        user: shop', '+        groups:', '+          - a', '+          - b: 1'],
    ],
    ['removes a field', (value) => delete asObject(value['image'])['tag'], ['-    tag: v1.2.3']],
    [
      'fills an empty mapping',
      (value) => (value['resources'] = { cpu: 1 }),
      ['-resources: {}', '+resources:', '+    cpu: 1'],
    ],
    [
      'adds an item',
      (value) => asArray(value['env']).splice(1, 0, { name: 'no', value: null }),
      ['+- name: "no"', '+  value: null'],
    ],
    [
      'removes the first item without touching the others',
      (value) => asArray(value['env']).shift(),
      ['--   name: LOG   # of the server', '-    value: info'],
    ],
    [
      'empties a list',
      (value) => (value['env'] = []),
      [
        '-env:',
        '--   name: LOG   # of the server',
        '-    value: info',
        "--   name: 'MODE'",
        '-    value: >-',
        '-        slow and',
        '-        steady',
        '+env: []',
      ],
    ],
    [
      'edits a flow sequence in place',
      (value) => (value['hosts'] = ['a.example.com', 'c, d', 'e']),
      ["-hosts: [a.example.com, 'b.example.com']", "+hosts: [a.example.com, 'c, d', e]"],
    ],
    ['changes a line of a block scalar', (value) => (value['script'] = 'set -e\n\nstop\n'), ['-    run', '+    stop']],
    [
      'expands an alias that must differ from its anchor',
      (value) => (value['queue'] = { retries: 3, wait: '9s' }),
      ['-queue: *common', '+queue:', '+    retries: 3', '+    wait: "9s"'],
    ],
    ['overrides a merged field', (value) => (asObject(value['mail'])['retries'] = 1), ['+    retries: 1']],
    [
      'expands a merge when one of its fields is removed',
      (value) => delete asObject(value['mail'])['wait'],
      ['-    <<: *common', '-    port: 25', '+    port: 25', '+    retries: 3'],
    ],
  ])('%s', (_, change, lines) => {
    expect(diffOf(change)).toEqual(lines);
  });

  it('handles names and strings that have a special meaning in YAML', () => {
    const special = { '<<': 1, ' x\ny': 2, '- a': 3, 'a: b': 4, '80': 5, '? x': 6, '': 7 };
    for (const [name, value] of Object.entries(special)) {
      expect(diffOf((all) => (all[name] = value)).length).toBe(1);
      expect(diffOf((all) => (asObject(all['common'])[name] = value)).length).toBeGreaterThan(0);
      expect(diffOf((all) => (asObject(all['image'])['tag'] = name)).length).toBeGreaterThan(0);
    }
  });

  it.each([' a\n', '\n', 'a\n\n', '\ta', '  a\n b', '', '#', '\u00a0', '\u2028'])(
    'round-trips the string %j',
    (text) => {
      for (const before of ['old\n', '|\n  old\n', '"old"', '{a: 1}\n', '- 1\n'])
        expect(yamlFile.read(yamlFile.edit(before, text))).toBe(text);
      expect(yamlFile.read(yamlFile.edit('a: old', { a: text }))).toEqual({ a: text });
    },
  );

  it('produces the new value and keeps all other lines, for any change', async () => {
    const name = fc.constantFrom('a', 'b', 'c', 'no', 'x y', '');
    const { value } = fc.letrec<{ value: JsonValue; some: JsonValue }>((tie) => ({
      some: fc.oneof(fc.constantFrom(1, true, null, 'text', 'a\nb\n', ' ', '#x', '[', 'a: b'), tie('value')),
      value: fc.oneof(
        { maxDepth: 3 },
        fc.array(tie('some'), { maxLength: 4 }),
        fc.dictionary(name, tie('some'), { maxKeys: 4 }),
      ),
    }));
    const style = fc.constantFrom<(text: string) => string>(
      (text) => text,
      (text) => text.replace(/(?<=[^\n|>-])\n/g, ' # why\n'),
      (text) => text.replace(/\n$/, ''),
      (text) => `# first\n\n${text}\n# last\n`,
    );
    const property = fc.property(value, value, style, (before, after, styled) => {
      const text = styled(yamlFile.write(before));
      let parsed: JsonValue;
      try {
        parsed = yamlFile.read(text);
      } catch {
        return;
      }
      expect(isSameJsonValue(yamlFile.read(yamlFile.edit(text, after)), after)).toBe(true);
      const both = yamlFile.edit(yamlFile.write({ first: parsed, second: 1 }), { first: parsed, second: after });
      expect(both.startsWith(yamlFile.write({ first: parsed }))).toBe(true);
    });
    await fc.assert(property, { numRuns: cases(50) });
  });
});
