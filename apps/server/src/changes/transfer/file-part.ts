import type { TextPosition } from '@config-guardian/values';

/** The top-level fields that are streamed one entry at a time. */
export const sections: ReadonlySet<string> = new Set(['schemas', 'configs']);

/** A top-level field of an import file, or one entry of a section. */
export interface FilePart {
  /** For example `['format']` or `['configs', 'checkout']`. */
  readonly path: readonly string[];
  /** The value as JSON text, not yet validated. */
  readonly text: string;
  /** The position in the file. */
  readonly position: TextPosition;
}

/** The maximum length of a part. A content can be 2 MiB, and several times that when indented. */
export const maxPartChars = 16 * 1024 ** 2;
