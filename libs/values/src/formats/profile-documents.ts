import { FileFormatError } from './file-format-error';

interface Entry {
  readonly name: string;
  /** The offsets that delimit the entry's lines. */
  readonly start: number;
  readonly end: number;
}

/** Includes `spring.profiles`, which Spring Boot used before version 2.4. */
const activationName = /^spring\.(?:config\.activate\.|profiles(?:\[\d+\])?$)/i;
const documentSeparator = /^[ \t]*[#!]---[ \t]*$/m;

/**
 * Spring Boot starts another document at `#---`, which is a comment to other readers. Merging the documents would
 * give every environment the values of all profiles.
 */
export function rejectProfileDocuments(text: string, entries: readonly Entry[]): void {
  const activation = entries.find(({ name }) => activationName.test(name));
  if (!activation) return;
  const gaps = entries.slice(1).map(({ start }, index) => text.slice(entries[index]?.end, start));
  if (!gaps.some((gap) => documentSeparator.test(gap))) return;
  throw new FileFormatError(
    'The file has several Spring documents, and this one is not always active, so they cannot be merged into one ' +
      'config. To split them, use cg import spring. To keep the file unchanged, store it as text.',
    text.slice(0, activation.start).split(/\r\n?|\n/).length,
  );
}
