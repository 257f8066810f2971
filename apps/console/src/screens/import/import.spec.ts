import type { ContentError } from '../../api/content-check';
import { isOtherThanJson, suggestFormat } from './pasted-text';
import { type ImportFormat, inferSchemaOf, readFile, typeValues } from './read-file';

const read = (format: ImportFormat, text: string | Uint8Array): string =>
  readFile('app', typeof text === 'string' ? new TextEncoder().encode(text) : text, format).json;

describe('reading an imported file', () => {
  it.each<[ImportFormat, string, string]>([
    ['text', '\ufeffa\r\n\tb', JSON.stringify('\ufeffa\r\n\tb')],
    ['json', '\ufeff{ // c\r\n"id": 9223372036854775807, "s": ",]//",\r\n}', '{"id":9223372036854775807,"s":",]//"}'],
    ['yaml', 'port: 80\r\nmotd: |\r\n  hi\r\n', '{"port":80,"motd":"hi\\n"}'],
    ['toml', '[db]\nport = 80\n', '{"db":{"port":80}}'],
    ['env', 'export PORT=80\r\nMOTD="a b" # c\r\n', '{"PORT":"80","MOTD":"a b"}'],
    ['env-expanded', 'A=1\nB=${A}', '{"A":"1","B":"1"}'],
    ['env-literal', 'A=1\nB=${A}', '{"A":"1","B":"${A}"}'],
    ['properties', 'db.port : 80\n', '{"db.port":"80"}'],
  ])('reads %s', (format, text, json) => expect(read(format, text)).toBe(json));

  it.each<[ImportFormat, string | Uint8Array, RegExp]>([
    ['json', '{\n/* c\n*/ "a": }', /^app, line 3: /],
    ['json', '[,]', /^app, line 1: /],
    ['yaml', 'a: 1\na: 2\n', /^app, line 2: /],
    ['env', 'A=1\nB\n', /^app, line 2: /],
    ['env', 'A=1\nB=${A}\n', /^app, line 2: .*Select the .env format that expands/],
    ['toml', 'a = 1\nb =\n', /^app, line 2: /],
    ['toml', 'a = 1\na = 2\n', /^app, line 2: /],
    ['yaml', '-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n', /folded.*Text/],
    ['text', Uint8Array.of(0x89, 0x50, 0, 1), /^app, line 1: .*Base64/],
  ])('rejects invalid %s, naming the file and the cause', (format, text, message) =>
    expect(() => read(format, text)).toThrow(message),
  );
});

describe('pasted text', () => {
  it.each<[string, ImportFormat | undefined]>([
    ['# shop\r\n  port: 80\r\n  url: http://a?b=c', 'yaml'],
    ['---\n- a\n', 'yaml'],
    ['\n// shop\n{"port": 80}', 'json'],
    ['[\n1]', 'json'],
    ['name = "shop"\n[db]\nport = 80', 'toml'],
    ['export port=80\nMOTD="a\nb" # c', 'env'],
    ['! shop\ndb.hosts[0] = a, b\nport=80', 'properties'],
    ['dir=C:\\tmp', undefined],
    ['port=80 \nhost=db', undefined],
    ['db.port=80\nname="shop"', undefined],
    ['port=80 # HTTP', undefined],
    ['port=80\nThanks, Ada', undefined],
    ['server {\n  listen 80;\n}', undefined],
  ])('%j implies the format %s', (text, format) => expect(suggestFormat(text)).toBe(format));

  it.each([
    ['port: 80\nhost: db', true],
    ['# shop\nport=80\nname="shop"', true],
    ['"port": 80,\n"host": "db"', false],
    ['{\n"port": 80}', false],
    ['host=db\n', false],
  ])('%j is taken from the JSON editor: %s', (text, isTaken) => expect(isOtherThanJson(text)).toBe(isTaken));
});

describe('typing the values of a .env or .properties file', () => {
  it('converts the values that the schema or the current content has as another type', async () => {
    const check = (text: string) =>
      Promise.resolve(text.includes('"port":"') ? [{ pointer: '/port', keyword: 'type' } as ContentError] : []);
    const typed = await typeValues('{"port":"80","zip":"123","on":"true"}', check, '{"on":true}');
    expect(typed).toBe('{"port":80,"zip":"123","on":true}');
  });

  it('keeps the secret references of the current content', async () => {
    const typed = await typeValues('{"host":"b"}', () => Promise.resolve([]), '{"host":"a","pin":{"$secret":"pin"}}');
    expect(typed).toBe('{"host":"b","pin":{"$secret":"pin"}}');
  });

  it('without a schema, converts only values that print back the same', () => {
    const file = readFile('.env', new TextEncoder().encode('a=80\nb=007\nc=1.10\nd=false\ne=${HOME}\n'), 'env');
    expect(file.warnings).toEqual([expect.stringMatching(/^\.env, line 5: /)]);
    expect(JSON.parse(inferSchemaOf(file))).toMatchObject({
      properties: { a: { type: 'number' }, b: { type: 'string' }, c: { type: 'string' }, d: { type: 'boolean' } },
    });
  });
});
