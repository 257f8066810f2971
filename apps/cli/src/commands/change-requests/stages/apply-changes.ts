import {
  type Change,
  type MaybeJson,
  type PatchOperation,
  applyPatch,
  jsonText,
  parseStored,
} from '@config-guardian/values';

const rootPointer = '';

/** Computes the content after a write from its diff, which is all that the server's dry run of the write returns. */
export function applyChanges(before: MaybeJson, changes: readonly Change[]): MaybeJson {
  const wholeConfigChange = changes.find(({ pointer }) => pointer === rootPointer);
  if (wholeConfigChange) return wholeConfigChange.after;
  if (before === undefined) return undefined;

  // The list indexes of removals refer to the old content, and all others to the new content. So the removals are
  // applied first, and in reverse order, so that one does not shift the index of the next.
  const removals = changes.filter(({ kind }) => kind === 'removed').toReversed();
  const others = changes.filter(({ kind }) => kind !== 'removed');
  const patch = [...removals, ...others].map(toPatchOperation);
  const copy = parseStored(jsonText(before));
  return applyPatch(copy, patch).document;
}

function toPatchOperation({ kind, pointer: path, after: value = null }: Change): PatchOperation {
  if (kind === 'removed') return { op: 'remove', path };
  return { op: kind === 'added' ? 'add' : 'replace', path, value };
}
