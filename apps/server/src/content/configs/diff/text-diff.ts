import {
  diffJson,
  isJsonArray,
  isJsonObject,
  type JsonDiff,
  JsonText,
  jsonText,
  type JsonValue,
  parseStored,
} from '@config-guardian/values';
import type { Deadline } from '../../../common/deadline';
import { defineJobs } from '../../../common/threads/jobs';
import { JobLimitError, JobStarvedError } from '../../../common/threads/worker-pool';
import { type DiffPreview, previewDiff, type PreviewRequest } from './diff-preview';

export interface DiffRequest {
  /** `before` and `after` are canonical JSON. */
  readonly before: string;
  readonly after: string;
  readonly maxBytes: number;
}

const diffOf = ({ before, after, maxBytes }: DiffRequest): JsonDiff =>
  diffJson(parseStored(before), parseStored(after), { maxBytes });

/** Writing paths of this combined length takes a few milliseconds. */
const maxInlinePathLength = 256 * 1024;
/** Each level of a path costs about as much as this many characters. */
const levelLength = 10;

/** Returns the combined length of the paths of all values. */
function pathLengthOf(value: JsonValue, parentLength = 0): number {
  if (!isJsonArray(value) && !isJsonObject(value)) return parentLength;
  return Object.entries(value).reduce(
    (sum, [token, child]) => sum + pathLengthOf(child, parentLength + token.length + levelLength),
    parentLength,
  );
}

/** Each change repeats its whole path, so 8 kB of values below a long name can have a diff of 8 MB. */
const hasLongPaths = ({ before, after }: Pick<PreviewRequest, 'before' | 'after'>): boolean =>
  [before, after].some((text) => text !== null && pathLengthOf(parseStored(text)) > maxInlinePathLength);

/** Results are JSON text, because a message between threads would not keep exact numbers. */
const jobs = defineJobs(
  __filename,
  {
    patchAndChanges(request: DiffRequest): Uint8Array {
      const { patch, changes } = diffOf(request);
      // Encode here, so that the main thread only has to forward the bytes.
      return new TextEncoder().encode(`"patch":${jsonText(patch)},"changes":${jsonText(changes)}`);
    },
    changes: (request: DiffRequest): string => jsonText(diffOf(request).changes),
    preview: (request: PreviewRequest): string => jsonText(previewDiff(request)),
  },
  { isCostly: hasLongPaths },
);

/** A diff that exceeds the time or memory limit is reported as one replacement of the whole content. */
function ignoreExceededLimit(error: unknown): undefined {
  if (!(error instanceof JobLimitError || error instanceof JobStarvedError)) throw error;
}

const replacementChanges = (before: string, after: string): string =>
  `[{"pointer":"","kind":"changed","before":${before},"after":${after}}]`;

/** Returns the `patch` and `changes` fields as JSON text or bytes, without the enclosing braces. */
export async function serializeDiff(request: DiffRequest): Promise<string | Uint8Array> {
  const { before, after } = request;
  if (before === after) return '"patch":[],"changes":[]';
  const diff = await jobs.patchAndChanges(request).catch(ignoreExceededLimit);
  return diff ?? `"patch":[{"op":"replace","path":"","value":${after}}],"changes":${replacementChanges(before, after)}`;
}

/** Returns only the list of changes. `before` is null for a creation, and `after` is null for a deletion. */
export async function diffContents(
  before: string | null,
  after: string | null,
  maxBytes: number,
  deadline?: Deadline,
): Promise<JsonText> {
  if (before === after) return new JsonText('[]');
  if (before === null) return new JsonText(`[{"pointer":"","kind":"added","after":${after}}]`);
  if (after === null) return new JsonText(`[{"pointer":"","kind":"removed","before":${before}}]`);
  const changes = await jobs.changes({ before, after, maxBytes }, deadline).catch(ignoreExceededLimit);
  return new JsonText(changes ?? replacementChanges(before, after));
}

/** Returns the first few changes, without long values. */
export async function previewChanges(request: PreviewRequest): Promise<DiffPreview> {
  const { before, after, limit } = request;
  if (before === after) return { changes: [], hasMore: false };
  const preview = await jobs.preview(request).catch(ignoreExceededLimit);
  if (preview !== undefined) return parseStored(preview) as unknown as DiffPreview;
  const kind = before === null ? 'added' : after === null ? 'removed' : 'changed';
  return { changes: limit === 0 ? [] : [{ pointer: '', kind, isCut: true }], hasMore: limit === 0 };
}
