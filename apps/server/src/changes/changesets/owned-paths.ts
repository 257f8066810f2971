// A temporary change "owns" the values that it will restore on expiry. A patch that names their paths "takes them
// over", which makes them permanent. Paths are JSON Pointers, so '' is the whole value.
import {
  applyInverse,
  diffJson,
  isJsonArray,
  type JsonValue,
  leavesOf,
  parseContent,
  parseInverse,
  pointerOf,
  rebaseInverse,
  tokensOf,
  valueAt,
} from '@config-guardian/values';
import { maxPatchOperations } from './patches/patch-content';

export interface OwnedPathsInput {
  /** The edits that restore the original values, as JSON text. */
  readonly inverse: string | null;
  /** The config's current content, or null if the change deleted it. */
  readonly content: string | null;
  /** Whether other temporary changes own values of the same config. */
  readonly isShared?: boolean;
}

/** Every path repeats the names of its parents, so the list could be far larger than the config. */
const maxCharacters = 256 * 1024;

/** Returns the paths that a patch must name to take over all values of a temporary change, or null if no patch can. */
export function findOwnedPaths(input: OwnedPathsInput): readonly string[] | null {
  const [inverse, current] = [parseInverse(input.inverse), parseContent(input.content)];
  // Multi-line strings are owned line by line, but a patch would also take over the lines of the other changes.
  if (input.isShared && inverse && 'lines' in inverse) return null;
  const original = applyInverse(inverse, current);
  const paths: string[] = [];
  let characters = 0;
  for (const [pointer] of leavesOf(inverse)) {
    const tokens = tokensOf(pointer) ?? [];
    const before = valueAt(original ?? null, tokens);
    const after = valueAt(current ?? null, tokens);
    const subpaths = isJsonArray(before) && isJsonArray(after) ? findOwnedEntries(before, after) : [''];
    for (const subpath of subpaths) {
      paths.push(pointer + subpath);
      characters += pointer.length + subpath.length;
      if (paths.length > maxPatchOperations || characters > maxCharacters) return null;
    }
  }
  return paths;
}

/** An inverse stores a list as one value, but other temporary changes may own other entries of it. */
function findOwnedEntries(original: readonly JsonValue[], list: readonly JsonValue[]): readonly string[] {
  const paths = diffJson(original, list, { maxBytes: Infinity }).patch.map(({ op, path }) => {
    const parent = (tokensOf(path) ?? []).slice(0, -1);
    // A removed entry has no path, so it is represented by its list.
    return op === 'remove' && isJsonArray(valueAt(list, parent)) ? pointerOf(parent) : path;
  });
  if (paths.includes('') || paths.length > maxPatchOperations) return [''];
  // Simulate a patch that names these paths and changes nothing. If a part stays temporary, name the whole list.
  const { remaining: stillTemporary } = rebaseInverse({ value: original }, list, list, paths);
  return stillTemporary === undefined ? [...new Set(paths)] : [''];
}
