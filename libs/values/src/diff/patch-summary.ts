/**
 * Returns the operations of a patch that a reader needs to see. To name a missing field, a patch has to add, replace and
 * remove it. Only the removal is kept, because the field never has the values in between.
 */
export function summarizePatch<Step extends { readonly op: string; readonly path: string }>(
  patch: readonly Step[],
): readonly Step[] {
  const namesMissingField = (start: number): boolean =>
    ['add', 'replace', 'remove'].every(
      (op, offset) => patch[start + offset]?.op === op && patch[start + offset]?.path === patch[start]?.path,
    );
  return patch.filter((_step, index) => !namesMissingField(index) && !namesMissingField(index - 1));
}
