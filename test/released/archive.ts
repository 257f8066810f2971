import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';

/** Gives a third of the gzip size, because the window is large enough to span PostgreSQL's similar databases. */
const brotliParams = {
  [constants.BROTLI_PARAM_QUALITY]: 9,
  [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS,
};

export const compress = (bytes: Buffer): Buffer => brotliCompressSync(bytes, { params: brotliParams });
export const decompress = (bytes: Buffer): Buffer => brotliDecompressSync(bytes);

/** Files that the next start recreates, files that identify the original machine, and obsolete logs. */
const excludedPaths = ['postgres/postgres.log', 'postgres/cluster/postmaster.opts', 'spool', 'log.before-*'];

/** Packs the data directory of a stopped node into one small file. */
export function packDirectory(directory: string, file: string): void {
  if (existsSync(join(directory, 'postgres/cluster/postmaster.pid')))
    throw new Error("the node's PostgreSQL is still running");
  const excluded = excludedPaths.map((path) => `--exclude=./${path}`);
  const ownership = ['--owner=0', '--group=0', '--numeric-owner'];
  const args = ['-C', directory, '--sort=name', '--format=gnu', ...ownership, ...excluded, '-cf', '-', '.'];
  writeFileSync(file, compress(execFileSync('tar', args, { maxBuffer: 2 ** 30 })));
}

export function unpackDirectory(file: string, directory: string): void {
  mkdirSync(directory, { mode: 0o711, recursive: true });
  const archive = `${directory}.tar`;
  writeFileSync(archive, decompress(readFileSync(file)));
  execFileSync('tar', ['-C', directory, '--no-same-owner', '-xpf', archive]);
  rmSync(archive);
}
