import { FileFormatError, isSameJsonValue, type JsonValue } from '@config-guardian/values';
import type { FileWarning } from '@config-guardian/values/formats';
import { type Lines, toLines } from '../terminal/terminal-text';

/** Returns the line of the value at a JSON Pointer, or of its nearest existing parent. */
export type LineFinder = (tokens: readonly string[]) => number;

/** A file format for config content. Numbers keep their original text. */
export interface FileFormat {
  /** Throws `FormatError` for invalid input. */
  read(text: string): JsonValue;
  /** Throws `FormatError` for a value that the format cannot represent. */
  write(value: JsonValue): string;
  /**
   * Updates the text to a new value, preserving comments and unchanged parts. Throws `FormatError` if that is not
   * possible.
   */
  edit(text: string, value: JsonValue): string;
  /** Parses a text that `read` accepts once, to look up any number of lines. */
  indexLines(text: string): LineFinder;
  /** Finds likely mistakes in a text that `read` accepts. */
  warnings?(text: string): readonly FileWarning[];
}

/** An error in a file's content. The message says what is wrong and what is expected. */
export class FormatError extends Error {
  constructor(
    readonly lines: Lines,
    /** One-based. Undefined if the error concerns the whole file. */
    readonly line?: number,
  ) {
    super(toLines(lines).join('\n'));
  }

  /** Returns `PATH:LINE: MESSAGE`, without the line if the error concerns the whole file. */
  describeAt(path: string): string {
    return this.line ? `${path}:${this.line}: ${this.message}` : `${path}: ${this.message}`;
  }
}

/** Runs a reader or writer that is shared with the console, and converts its errors. */
export function withFormatErrors<Result>(run: () => Result): Result {
  try {
    return run();
  } catch (error) {
    throw error instanceof FileFormatError ? new FormatError(error.message, error.line) : error;
  }
}

export const lineAt = (text: string, offset: number): number => text.slice(0, offset).split('\n').length;

/** Like `lineAt`, but for many offsets in one text. */
export function indexLineStarts(text: string): (offset: number) => number {
  const lineBreaks = Array.from(text.matchAll(/\n/g), ({ index }) => index);
  return (offset) => {
    let [low, high] = [0, lineBreaks.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((lineBreaks[middle] ?? 0) < offset) low = middle + 1;
      else high = middle;
    }
    return low + 1;
  };
}

export const cannotEditInPlaceMessage =
  'Cannot apply the change while preserving the rest of the file. Edit the file manually, or delete it first.';

/** Whether the text parses to this value. Used to verify an edit before it is written. */
export function parsesTo(format: Pick<FileFormat, 'read'>, text: string, value: JsonValue): boolean {
  try {
    return isSameJsonValue(format.read(text), value);
  } catch (error) {
    if (error instanceof FormatError) return false;
    throw error;
  }
}
