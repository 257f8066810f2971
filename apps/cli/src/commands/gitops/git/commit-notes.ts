// The titles and notes that `cg apply` reads back from changesets and change requests, such as the commit that it applied.
// Releases have stored this wording, so it must not change.
import { shorten } from '@config-guardian/values';

/** The title prefix of changesets and change requests from `cg apply`. */
export const applyTitlePrefix = 'Apply ';

/** The server's limit on the length of a note. */
const maxNoteLength = 500;

/** Returns the note of a changeset: `NOTE (commit HASH)`, or `Commit HASH` if the user gave none. */
export function formatCommitNote(commit: string, note: string | undefined): string {
  if (note === undefined || note === '') return `Commit ${commit}`;
  const combined = `${note} (commit ${commit})`;
  const alreadyNamesCommit = parseCommitNote(note) === commit;
  return alreadyNamesCommit || combined.length > maxNoteLength ? note : combined;
}

/** Returns the SHA-1 or SHA-256 commit hash at the end of a note. */
export const parseCommitNote = (note: string | null): string | undefined =>
  /(?:^Commit|\(commit) ([0-9a-f]{40}|[0-9a-f]{64})\)?$/.exec(note ?? '')?.[1];

/** Returns the note of a change request: `NOTE, since BASE (commit HEAD)`, or `Since BASE (commit HEAD)`. */
export function formatRangeNote(base: string, head: string, note = ''): string {
  const range = `${base.slice(0, 12)} (commit ${head})`;
  const noteWithoutCommit = note.replace(new RegExp(`(?:^Commit| \\(commit) ${head}\\)?$`), '');
  if (noteWithoutCommit === '') return `Since ${range}`;
  const suffix = `, since ${range}`;
  return shorten(noteWithoutCommit, maxNoteLength - suffix.length) + suffix;
}

/** Returns the abbreviated base commit from a note of `formatRangeNote`. */
export const parseRangeBase = (note: string | null): string | undefined =>
  /(?:^Since|, since) ([0-9a-f]{12}) \(commit \w+\)$/.exec(note ?? '')?.[1];
