import type { ContentError } from '../api/content-check';
import type { ImportFormat } from './read-file';
import { readFile } from './read-file';
import { guessTypes, typeBySchema } from './type-values';

const read = (format: ImportFormat, text: string | Uint8Array): string =>
  readFile('app', typeof text === 'string' ? new TextEncoder().encode(text) : text, format).json;

describe('reading an imported file', () => {
  it.each<[ImportFormat, string, string]>([
    ['text', '\ufeffa\r\n\tb', JSON.stringify('\ufeffa\r\n\tb')],
    ['json', '\ufeff{ // c\r\n"id": 9223372036854775807, "s": ",]//",\r\n}', '{"id":9223372036854775807,"s":",]//"}'],
    ['yaml', 'port: 80\r\nmotd: |\r\n  hi\r\n', '{"port":80,"motd":"hi\\n"}'],
    ['toml', '[db]\nport = 80\n', '{"db":{"port":80}}'],
    ['properties', 'db.port : 80\n', '{"db.port":"80"}'],
  ])('reads %s', (format, text, json) => expect(read(format, text)).toBe(json));

  it.each<[ImportFormat, string | Uint8Array, RegExp]>([
    ['json', '{\n/* c\n*/ "a": }', /^app, line 3: /],
    ['json', '[,]', /^app, line 1: /],
    ['yaml', 'a: 1\na: 2\n', /^app, line 2: /],
    ['toml', 'a = 1\na = 2\n', /^app, line 2: /],
    ['yaml', '-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n', /folded.*Text/],
    ['text', Uint8Array.of(0x89, 0x50, 0, 1), /^app: .*Base64/],
  ])('rejects invalid %s, naming the file and the cause', (format, text, message) =>
    expect(() => read(format, text)).toThrow(message),
  );
});

describe('typing the values of a .properties file', () => {
  it('converts the values that the schema or the current content has as another type', async () => {
    const check = (text: string) =>
      Promise.resolve(text.includes('"port":"') ? [{ pointer: '/port', keyword: 'type' } as ContentError] : []);
    const typed = await typeBySchema('{"port":"80","zip":"123","on":"true"}', check, '{"on":true}');
    expect(typed).toBe('{"port":80,"zip":"123","on":true}');
  });

  it('without a schema, converts only values that print back the same', () => {
    expect(guessTypes('{"a":"80","b":"007","c":"1.10","d":"false"}')).toBe('{"a":80,"b":"007","c":"1.10","d":false}');
  });
});
