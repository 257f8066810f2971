import type { Response } from 'express';
import { randomUUID } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Transform } from 'node:stream';
import { createBrotliDecompress, createGunzip, createInflate } from 'node:zlib';
import { describeNotUtf8 } from '@config-guardian/values';
import { startRequestHash, fingerprintRequest } from '../../common/http/middleware/context.middleware';
import type { ContextRequest } from '../../common/http/request-context';
import { sendContinue } from '../../common/http/server/unreadable-requests';
import { Rejected, reject } from '../../common/problems/rejected';

const maxFileBytes = 1024 ** 3;
const decompressors: ReadonlyMap<string, () => Transform> = new Map<string, () => Transform>([
  ['gzip', createGunzip],
  ['deflate', createInflate],
  ['br', createBrotliDecompress],
]);

/** A request body spooled to disk. The upload is subject to the request timeout, but processing it may take longer. */
export class ReceivedFile {
  private constructor(private readonly path: string) {}

  /** Resolves when the upload is complete, and sets the request's fingerprint, the hash that identifies a retry. */
  static async receive(request: ContextRequest, response: Response, directory: string): Promise<ReceivedFile> {
    const chunks = bodyOf(request);
    sendContinue(request, response);
    const file = new ReceivedFile(join(directory, `received-${randomUUID()}`));
    const hash = startRequestHash(request);
    const handle = await open(file.path, 'wx', 0o600);
    try {
      let bytes = 0;
      for await (const chunk of chunks) {
        bytes += chunk.byteLength;
        if (bytes > maxFileBytes) reject('payload-too-large', tooLargeMessage);
        hash.update(chunk);
        await handle.appendFile(chunk);
      }
    } catch (error) {
      await file.remove();
      throw toRejection(error, request);
    } finally {
      await handle.close();
    }
    fingerprintRequest(request.context, hash);
    return file;
  }

  text(): AsyncGenerator<string, void> {
    return decodeFile(createReadStream(this.path));
  }

  async remove(): Promise<void> {
    await rm(this.path, { force: true });
  }
}

const tooLargeMessage =
  `The file is larger than ${maxFileBytes} bytes. Split it into several files; an import does not touch configs that ` +
  'are not in the file.';

/** Never destroys the request stream, because that would also prevent sending a response. */
function bodyOf(request: ContextRequest): AsyncIterable<Buffer> {
  const { 'content-type': type = '', 'content-encoding': coding = 'identity' } = request.headers;
  if (/^\s*multipart\//i.test(type))
    reject(
      'unsupported-media-type',
      'Send the file as the raw request body, not as a form. For example, use curl --data-binary @FILE.',
    );
  if (coding.toLowerCase() === 'identity') return request.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>;
  const createDecompressor = decompressors.get(coding.toLowerCase());
  if (!createDecompressor)
    return reject('unsupported-media-type', 'The Content-Encoding is not supported. Use gzip, deflate, br or none.');
  const decompressor = createDecompressor();
  request.once('close', () => {
    if (!request.complete) decompressor.destroy(new Error('the request was aborted'));
  });
  return request.pipe(decompressor);
}

function toRejection(error: unknown, request: ContextRequest): unknown {
  if (error instanceof Rejected) return error;
  // The client disconnected.
  if (!request.complete && request.destroyed) return new Rejected('request-timeout');
  const isCompressed = request.headers['content-encoding'] !== undefined;
  const { code = '' } = error as NodeJS.ErrnoException;
  // System errors, such as ENOSPC, are not the client's fault.
  if (!isCompressed || /^E[A-Z]+$/.test(code)) return error;
  return new Rejected('malformed-file', { detail: 'The body could not be decompressed. Check its Content-Encoding.' });
}

type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be';

/** Detects UTF-16, which PowerShell and Excel write, by the byte order mark or a zero byte in the first character. */
function detectEncoding([first, second]: Uint8Array): Encoding {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  return (first === 0xfe && second === 0xff) || (first === 0 && second !== 0) ? 'utf-16be' : 'utf-8';
}

/** Decodes a file and strips its byte order mark. Rejects with `malformed-file` if the encoding is invalid. */
async function* decodeFile(chunks: AsyncIterable<Buffer>): AsyncGenerator<string, void> {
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
