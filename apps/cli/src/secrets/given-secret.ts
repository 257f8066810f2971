import { readFileSync } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { describeOuterWhitespace } from '@config-guardian/values';
import { ask } from '../account/ask';
import type { Output } from '../command-line/output';
import { stop } from '../command-line/stopped';
import { reasonOf } from '../files/system-error';

/** Reads the value of a secret from a file, from a pipe, or from the terminal, which does not show it. */
export async function readSecret(name: string, file: string | undefined, out: Output): Promise<string> {
  const value = await readValue(name, file, out);
  const whitespace = describeOuterWhitespace(value);
  // Most tools end a file with a line break, and most passwords have none.
  if (file !== undefined && /^[^\n]*\n$/.test(value))
    out.tell(`${whitespace} A pipe leaves the line break out: cg secret set ${name} < FILE`);
  else if (whitespace !== undefined) out.tell(whitespace);
  if (/\r[^\n]|\r\n./.test(value))
    out.tell('The value has carriage returns (CR), which some programs reject in a key.');
  if (value.includes('\0'))
    out.tell('The value has NUL characters. If it comes from a UTF-16 file, save that as UTF-8.');
  return value;
}

async function readValue(name: string, file: string | undefined, out: Output): Promise<string> {
  if (file !== undefined) return required(textIn(readBytes(file), file, out), `${file} is empty.`);
  if (process.stdin.isTTY === true) {
    const typed = await ask(`Value of ${name}`, { option: 'a pipe or --file', isSecret: true });
    return required(typed, 'Nothing was typed.');
  }
  const piped = textIn(await buffer(process.stdin), 'The piped value', out);
  // `echo` adds a line break to a password, but an SSH key does not load without its last one.
  return required(piped.replace(/^([^\n]*?)\r?\n$/, '$1'), 'The pipe is empty.');
}

const required = (value: string, why: string): string =>
  value === '' ? stop('failed', `${why} Nothing was changed.`) : value;

function readBytes(file: string): Buffer {
  try {
    return readFileSync(file);
  } catch (error) {
    return stop('failed', `${file} cannot be read: ${reasonOf(error as Error)}.`);
  }
}

/** Windows PowerShell writes UTF-16 with one of these byte-order marks. */
const utf16Marks: Readonly<Record<string, string>> = { fffe: 'utf-16le', feff: 'utf-16be' };

/** `TextDecoder` removes the byte-order mark. */
function textIn(bytes: Buffer, what: string, out: Output): string {
  const utf16 = utf16Marks[bytes.toString('hex', 0, 2)];
  try {
    const text = new TextDecoder(utf16 ?? 'utf-8', { fatal: true }).decode(bytes);
    if (utf16 !== undefined) out.tell(`${what} is UTF-16. Services receive the text in UTF-8.`);
    return text;
  } catch {
    return stop(
      'differs',
      `${what} is no text in UTF-8, and a secret is one. Put it as Base64: base64 FILE | cg secret set NAME`,
    );
  }
}
