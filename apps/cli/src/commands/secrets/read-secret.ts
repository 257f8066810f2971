import { describeOuterWhitespace } from '@config-guardian/values';
import { decodeDocument } from '@config-guardian/values/formats';
import { promptFor } from '../../terminal/prompt';
import type { Output } from '../shared/output';
import { abortCommand } from '../../terminal/command-error';
import { readInput } from '../../files/input-file';

/** Reads a secret's value from a file, from standard input, or from a hidden prompt. */
export async function readSecret(name: string, file: string | undefined, out: Output): Promise<string> {
  const value = await readValue(name, file, out);
  const whitespace = describeOuterWhitespace(value);
  // Most tools end a file with a line break, but most passwords do not contain one.
  if (file !== undefined && /^[^\n]*\n$/.test(value))
    out.message(`${whitespace} To drop the line break, use standard input: cg secret set ${name} < FILE`);
  else if (whitespace !== undefined) out.message(whitespace);
  if (/\r[^\n]|\r\n./.test(value))
    out.message('The value contains carriage returns (CR), which some programs reject in a key.');
  return value;
}

async function readValue(name: string, file: string | undefined, out: Output): Promise<string> {
  if (file !== undefined) return requireNonEmpty(decodeText(await readInput(file), file, out), `${file} is empty.`);
  if (process.stdin.isTTY === true) {
    const enteredValue = await promptFor(`Value of ${name}`, { option: 'standard input or --file', isSecret: true });
    return requireNonEmpty(enteredValue, 'No value was entered.');
  }
  const pipedValue = decodeText(await readInput('-'), 'The piped value', out);
  // Strip the line break that `echo` adds to a single line. Keep the final line break of a multi-line value, because
  // an SSH key does not load without it.
  return requireNonEmpty(pipedValue.replace(/^([^\n]*?)\r?\n$/, '$1'), 'Standard input is empty.');
}

const requireNonEmpty = (value: string, reason: string): string =>
  value === '' ? abortCommand('failed', `${reason} Nothing was changed.`) : value;

function decodeText(bytes: Buffer, source: string, out: Output): string {
  try {
    const { text, encoding } = decodeDocument(bytes);
    if (encoding !== 'utf-8') out.message(`${source} is UTF-16. Services receive the text in UTF-8.`);
    return text;
  } catch {
    return abortCommand(
      'differs',
      `${source} is not valid UTF-8 text, which secrets must be. Save it as UTF-8, or encode it as Base64: ` +
        'base64 FILE | cg secret set NAME',
    );
  }
}
