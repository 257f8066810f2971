import type { Response } from 'express';
import { randomUUID } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Transform } from 'node:stream';
import { createBrotliDecompress, createGunzip, createInflate } from 'node:zlib';
import { beginHash, markRequest } from '../common/http/middleware/context.middleware';
import type { ContextRequest } from '../common/http/request-context';
import { askForBody } from '../common/http/unreadable-requests';
import { Rejected, reject } from '../common/problems/rejected';
import { textOf } from './file-text';

const mostBytes = 1024 ** 3;
const codings: ReadonlyMap<string, () => Transform> = new Map<string, () => Transform>([
  ['gzip', createGunzip],
  ['deflate', createInflate],
  ['br', createBrotliDecompress],
]);

/** A request body spooled to disk. The upload is subject to the request timeout, but processing it may take longer. */
export class ReceivedFile {
  private constructor(private readonly path: string) {}

  /** Resolves when the upload is complete, and sets the request's fingerprint. */
  static async of(request: ContextRequest, response: Response, directory: string): Promise<ReceivedFile> {
    const chunks = bodyOf(request);
    askForBody(request, response);
    const file = new ReceivedFile(join(directory, `received-${randomUUID()}`));
    const hash = beginHash(request);
    const handle = await open(file.path, 'wx', 0o600);
    try {
      let bytes = 0;
      for await (const chunk of chunks) {
        bytes += chunk.byteLength;
        if (bytes > mostBytes) reject('payload-too-large', tooLarge);
        hash.update(chunk);
        await handle.appendFile(chunk);
      }
    } catch (error) {
      await file.remove();
      throw refusalOf(error, request);
    } finally {
      await handle.close();
    }
    markRequest(request.context, hash);
    return file;
  }

  text(): AsyncGenerator<string, void> {
    return textOf(createReadStream(this.path));
  }

  async remove(): Promise<void> {
    await rm(this.path, { force: true });
  }
}

const tooLarge =
  `The file is larger than ${mostBytes} bytes. Split it into several files; an import does not touch configs that ` +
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
  const unpack = codings.get(coding.toLowerCase());
  if (!unpack)
    return reject('unsupported-media-type', 'The Content-Encoding is not supported. Use gzip, deflate, br or none.');
  const unpacked = unpack();
  request.once('close', () => {
    if (!request.complete) unpacked.destroy(new Error('the request was aborted'));
  });
  return request.pipe(unpacked);
}

function refusalOf(error: unknown, request: ContextRequest): unknown {
  if (error instanceof Rejected) return error;
  // The client disconnected.
  if (!request.complete && request.destroyed) return new Rejected('request-timeout');
  const isPacked = request.headers['content-encoding'] !== undefined;
  const { code = '' } = error as NodeJS.ErrnoException;
  // Disk errors are not the client's fault.
  if (!isPacked || /^E[A-Z]+$/.test(code)) return error;
  return new Rejected('malformed-file', { detail: 'The body could not be decompressed. Check its Content-Encoding.' });
}
