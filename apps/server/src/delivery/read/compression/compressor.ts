import { promisify } from 'node:util';
import type { Transform } from 'node:stream';
import { brotliCompress, constants, createBrotliCompress, createGzip, gzip } from 'node:zlib';
import type { Coding } from './accepted-codings';

const brotli = (quality: number) => ({ params: { [constants.BROTLI_PARAM_QUALITY]: quality } });

/** Higher levels take much longer and barely reduce the size. */
const cachedOptions = { br: brotli(5), gzip: { level: 6 } } as const;
const streamingOptions = { br: brotli(1), gzip: { level: 1 } } as const;

const [gzipAsync, brotliAsync] = [promisify(gzip), promisify(brotliCompress)];

const compressors: Readonly<Record<Coding, (body: Buffer) => Promise<Buffer>>> = {
  br: (body) => brotliAsync(body, cachedOptions.br),
  gzip: (body) => gzipAsync(body, cachedOptions.gzip),
};

/** Creates a fast compression stream for bodies that are not cached, and so are compressed again for each client. */
export const createCompressionStream = (coding: Coding): Transform =>
  coding === 'br' ? createBrotliCompress(streamingOptions.br) : createGzip(streamingOptions.gzip);

/**
 * Compresses in the thread pool, one body at a time. The Raft log's fsync shares those few threads, and compression
 * must not delay a write.
 */
export class Compressor {
  #pendingJobs = 0;
  #lastJob: Promise<unknown> = Promise.resolve();

  get isBusy(): boolean {
    return this.#pendingJobs > 0;
  }

  compress(body: Buffer, coding: Coding): Promise<Buffer> {
    this.#pendingJobs++;
    const result = this.#lastJob.then(() => compressors[coding](body)).finally(() => this.#pendingJobs--);
    this.#lastJob = result.catch(() => undefined);
    return result;
  }
}
