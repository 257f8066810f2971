import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { jsonText, type JsonValue, maxFileContentBytes, tooLargeMessage } from '@config-guardian/values';
import { abortCommand } from '../terminal/command-error';
import { type InputLimit, inputLimits, readStandardInput } from '../terminal/input-limit';
import { FormatError } from './file-format';
import { systemErrorReason } from './system-error';

const chunkBytes = 64 * 1024;

export const describeInput = (file: string): string => (file === '-' ? 'standard input' : file);

/** Reads the file that a command's argument names, or standard input for `-`. Errors name the input. */
export async function readInput(file: string, limit: InputLimit = inputLimits.value): Promise<Buffer> {
  let bytes: Buffer | undefined;
  try {
    bytes = file === '-' ? await readStandardInput(limit) : readUpTo(file, limit);
  } catch (error) {
    return abortCommand('failed', `Cannot read ${describeInput(file)}: ${systemErrorReason(error as Error)}.`);
  }
  return bytes ?? abortCommand('differs', `${file === '-' ? 'Standard input' : file} ${limit.problem}`);
}

/** Reads a config or schema file for a caller that adds the path to errors. Throws `FormatError` if it is too large. */
export const readConfigBytes = (path: string): Buffer => readUpTo(path, inputLimits.value) ?? rejectSize();

/** For a file that comes from elsewhere, such as a commit. Throws `FormatError`. */
export function requireConfigSize(bytes: Buffer): void {
  if (bytes.length > inputLimits.value.maxBytes) rejectSize();
}

/** Fails before a value that no server accepts is compared, checked and sent. Throws `FormatError`. */
export function requireStorableSize(value: JsonValue): void {
  if (Buffer.byteLength(jsonText(value)) > maxFileContentBytes) throw new FormatError(tooLargeMessage);
}

function rejectSize(): never {
  throw new FormatError(`The file ${inputLimits.value.problem}`);
}

/** Returns undefined if the file exceeds the limit. A pipe has no size, so the bytes are counted too. */
function readUpTo(path: string, { maxBytes }: InputLimit): Buffer | undefined {
  const file = openSync(path, 'r');
  try {
    if (fstatSync(file).size > maxBytes) return undefined;
    const chunks: Buffer[] = [];
    const buffer = Buffer.allocUnsafe(chunkBytes);
    let length = 0;
    for (let count = readSync(file, buffer); count > 0; count = readSync(file, buffer)) {
      length += count;
      if (length > maxBytes) return undefined;
      chunks.push(Buffer.from(buffer.subarray(0, count)));
    }
    return Buffer.concat(chunks);
  } finally {
    closeSync(file);
  }
}
