import { describeNotUtf8 } from '@config-guardian/values';
import { reject } from '../../common/problems/rejected';

type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be';

/** Detects UTF-16, which PowerShell and Excel write, by the byte order mark or a zero byte in the first character. */
function detectEncoding([first, second]: Uint8Array): Encoding {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  return (first === 0xfe && second === 0xff) || (first === 0 && second !== 0) ? 'utf-16be' : 'utf-8';
}

/** Decodes a file and strips its byte order mark. Rejects with `malformed-file` if the encoding is invalid. */
export async function* decodeFile(chunks: AsyncIterable<Buffer>): AsyncGenerator<string, void> {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  let line = 1;
  // Holds the undecoded start until two bytes reveal the encoding, and then the end of the last chunk, for errors.
  let previousBytes: Buffer = Buffer.alloc(0);
  for await (const chunk of chunks) {
    if (!decoder && previousBytes.length + chunk.length < 2) {
      previousBytes = Buffer.concat([previousBytes, chunk]);
      continue;
    }
    const bytes = decoder ? chunk : Buffer.concat([previousBytes, chunk]);
    decoder ??= new TextDecoder(detectEncoding(bytes), { fatal: true });
    let text: string;
    try {
      text = decoder.decode(bytes, { stream: true });
    } catch {
      return rejectEncoding(decoder.encoding, bytes === chunk ? Buffer.concat([previousBytes, chunk]) : bytes, line);
    }
    yield text;
    line += text.split('\n').length - 1;
    // An invalid character may begin in one chunk and end in the next.
    previousBytes = bytes.subarray(-3);
  }
  try {
    const rest = decoder ? decoder.decode() : new TextDecoder('utf-8', { fatal: true }).decode(previousBytes);
    if (rest !== '') yield rest;
  } catch {
    rejectEncoding(decoder?.encoding ?? 'utf-8', previousBytes, line);
  }
}

function rejectEncoding(encoding: string, bytes: Buffer, line: number): never {
  if (encoding !== 'utf-8')
    return reject(
      'malformed-file',
      `The file starts as ${encoding.toUpperCase()} but has invalid bytes after line ${line}. Save it as UTF-8.`,
    );
  // Skip the continuation bytes of a character that began in an earlier chunk.
  const start = bytes.findIndex((byte) => (byte & 0xc0) !== 0x80);
  return reject('malformed-file', describeNotUtf8(bytes.subarray(Math.max(0, start)), line));
}
