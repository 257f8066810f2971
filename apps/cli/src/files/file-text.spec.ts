import { decodeFile, encodeFile } from './file-text';

const text = '{"name": "grüße 😀",\n"port": 1}\n';
const utf16 = Buffer.from(`\ufeff${text}`, 'utf16le');

describe('decodeFile and encodeFile', () => {
  it.each<[string, Buffer]>([
    ['UTF-8', Buffer.from(text)],
    ['UTF-8 with a byte-order mark', Buffer.from(`\ufeff${text}`)],
    ['CRLF', Buffer.from(text.replaceAll('\n', '\r\n'))],
    ['CR line endings', Buffer.from(text.replaceAll('\n', '\r'))],
    ['UTF-16LE, as written by PowerShell', utf16],
    ['UTF-16BE', Buffer.from(utf16).swap16()],
    ['UTF-16 without a byte-order mark', Buffer.from(text, 'utf16le')],
  ])('round-trips %s', (_description, bytes) => {
    const file = decodeFile(bytes);
    expect(file.text).toBe(text);
    expect(encodeFile(file.text, file)).toEqual(bytes);
  });

  it('reports the position of invalid UTF-8', () => {
    expect(() => decodeFile(Buffer.from('a: 1\nb: grün', 'latin1'))).toThrow(/not UTF-8: found 0xFC at line 2.*Save/);
  });
});
