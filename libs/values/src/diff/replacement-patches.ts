interface ProposedItem {
  readonly projectId: string;
  readonly key: string;
  readonly follows?: string | undefined;
  readonly baseVersion?: number | null | undefined;
}

interface PreviewedItem<Value> {
  readonly changes: readonly { readonly pointer: string; readonly kind: string; readonly after?: Value }[];
}

/** The server's limit for one patch. */
const maxOperations = 1_000;

/**
 * Returns for each item of a find-and-replace the patch that has the same effect, or undefined if the item must stay
 * pinned to its version. A base config and the environments that follow it stay pinned together: otherwise, a later edit
 * of the base would turn into overrides.
 */
export function patchesForReplacement<Value>(
  items: readonly ProposedItem[],
  previews: readonly PreviewedItem<Value>[],
) {
  const followed = new Set(items.flatMap(({ follows, key }) => (follows ? `${follows} ${key}` : [])));
  return items.map(({ projectId, key, follows, baseVersion }, position) => {
    if (follows || baseVersion !== undefined || followed.has(`${projectId} ${key}`)) return undefined;
    const changes = previews[position]?.changes ?? [];
    const patch = changes.flatMap(({ pointer: path, kind, after: value }) =>
      kind === 'changed' && value !== undefined ? { op: 'replace' as const, path, value } : [],
    );
    return patch.length > 0 && patch.length === changes.length && patch.length <= maxOperations ? patch : undefined;
  });
}
