import { diffJson, jsonText, parseStored } from '@config-guardian/values';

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
