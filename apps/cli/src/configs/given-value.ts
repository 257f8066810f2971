import { readFileSync } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import type { JsonValue } from '@config-guardian/values';
import { specialSpaceInName } from '@config-guardian/values';
import { stop } from '../command-line/stopped';
import { printMessage } from '../command-line/terminal-text';
import { extensionOf, fileFormats } from '../files/extensions';
import { decodeFile } from '../files/file-text';
import { Mistake } from '../files/file-format';
import { reasonOf } from '../files/system-error';

interface Given {
  readonly value: JsonValue;
  /** From a .env file, in which every value is a text. */
  readonly isText: boolean;
}

/** Reads a value that is typed, or in a file. */
export async function readValue(text: string | undefined, file: string | undefined): Promise<Given> {
  if (file !== undefined && text !== undefined) stop('failed', 'There is a value and a file: give one of them.');
  if (file === undefined)
    return { value: valueFrom(text ?? stop('failed', 'Give a value, or a file with -f.')), isText: false };
  try {
    const bytes = file === '-' ? await buffer(process.stdin) : readFileSync(file);
    const { text: read } = decodeFile(bytes);
    const extension = extensionOf(file, read);
    return { value: fileFormats[extension].read(read), isText: extension === 'env' };
  } catch (error) {
    const name = file === '-' ? 'The piped text' : file;
    if (error instanceof Mistake)
      stop('differs', `${name}${error.line ? `, line ${error.line}` : ''}: ${error.message}`);
    return stop('failed', `${name} cannot be read: ${reasonOf(error as Error)}.`);
  }
}

/** A short commit hash such as 72044e0, which JSON takes for the number 72044. Nobody writes a number so. */
const commitLikeNumber = /^(?=.{7,64}$)\d+e\d+$/;

/** Shells remove quotes, so what is not JSON counts as a text. */
function valueFrom(text: string): JsonValue {
  if (text === '') stop('failed', `The value is empty. An empty text is written '""'.`);
  if (commitLikeNumber.test(text)) return text;
  if (/^\s*[{["]/.test(text) || /^(?:-?\d[\d.eE+-]*|true|false|null)$/.test(text)) {
    try {
      return fileFormats.json.read(text);
    } catch (error) {
      // 1.2.3 and 2026-01-31 look like numbers, but are texts.
      if (error instanceof Mistake && /^\s*[{["]/.test(text)) stop('differs', `The value is no JSON: ${error.message}`);
      if (!(error instanceof Mistake)) throw error;
    }
  }
  const space = specialSpaceInName(text.charAt(0) + text.slice(-1));
  if (space !== undefined)
    stop(
      'failed',
      `The value begins or ends with ${space}, a special space. Type it with a plain one, or as JSON if it is meant: '"..."'`,
    );
  // Most languages treat a non-empty string as true, so "False" would switch a flag on.
  if (/^(?:true|false)$/i.test(text))
    printMessage(`${text} is taken as the string "${text}". For a boolean, write ${text.toLowerCase()}.`);
  return text;
}
