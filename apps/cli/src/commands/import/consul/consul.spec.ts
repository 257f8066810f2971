import Ajv from 'ajv';
import * as fc from 'fast-check';
import { consulEntries, parseConsulMap } from '@config-guardian/protocols';
import { findSecretReferences, type JsonValue } from '@config-guardian/values';
import { cases } from '../../../../../../test/support/runner/cases';
import { renderDocument } from '../../../agent/consul/render-document';
import { toFolderFiles } from '../folder-files';
import { toConfigSet } from '../verification';
import { type ConsulPair, parseConsulExport } from './consul-export';
import { type CutTree, cutTree } from './cut-tree';
import { compareWithConsul } from './verify-consul';

const pair = (key: string, value: string | Buffer, fields: Partial<ConsulPair> = {}): ConsulPair => ({
  key,
  value: Buffer.from(value),
  flags: '0',
  isLock: false,
  ...fields,
});
const pairsOf = (values: Readonly<Record<string, string>>) =>
  Object.entries(values).map(([key, value]) => pair(key, value));
const contentsOf = ({ configs }: CutTree) => new Map(configs.map(({ key, content }) => [key, content]));

describe('parseConsulExport', () => {
  it("reads an export and the API's response, with 64-bit flags", () => {
    const text = `[{"key": "a", "flags": 18446744073709551615, "value": "YQ=="}, {"key": "l", "flags": 3304740253564472344, "value": ""},
      {"Key": "s", "Flags": 0, "Value": null, "Session": "1"}]`;

    expect(parseConsulExport(text)).toEqual([
      pair('a', 'a', { flags: '18446744073709551615' }),
      pair('l', '', { flags: '3304740253564472344', isLock: true }),
      pair('s', '', { isLock: true }),
    ]);
  });

  it.each([
    ['{"key": "a"}', 1, 'a JSON array'],
    ['[\n{"key": "a", "value": ""},\n{"key": "b", "val', 3, 'string'],
    ['[\n1]', 2, 'Entry 1 must be an object'],
    ['[{"key": "a",\n"value": "not base64"}]', 2, '(a) has a value that is not Base64'],
    ['[\n{"key": "a"}]', 2, '(a) has no value'],
    ['[{"key": "a", "value": "",\n"flags": -1}]', 2, 'unsigned integer'],
    ['[{"key": "a", "value": ""},\n{"key": "a", "value": ""}]', 2, 'Entry 2 repeats the key a'],
  ])('rejects %j at line %d', (text, line, message) => {
    expect(() => parseConsulExport(text)).toThrow(
      expect.objectContaining({ line, message: expect.stringContaining(message) as string }) as Error,
    );
  });
});

describe('cutTree', () => {
  it('cuts at the depth, and types only the values that print back the same', () => {
    const values = {
      'c/a,dev/n': '5',
      'c/a,dev/v': '1.10',
      'c/a,dev/l/0': 'true',
      'c/a,dev/l/1': '007',
      'c/b/data': 'x: 1\n',
      top: '1',
    };

    expect(Object.fromEntries(contentsOf(cutTree(pairsOf(values), { depth: 2 })))).toEqual({
      'c.a-dev': { n: 5, v: '1.10', l: [true, '007'] },
      'c.b.data': { x: 1 },
      top: 1,
    });
  });

  it('produces configs and a map from which the agent serves the same keys and bytes', async () => {
    const part = fc.constantFrom('a', 'A', 'a,b', 'a-b', '0', '1', '', '__proto__', '$secret', 'é', 'x.y');
    const key = fc.array(part, { minLength: 1, maxLength: 4 }).map((parts) => parts.join('/'));
    const value = fc.constantFrom(
      '',
      '1',
      '-0',
      '1.0',
      '1e3',
      'true',
      'null',
      ' a',
      '{"a":1}',
      'a: 1\nb: 2\n',
      'a\r\nb',
    );
    const tree = fc.uniqueArray(
      fc.tuple(
        key.filter((text) => /^[^/]/.test(text)),
        value,
      ),
      { minLength: 1, maxLength: 12, selector: ([name]) => name },
    );
    await fc.assert(
      fc.property(tree, fc.nat(3), (entries, depth) => {
        const result = cutTree(
          entries.map(([name, text]) => pair(name, text)),
          { depth },
        );
        const map = parseConsulMap(result.map.map((mapping) => ({ ...mapping })));
        const served = consulEntries(toConfigSet(contentsOf(result)), map, renderDocument);

        expect(new Map(served.map((entry) => [entry.key, entry.value]))).toEqual(new Map(entries));
        expect(
          cutTree(
            entries.map(([name, text]) => pair(name, text)),
            { depth },
            new Map(result.configs.map((config) => [config.source, config.key])),
            result.entryForms,
          ),
        ).toEqual(result);
        expect(new Set(result.configs.map((config) => config.key.toLowerCase())).size).toBe(result.configs.length);
        expect(result.configs.flatMap(({ content }) => [...findSecretReferences(content)])).toEqual([]);
      }),
      { numRuns: cases(50) },
    );
  });

  it.each([
    ['a/motd', 'hello', 'hello\nworld'],
    ['a/motd', 'hello\nworld', 'hello'],
    ['a/data', 'cache: off\nport: 1\n', 'cache: false\nport: 1\n'],
    ['a/limits', 'burst: 5\nrate: 2\n', 'rate: 2\n'],
    ['top', 'auto', '5'],
    ['top', '5', 'a\nb'],
  ])('lets a running agent serve %s after it changes from %j to %j', (key, before, after) => {
    const { map, entryForms } = cutTree([pair(key, before)], { depth: 1 });
    const result = cutTree([pair(key, after)], { depth: 1 }, undefined, entryForms);

    expect(result.map).toEqual(map);
    expect(consulEntries(toConfigSet(contentsOf(result)), map, renderDocument)).toEqual([{ key, value: after }]);
  });

  it.each<Readonly<Record<string, string>>[]>([
    [
      { 'a/version': '1.7', 'a/db/tls': 'true', 'a/tag': 'a1' },
      { 'a/version': '2.0.1', 'a/db/tls': 'auto', 'a/tag': '48' },
    ],
    [
      { 'a/brokers/0': 'x', 'a/brokers/1': 'y', 'a/brokers/2': 'z' },
      { 'a/brokers/0': 'x', 'a/brokers/2': 'z' },
    ],
    [{ timeout: '30' }, { timeout: '30s' }],
    [{ 'a/app.properties': 'timeout=30\n' }, { 'a/app.properties': 'timeout=30s\n' }],
  ])('proposes a schema for %j that accepts %j', (before, after) => {
    const first = cutTree(pairsOf(before), { depth: 1 });
    const [next] = cutTree(pairsOf(after), { depth: 1 }, undefined, first.entryForms).configs;
    const schema = toFolderFiles('consul', first).files.get(`.import/schemas/${next?.key}.json`);
    const ajv = new Ajv({ strict: false, validateSchema: false });

    expect(ajv.validate(JSON.parse(String(schema)) as object, next?.content)).toBe(true);
  });

  it('reports what it skips or cannot serve exactly', () => {
    const { notes } = cutTree(
      [
        ...pairsOf({ 'a/': '', 'a/b': '1', 'a/b/c': '2', 'A/x': '1', 'tmp/x': '1' }),
        pair('a/logo', Buffer.from([0xff])),
        pair('a/marked', '1', { flags: '42' }),
        pair('locks/leader', '', { isLock: true }),
      ],
      { depth: 1, exclude: ['tmp'] },
    );

    expect(notes.map(({ kind, subject, message }) => `${kind} ${subject} ${message}`)).toEqual(
      [
        /^skipped a\/logo .*binary/,
        /^warning a\/marked .*flags 42/,
        /^skipped locks\/leader .*lock/,
        /^decision tmp\/x .*--exclude/,
        /^warning a\/b .*both a value and a folder/,
        /^warning a\/ Imported as a-2.*collides with that of A\//,
        /^decision a\/ .*folder key/,
        /^warning a\/logo .*hides/,
      ].map((pattern) => expect.stringMatching(pattern) as string),
    );
  });
});

describe('compareWithConsul', () => {
  const imported = pairsOf({ 'a/x': '1', 'a/y': '2', 'b/data': 'x:   [1]\n' });
  const tree = cutTree(imported, { depth: 1 });
  const compare = (pairs: readonly ConsulPair[], changes: Readonly<Record<string, JsonValue>> = {}) =>
    compareWithConsul(
      pairs,
      new Map([...contentsOf(tree), ...Object.entries(changes)]),
      tree.map,
      () => true,
    ).differences.map(({ kind, path }) => `${kind} ${path}`);

  it('accepts a document in another layout, and a lock that stays in Consul', () => {
    expect(compare([...imported, pair('leader', '', { isLock: true })])).toEqual([]);
  });

  it('reports a config that the map does not serve', () => {
    const { exceptions } = compareWithConsul(imported, contentsOf(tree).set('mail', {}), tree.map, () => true);

    expect(exceptions).toEqual([expect.stringMatching(/consulKeys.*: mail\./)]);
  });

  it('finds changed values, and keys on one side only', () => {
    expect(compare(imported, { a: { x: 2, z: 1 }, 'b.data': { x: ['1'] } })).toEqual([
      'changed a/x',
      'missing a/y',
      'extra a/z',
      'changed b/data',
    ]);
  });

  it('does not pass secrets, flags, binary values or locks that the agent would hide', () => {
    const pairs = [
      pair('a/x', '1', { flags: '1' }),
      ...imported.slice(1),
      pair('a/lock', '', { isLock: true }),
      pair('c', '\0'),
    ];

    expect(compare(pairs, { a: { x: 1, y: { $secret: 'y' } } })).toEqual([
      'missing a/lock',
      'secret a/y',
      'missing c',
      'missing a/x (flags)',
    ]);
  });
});
