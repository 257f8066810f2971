import { diffJson, jsonText, parseStored } from '@config-guardian/values';
import { previewDiff } from './diff-preview';
import type { PreviewRequest } from './diff-preview';

export interface DiffRequest {
  /** `before` and `after` are canonical JSON. */
  readonly before: string;
  readonly after: string;
  readonly maxBytes: number;
  /** Returns only `changes`, without the JSON Patch. */
  readonly withoutPatch?: boolean;
}

/** Returns the `patch` and `changes` fields as JSON text, without the enclosing braces. */
export function diffTexts({ before, after, maxBytes, withoutPatch = false }: DiffRequest): string {
  const diff = diffJson(parseStored(before), parseStored(after), { maxBytes });
  const changes = `"changes":${jsonText(diff.changes)}`;
  return withoutPatch ? changes : `"patch":${jsonText(diff.patch)},${changes}`;
}

/** Like `diffTexts`, but reports one replacement of the whole document without comparing the contents. */
export function replacementText({ before, after, withoutPatch = false }: DiffRequest): string {
  const changes = `"changes":[{"pointer":"","kind":"changed","before":${before},"after":${after}}]`;
  return withoutPatch ? changes : `"patch":[{"op":"replace","path":"","value":${after}}],${changes}`;
}

export type DiffJob = DiffRequest | PreviewRequest;

/** A preview is returned as JSON text too, because a message between threads would not keep its exact numbers. */
export const runDiffJob = (job: DiffJob): string => ('limit' in job ? jsonText(previewDiff(job)) : diffTexts(job));
