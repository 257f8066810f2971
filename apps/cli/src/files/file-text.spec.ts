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
  ])('round-trips %s', (_description, bytes) => {
    const file = decodeFile(bytes);
    expect(file.text).toBe(text);
    expect(encodeFile(file.text, file)).toEqual(bytes);
  });

  it.each<[string, Buffer, number | undefined]>([
    ['ISO-8859-1', Buffer.from('a: 1\nb: grün', 'latin1'), 2],
    ['truncated UTF-16', utf16.subarray(0, -1), 2],
    ['UTF-16 without a byte-order mark', Buffer.from('a: 1', 'utf16le'), undefined],
    ['UTF-32', Buffer.from(Uint32Array.of(0xfeff, 0x31).buffer), undefined],
  ])('rejects %s', (_description, bytes, line) => {
    const error = { message: expect.stringContaining('Save it as UTF-8'), line };
    expect(() => decodeFile(bytes)).toThrow(expect.objectContaining(error));
  });
});
