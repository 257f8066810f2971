import { readFileSync } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import type { JsonValue } from '@config-guardian/values';
import { specialSpaceInName } from '@config-guardian/values';
import { abortCommand } from '../command-line/command-error';
import { printMessage } from '../command-line/terminal-text';
import { detectFormat, fileFormats } from '../files/file-formats';
import { decodeFile } from '../files/file-text';
import { FormatError } from '../files/file-format';
import { systemErrorReason } from '../files/system-error';

interface InputValue {
  readonly value: JsonValue;
  /** True for a .env file, where every value is a string. */
  readonly isUntyped: boolean;
}

/** Reads a value from an argument or a file. */
export async function readValue(text: string | undefined, file: string | undefined): Promise<InputValue> {
  if (file !== undefined && text !== undefined) abortCommand('failed', 'Specify either a value or a file, not both.');
  if (file === undefined)
    return {
      value: parseValue(text ?? abortCommand('failed', 'Specify a value, or a file with -f.')),
      isUntyped: false,
    };
  try {
    const bytes = file === '-' ? await buffer(process.stdin) : readFileSync(file);
    const { text: fileText } = decodeFile(bytes);
    const extension = detectFormat(file, fileText);
    return { value: fileFormats[extension].read(fileText), isUntyped: extension === 'env' };
  } catch (error) {
    const name = file === '-' ? 'standard input' : file;
    if (error instanceof FormatError)
      abortCommand('differs', `${name}${error.line ? `, line ${error.line}` : ''}: ${error.message}`);
    return abortCommand('failed', `Cannot read ${name}: ${systemErrorReason(error as Error)}.`);
  }
}

/**
 * Matches a short commit hash such as 72044e0, which is kept as a string because JSON would parse it as the number
 * 72044.
 */
const commitLikeNumber = /^(?=.{7,64}$)\d+e\d+$/;

/** Shells strip quotes, so anything that is not JSON is treated as a string. */
function parseValue(text: string): JsonValue {
  if (text === '') abortCommand('failed', 'The value is empty. For an empty string, use \'""\'.');
  if (commitLikeNumber.test(text)) return text;
  if (/^\s*[{["]/.test(text) || /^(?:-?\d[\d.eE+-]*|true|false|null)$/.test(text)) {
    try {
      return fileFormats.json.read(text);
    } catch (error) {
      // 1.2.3 and 2026-01-31 look like numbers, but are strings.
      if (error instanceof FormatError && /^\s*[{["]/.test(text))
        abortCommand('differs', `The value is not valid JSON: ${error.message}`);
      if (!(error instanceof FormatError)) throw error;
    }
  }
  const space = specialSpaceInName(text.charAt(0) + text.slice(-1));
  if (space !== undefined)
    abortCommand(
      'failed',
      `The value starts or ends with the special space character ${space}. Use a regular space, or pass a JSON ` +
        'string to keep it: \'"..."\'',
    );
  // Most languages treat a non-empty string as true, so "False" would switch a flag on.
  if (/^(?:true|false)$/i.test(text))
    printMessage(`${text} is treated as the string "${text}". For a boolean, use ${text.toLowerCase()}.`);
  return text;
}
