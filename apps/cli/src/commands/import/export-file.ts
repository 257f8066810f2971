import { abortCommand } from '../../terminal/command-error';
import { inputLimits } from '../../terminal/input-limit';
import { FormatError } from '../../files/file-format';
import { decodeFile } from '../../files/file-text';
import { describeInput, readInput } from '../../files/input-file';

/** Reads another system's export from a file, or from standard input for `-`. Errors name the file and the line. */
export async function readExport<Result>(file: string, parse: (text: string) => Result): Promise<Result> {
  const bytes = await readInput(file, inputLimits.export);
  try {
    const { text } = decodeFile(bytes);
    if (text.trim() === '')
      throw new FormatError('The export is empty. Check that the command that wrote it succeeded.');
    return parse(text);
  } catch (error) {
    if (!(error instanceof FormatError)) throw error;
    return abortCommand('differs', error.describeAt(describeInput(file)));
  }
}

/** Returns undefined for invalid Base64, which `Buffer.from` would decode in part. */
export function decodeBase64(text: string): Buffer | undefined {
  const bytes = Buffer.from(text, 'base64');
  return bytes.toString('base64') === text.replaceAll('\n', '') ? bytes : undefined;
}

/** Returns undefined for binary data. The text has the same bytes, including a byte-order mark. */
export function toText(bytes: Buffer): string | undefined {
  const text = bytes.toString();
  return !bytes.includes(0) && Buffer.from(text).equals(bytes) ? text : undefined;
}

/** Whether a path is one of the excluded ones, or inside one. */
export const isExcluded = (path: string, excluded: readonly string[] = []): boolean =>
  excluded.some((folder) => path === folder || path.startsWith(folder.endsWith('/') ? folder : `${folder}/`));

export const collectValues = (value: string, previous: readonly string[] = []): readonly string[] => [
  ...previous,
  value,
];
