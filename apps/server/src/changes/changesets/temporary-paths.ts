// Finds the temporary values that a write would make permanent. An "inverse" holds the edits with which a temporary
// change restores its original values. The functions are pure, and run on a worker thread if the input is large.
// `rebaseInverse` splits an inverse at a write: `conflicts` got new values, and `remaining` is still temporary.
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
  /** The paths that a patch names. They count as written even if their values stay the same. */
  readonly writtenPaths?: readonly string[] | undefined;
}

/** Returns the first path at which the write cancels an expiry without restoring the original value, or null. */
export function findTakenPath({ inverse, before, after, writtenPaths }: TakeoverInput): string | null {
  const { conflicts } = rebaseInverse(parseInverse(inverse), parseContent(before), parseContent(after), writtenPaths);
  const [path] = conflicts;
  return path === undefined ? null : shorten(path, maxQuotedLength);
}

export interface RevivalInput extends WriteContents {
  /** The last content that held the temporary values. */
  readonly temporary: string | null;
  /** The source of the original values: the inverse saved when they were overwritten, or the content after expiry. */
  readonly end: { readonly inverse: string | null } | { readonly content: string | null };
}

/** Returns the first path at which the write restores the value of a temporary change that has ended, or null. */
export function findRevivedPath({ end, ...contents }: RevivalInput): string | null {
  const temporary = parseContent(contents.temporary);
  const inverse = 'inverse' in end ? parseInverse(end.inverse) : inverseOf(parseContent(end.content), temporary);
  const temporaryPathsIn = (content: string | null): readonly string[] => {
    const stillTemporary = rebaseInverse(inverse, temporary, parseContent(content)).remaining;
    return Array.from(leavesOf(stillTemporary), ([path]) => path);
  };
  const pathsBefore = new Set(temporaryPathsIn(contents.before));
  const path = temporaryPathsIn(contents.after).find((pathAfter) => !pathsBefore.has(pathAfter));
  return path === undefined ? null : shorten(path, maxQuotedLength);
}
