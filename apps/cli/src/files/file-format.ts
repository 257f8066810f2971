import { isSameJsonValue } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import type { Lines } from '../command-line/terminal-text';
import { toLines } from '../command-line/terminal-text';

/** A file format for the content of a config. Numbers keep their text. */
export interface FileFormat {
  /** Throws `Mistake`. */
  read(text: string): JsonValue;
  /** Throws `Mistake` for a value that the format cannot hold. */
  write(value: JsonValue): string;
  /** Puts another value into the text. Comments, and all that did not change, stay as they are. Throws `Mistake`. */
  edit(text: string, value: JsonValue): string;
  /** The line of a value, given by the tokens of its JSON pointer; if it is missing, that of its nearest parent. */
  lineOf(text: string, tokens: readonly string[]): number;
}

/** A mistake in a file. The message says what is wrong and what is accepted. */
export class Mistake extends Error {
  constructor(
    readonly lines: Lines,
    /** Counted from 1; undefined when it concerns the whole file. */
    readonly line?: number,
  ) {
    super(toLines(lines).join('\n'));
  }
}

export const lineAt = (text: string, offset: number): number => text.slice(0, offset).split('\n').length;

export const notBetweenLines =
  'The change cannot be written between the other lines: change the file by hand, or remove it first.';

/** Whether a text is read as this value: edits are read back before they replace a file. */
export function isReadAs(format: Pick<FileFormat, 'read'>, text: string, value: JsonValue): boolean {
  try {
    return isSameJsonValue(format.read(text), value);
  } catch (error) {
    if (error instanceof Mistake) return false;
    throw error;
  }
}
