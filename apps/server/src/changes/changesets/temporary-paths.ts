// Finds the temporary values that a write affects. The functions are pure, and run on a worker thread if the input is large.
import {
  inverseOf,
  leavesOf,
  maxQuotedLength,
  parseContent,
  parseInverse,
  rebaseInverse,
  shorten,
} from '@config-guardian/values';

interface WriteContents {
  /** The contents before and after the write, or null if the config does not exist. */
  readonly before: string | null;
  readonly after: string | null;
}

export interface TakeoverInput extends WriteContents {
  readonly inverse: string | null;
  readonly writtenPaths?: readonly string[] | undefined;
}

/** Returns the first path that the write takes over from a temporary change without restoring it, or null. */
export function findTakenPath({ inverse, before, after, writtenPaths }: TakeoverInput): string | null {
  const [path] = rebaseInverse(
    parseInverse(inverse),
    parseContent(before),
    parseContent(after),
    writtenPaths,
  ).conflicts;
  return path === undefined ? null : shorten(path, maxQuotedLength);
}

export interface RevivalInput extends WriteContents {
  /** The last content that held the temporary values. */
  readonly temporary: string | null;
  /** Their inverse if they were taken over, or else the content that their expiry wrote. */
  readonly end: { readonly inverse: string | null } | { readonly content: string | null };
}

/** Returns the first path at which the write brings back a value that was temporary, or null. */
export function findRevivedPath({ end, ...contents }: RevivalInput): string | null {
  const temporary = parseContent(contents.temporary);
  const inverse = 'inverse' in end ? parseInverse(end.inverse) : inverseOf(parseContent(end.content), temporary);
  const pathsHeldIn = (content: string | null): readonly string[] =>
    Array.from(leavesOf(rebaseInverse(inverse, temporary, parseContent(content)).remaining), ([path]) => path);
  const heldBefore = new Set(pathsHeldIn(contents.before));
  const path = pathsHeldIn(contents.after).find((held) => !heldBefore.has(held));
  return path === undefined ? null : shorten(path, maxQuotedLength);
}
