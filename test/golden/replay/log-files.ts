import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import { releaseNames } from '../../released/release-names';
import type { RecordedStep, Step } from './replay-log';

export type RecordedLog = readonly RecordedStep[];

const pathOf = (release: string): string => join(__dirname, '..', '..', 'released', release, 'logs.json.br');

/** A larger log would take too long to replay in every test run. */
const maxCapturedChars = 3_000_000;

/** Releases before 0.9.0 have no logs. Those of 0.9.0 include their commands and cluster versions. */
export const releasesWithLogs: readonly string[] = releaseNames.filter((release) => existsSync(pathOf(release)));

export const readRecordedLogs = (release: string): readonly RecordedLog[] =>
  JSON.parse(brotliDecompressSync(readFileSync(pathOf(release))).toString());

export function writeRecordedLogs(release: string, logs: readonly RecordedLog[]): void {
  const params = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 };
  writeFileSync(pathOf(release), brotliCompressSync(JSON.stringify(logs), { params }));
}

/** Reads the files that `capture-logs.ts` has written. */
export const readCapturedLogs = (folder: string): readonly (readonly Step[])[] =>
  readdirSync(folder)
    .map((name) => readFileSync(join(folder, name), 'utf8').trimEnd())
    .filter((text) => text.length <= maxCapturedChars)
    .map((text) => text.split('\n').map((line) => JSON.parse(line) as Step));
