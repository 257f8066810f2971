import * as fc from 'fast-check';
import { parseStored } from '@config-guardian/values';
import { propertiesText } from './properties-text';

/** Parses properties as documented by `java.util.Properties`, assuming one per line and no comments. */
function parseProperties(text: string): Readonly<Record<string, string>> {
  const unescapeText = (part: string): string =>
    part.replace(/\\(?:u([0-9A-F]{4})|(.))/g, (_, code: string | undefined, char: string) =>
      code === undefined
        ? (({ n: '\n', r: '\r', t: '\t', f: '\f' } as Record<string, string>)[char] ?? char)
        : String.fromCharCode(parseInt(code, 16)),
    );
  return Object.fromEntries(
    text
      .split('\n')
      .slice(0, -1)
      .map((line) => {
        const [, name = '', value = ''] = /^((?:[^\\ =:]|\\.)*)[ =:][ \t\f]*(.*)$/.exec(line) ?? [];
        return [unescapeText(name), unescapeText(value)];
      }),
  );
}

describe('propertiesText', () => {
  it('flattens nested values and keeps numbers at full precision', () => {
    const text =
      '{"port":80,"id":9223372036854775807,"none":null,"limits":{"burst":5,"off":{}},"hosts":["a",{"b":true}],"é":"ü"}';
    expect(propertiesText(parseStored(text))).toBe(
      'port=80\nid=9223372036854775807\nnone=\nlimits.burst=5\nlimits.off=\nhosts[0]=a\nhosts[1].b=true\n\\u00E9=\\u00FC\n',
    );
  });

  it('round-trips any string', async () => {
    const texts = fc.string({ unit: fc.constantFrom(...'ab =:#!\\\n\r\tüé🎈') });
    await fc.assert(
      fc.property(fc.dictionary(texts, texts), (input) => {
        expect({ ...parseProperties(propertiesText(input)) }).toEqual({ ...input });
      }),
    );
  });

  it.each([
    ['[1]', 'Only an object can be written as properties.'],
    ['{"a.b":1,"a":{"b":2}}', 'Two values map to the same property, a.b.'],
  ])('rejects %s', (text, message) => expect(() => propertiesText(parseStored(text))).toThrow(message));
});
