import { readFileSync, writeFileSync } from 'node:fs';
import { deserialize, serialize } from 'node:v8';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import type { History } from '../history';
import type { RuleCallFiles } from './rule-calls';

/** Everything that is needed to judge a real day again, without its processes. */
export interface Recording {
  readonly history: History;
  /** The day's time 0, in milliseconds since the epoch. */
  readonly beganAt: number;
  readonly ruleCalls: RuleCallFiles;
}

/** The default quality would take minutes for a whole day. */
const compression = { params: { [constants.BROTLI_PARAM_QUALITY]: 4 } };

export function writeRecording(path: string, recording: Recording): void {
  writeFileSync(path, brotliCompressSync(serialize(recording), compression));
}

export const readRecording = (path: string): Recording =>
  deserialize(brotliDecompressSync(readFileSync(path))) as Recording;
