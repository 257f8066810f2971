import type { Response } from 'express';
import { randomUUID } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Transform } from 'node:stream';
import { createBrotliDecompress, createGunzip, createInflate } from 'node:zlib';
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { describeInvalidText } from '../../common/http/invalid-text';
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

/**
 * Decodes UTF-8, or the encoding that a byte-order mark names, and removes that mark. The first chunk of a file on disk
 * holds all of the mark.
 */
async function* decodeFile(chunks: AsyncIterable<Buffer>): AsyncGenerator<string, void> {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  let line = 1;
  const decode = (bytes: Buffer, stream: boolean): string => {
    decoder ??= new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { fatal: true });
    try {
      return decoder.decode(bytes, { stream });
    } catch {
      return reject('malformed-file', describeInvalidText(bytes, decoder.encoding, line));
    }
  };
  for await (const chunk of chunks) {
    const text = decode(chunk, true);
    yield text;
    line += text.split('\n').length - 1;
  }
  // This fails if the file ends in the middle of a character.
  decode(Buffer.alloc(0), false);
}
