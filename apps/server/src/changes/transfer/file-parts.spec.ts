import * as fc from 'fast-check';
import { cases } from '../../../../../test/support/runner/cases';
import { jsonTexts } from '../../../../../test/support/common/json-texts';
import { MalformedJson } from '@config-guardian/values';
import { Rejected } from '../../common/problems/rejected';
import { stopJobThreads } from '../../common/threads/jobs';
import { splitFile } from './file-parts';

afterAll(stopJobThreads);

async function* inChunks(text: string, size: number): AsyncGenerator<string, void> {
  for (let at = 0; at < text.length; at += size) yield text.slice(at, at + size);
}

async function read(text: string, size = 7, type = ''): Promise<readonly (readonly [string, string, number])[]> {
  const parts: [string, string, number][] = [];
  for await (const { path, text: value, position } of splitFile(inChunks(text, size), type))
    parts.push([path.join(' / '), value, position.line]);
  return parts;
}

const errorOf = (text: string, type?: string, size = 9): Promise<string> =>
  read(text, size, type).then(
    () => 'none',
    (error: unknown) => {
      if (error instanceof MalformedJson || error instanceof Rejected) return error.message;
      throw error;
    },
  );

it.each([
  ['a YAML line', 'format: 1\nconfigs:\n  a: ', 'x', /^The entry is longer than 16777216 characters, at line 3/],
  ['leading whitespace', '', ' ', /^The file begins with too much whitespace/],
  ['a JSON value', '{"configs": {"a": "', 'x', /^\/configs\/a is longer than 16777216 characters/],
])('stops buffering %s that never ends', async (_name, prefix, filler, message) => {
  let chunksRead = 0;
  async function* endless(): AsyncGenerator<string, void> {
    yield prefix;
    for (const chunk = filler.repeat(1024 ** 2); ; chunksRead++) yield chunk;
  }
  await expect(splitFile(endless(), '').next()).rejects.toMatchObject({
    message: expect.stringMatching(message),
  });
  expect(chunksRead).toBeLessThan(40);
});

describe('a JSON file', () => {
  it('is split into parts regardless of chunk boundaries', async () => {
    const value = fc.record({ name: fc.string({ unit: 'grapheme' }), written: jsonTexts });
    const entries = fc.uniqueArray(value, { selector: ({ name }) => name, maxLength: 6 });
    await fc.assert(
      fc.property(entries, fc.integer({ min: 1, max: 40 }), async (configs, size) => {
        const texts = configs.map(({ name, written }) => `${JSON.stringify(name)} :${written.sent}`);
        const text = `{"format" : 1,\r\n "configs":{${texts.join(' , ')} }\n}\n`;
        const parts = await read(text, size);
        expect(parts.map(([path, value]) => [path, value])).toEqual([
          ['format', '1'],
          ...configs.map(({ name, written }) => [`configs / ${name}`, written.sent]),
        ]);
      }),
      { numRuns: cases(50) },
    );
  });

  it('reports the line of each part in a large file', async () => {
    const configs = Array.from({ length: 5_000 }, (_, n) => `"k${n}":\n{\n"n": ${n}\n}`);
    const parts = await read(`{"configs": {${configs.join(',')}}}`, 1_000);
    expect(parts.map(([, , line]) => line)).toEqual(configs.map((_, n) => 3 * n + 2));
  });

  it.each([
    ['{"format": 1, // ours\n"configs": {}}', 'Comments are not JSON: remove them, at line 1, column 15 (offset 14).'],
    ['{"format": 1\n "configs": {}}', 'A comma is missing before the next value, at line 2, column 2 (offset 14).'],
    [
      '{"configs": {"a": {"x": 1}\n',
      /^The text seems to be truncated: it ends where ',' or '}' is expected, at line 2/,
    ],
    ['{"configs": {"a": "x\n', /^A line break in a string .* at line 1, column 21/],
    ['{"configs": {}} {}', /^Found a second value after the first/],
    ['{"configs": {"a": 1,}}', /^Trailing comma before }: remove it/],
    [
      'key,port\ncheckout,8080\n',
      'Expected a config file in JSON (starting with {) or YAML, but found "k", at line 1, column 1 (offset 0).',
    ],
    ['{configs: 1}', /^Field names need double quotes, at line 1, column 2/],
  ])('reports the syntax error in %j', async (text, expected) =>
    expect(await errorOf(text)).toEqual(typeof expected === 'string' ? expected : expect.stringMatching(expected)),
  );
});

const yaml = `# Ours
%YAML 1.2
---
format: 1
project: shop   # the first

schemas:
    any: true
configs:
  # The first.
  Admin:
    schema: any
    content: &it
    - 1
    -

      two: |
        a

        # no comment
  "checkout":
    {schema: any, content: *it}
  ? pay
  : schema: any
...
`;
const expectedParts = [
  ['format', '1', 4],
  ['project', '"shop"', 5],
  ['schemas / any', 'true', 8],
  ['configs / Admin', '{"schema":"any","content":[1,{"two":"a\\n\\n# no comment\\n"}]}', 11],
  ['configs / checkout', '{"schema":"any","content":[1,{"two":"a\\n\\n# no comment\\n"}]}', 21],
  ['configs / pay', '{"schema":"any"}', 23],
];

describe('a YAML file', () => {
  it.each([1, 2, 13, 1000])('is split into parts with chunks of %i characters', async (size) => {
    expect(await read(yaml, size)).toEqual(expectedParts);
    expect(await read(yaml.replaceAll('\n', '\r\n'), size)).toEqual(expectedParts);
  });

  it('may have inline sections and an indented root', async () => {
    expect(await read('  configs: {a: {schema: s, content: 1.0}}\n  schemas: {}\n  format: 1\n')).toEqual([
      ['configs / a', '{"schema":"s","content":1.0}', 1],
      ['format', '1', 3],
    ]);
    expect(await read('configs:\nformat: 1')).toEqual([['format', '1', 2]]);
  });

  it.each([
    ['closing brackets aligned with their key', 'configs:\n  a: {\n    x: [\n      1\n    ]\n  }\n  b: 2\n'],
    ['a flow-style section', 'configs: {\n  a: {x: [1]},\n  b: 2\n}\n'],
    ['an anchor outside the sections', 'project: &it 2\nconfigs:\n  a: {x: [1]}\n  b: *it\n'],
    ['comments after document markers', '--- # ours\nconfigs:\n  a: {x: [1]}\n  b: 2\n... # the end\n'],
    ['block scalars that look like entries', 'configs:\n  a: {x: [1]}\n  b: 2\n  c: |\n    d: 1\n     }\n    # e\n'],
  ])('may have %s', async (_name, text) => {
    const parts = (await read(text)).map(([path, value]) => [path, value]);
    expect(parts.filter(([path]) => path !== 'project')).toEqual([
      ['configs / a', '{"x":[1]}'],
      ['configs / b', '2'],
      ...(text.includes('|') ? [['configs / c', String.raw`"d: 1\n }\n# e\n"`]] : []),
    ]);
  });

  it.each([
    ['format: 1\n...\nformat: 1\n', /^Only one YAML document is allowed, but another one starts, at line 3\.$/],
    ['configs:\n  a: {x: [1]\n  b: 2\n', /^An earlier { or \[ is not closed, at line 3, column 1\.$/],
    ['configs:\n  a: "x\n  b: 2\n', /^An earlier quoted string is not closed, at line 3, column 1\.$/],
    ['configs:\n  a: {\n  }, b: yes\n', /, at line 3, column 4\.$/],
    ['format: 1\nconfigs:\n  a:\n    content: yes\n', /^yes is true in some YAML parsers .* at line 4, column 14\.$/],
    ['format: 1\nconfigs:\n  a: {\n  b: 1\n', /at line \d/],
    ['format: 1\n---\nformat: 1\n', /^Only one YAML document is allowed, but another one starts, at line 2\.$/],
    ['configs:\n- a\n', /^Expected a mapping such as name: value, at line 2\.$/],
    ['format: 1project: shop', /curl -d/],
    ['format:\u00a01\n', /^Found the special space U\+00A0: .* at line 1, column 1\.$/],
    ['format: 1\nconfigs:\n  a: “x”\n', /^Typographic quotes are part of the string .* at line 3, column \d+\.$/],
    ['format: 1\n<<<<<<< HEAD\n', /^Unresolved merge conflict marker: .* at line 2\.$/],
    ['configs:\n  a:\n    x: 1\n=======\n    x: 2\n>>>>>>> b\n', /^Unresolved merge conflict marker.* at line 4\.$/],
    ['configs:\n\ta: 1\n', /^YAML must be indented with spaces, but found a tab, at line 2/],
  ])('reports the syntax error in %j', async (text, expected) => expect(await errorOf(text)).toMatch(expected));
});

describe('YAML anchors', () => {
  const configs = (count: number, letters: number): string =>
    Array.from({ length: count }, (_, n) => `  k${n}: &a${n} {text: ${'x'.repeat(letters)}}\n`).join('');

  it('are available to all later entries', async () => {
    const parts = await read(`configs:\n${configs(400, 2_000)}  last: [*a0, *a300]\n`, 100_000);
    expect(parts.at(-1)?.[1]).toBe(
      `[${Array(2)
        .fill(`{"text":"${'x'.repeat(2_000)}"}`)
        .join(',')}]`,
    );
  });

  it('are retained up to a size limit, which the error reports', async () => {
    const text = `configs:\n${configs(18, 1_000_000)}  last: [*a0, *a17]\n`;
    expect(await errorOf(text, '', 100_000)).toMatch(/^The anchors above are too large to keep &a17: .* line 20/);
  });
});

describe('file format detection', () => {
  it('uses the content, and the media type if the content is ambiguous', async () => {
    expect(await read(' \n{"format":1}', 3, 'application/yaml')).toEqual([['format', '1', 2]]);
    expect(await read('format: 1', 3, 'application/json')).toEqual([['format', '1', 1]]);
    expect(await errorOf('[1]', 'application/json')).toContain('in JSON (starting with {)');
    expect(await errorOf('[1]', 'text/yaml')).toContain('mapping');
    expect(await errorOf(' \n')).toBe('The file is empty.');
  });
});
