/**
 * Returns the operations of a patch that a reader needs to see. To name a missing field, a patch has to add, replace and
 * remove it. Only the removal is kept, because the field never has the values in between. In a list, the same steps would
 * leave the entries as they are, so a path that may name a position is left alone.
 */
export function summarizePatch<Step extends { readonly op: string; readonly path: string }>(
  patch: readonly Step[],
): readonly Step[] {
  const namesMissingField = (start: number): boolean =>
    !/\/\d+$/.test(patch[start]?.path ?? '') &&
    ['add', 'replace', 'remove'].every(
      (op, offset) => patch[start + offset]?.op === op && patch[start + offset]?.path === patch[start]?.path,
    );
  return patch.filter((_step, index) => !namesMissingField(index) && !namesMissingField(index - 1));
}
