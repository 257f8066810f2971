import fc from 'fast-check';
import { gzipSync } from 'node:zlib';
import { cases } from '../../../../test/support/runner/cases';
import { describeNotUtf8 } from './not-utf8';

const utf16 = (text: string, mark: string): Buffer => Buffer.from(mark + text, 'utf16le');
const utf32 = (text: string): Buffer =>
  Buffer.from(Uint32Array.from([...text], (char) => char.codePointAt(0) ?? 0).buffer);

it.each<[string, Buffer, string]>([
  ['a Windows code page', Buffer.from('{\n"a":"caf\xe9"}', 'latin1'), 'found 0xE9 at line 2, byte 9 (offset 10)'],
  ['a truncated character', Buffer.from([0x22, 0xc3, 0xa9, 0xe2, 0x82, 0x22]), '0xE2 at line 1, byte 4 (offset 3)'],
  [
    'a character truncated by the end of the body',
    Buffer.from([0x22, 0xe2, 0x82]),
    '0xE2 at line 1, byte 2 (offset 1)',
  ],
  [
    'an invalid byte after a replacement character',
    Buffer.from([0xef, 0xbf, 0xbd, 0x0a, 0xff]),
    '0xFF at line 2, byte 1 (offset 4)',
  ],
  ['a single invalid byte', Buffer.from([0xff]), '0xFF at line 1, byte 1 (offset 0)'],
  ['UTF-16 as Windows saves it', utf16('{"a":1}', '\ufeff'), 'UTF-16, at least from line 1 on'],
  ['UTF-16 without a BOM', utf16('{"a":"\ud83d\ude00"}', ''), 'UTF-16, at least from line 1 on'],
  ['big-endian UTF-16', utf16('{"a":1}', '\ufeff').swap16(), 'UTF-16, at least from line 1 on'],
  ['UTF-32', utf32('\ufeff{"a":1}'), 'UTF-32, at least from line 1 on'],
  ['UTF-32 without a BOM', utf32('{"a":"é"}'), 'UTF-32, at least from line 1 on'],
  ['big-endian UTF-32', utf32('\ufeff{"a":1}').swap32(), 'UTF-32, at least from line 1 on'],
  [
    'UTF-16 within UTF-8',
    Buffer.concat([Buffer.from('{"content":\n'), utf16('{}', '\ufeff'), Buffer.from('}')]),
    'UTF-16, at least from line 2 on',
  ],
])('reports the encoding and position for %s', (_what, bytes, expected) => {
  expect(describeNotUtf8(bytes)).toContain(expected);
  expect(describeNotUtf8(bytes)).toContain('Save the file as UTF-8.');
});

it('names the missing header for a gzipped body', () => {
  expect(describeNotUtf8(gzipSync('{"a":1}'))).toBe(
    'The body is compressed with gzip: add the header "Content-Encoding: gzip".',
  );
});

it('reports the offset at which a decoder fails', () => {
  const bytes = fc.constantFrom(0x61, 0x7f, 0x80, 0x90, 0xa0, 0xbf, 0xc1, 0xc3, 0xe0, 0xe2, 0xed, 0xf0, 0xf4, 0xf5);
  const isValidUtf8 = (text: Buffer): boolean => Buffer.from(text.toString()).equals(text);
  const property = fc.property(fc.array(bytes, { minLength: 1, maxLength: 8 }), (input) => {
    const whole = Buffer.from(input);
    if (isValidUtf8(whole)) return;
    const offset = Number(/offset (\d+)/.exec(describeNotUtf8(whole))?.[1]);
    expect(isValidUtf8(whole.subarray(0, offset))).toBe(true);
    const next = [1, 2, 3, 4].map((length) => whole.subarray(offset, offset + length));
    expect(next.some((each) => isValidUtf8(each) && offset + each.length <= whole.length)).toBe(false);
  });
  fc.assert(property, { numRuns: cases(200) });
});
