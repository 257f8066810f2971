// A rollout covers one project, so `cg` and the console split a replacement that reaches projects with required stages.

interface Preview {
  readonly projectId: string;
  readonly errors: readonly { readonly keyword?: string | undefined }[];
}

interface ProposedItem {
  readonly projectId: string;
  readonly follows?: string | undefined;
}

interface Part<Item> {
  /** The project whose stages the part needs. Undefined for the rest. */
  readonly stagedId?: string;
  readonly items: readonly Item[];
}

/** Returns the IDs of the projects in which the server's preview requires stages. */
export function findStagedProjects(previews: readonly Preview[]): readonly string[] {
  const staged = previews.filter(({ errors }) => errors.some(({ keyword }) => keyword === 'stages-required'));
  return [...new Set(staged.map(({ projectId }) => projectId))];
}

/** Returns one part for each staged project, and then the rest of each batch, which may be published immediately. */
export function splitByStages<Item extends ProposedItem>(
  batches: readonly (readonly Item[])[],
  stagedIds: readonly string[],
): readonly Part<Item>[] {
  // An environment can follow its base project only within one changeset.
  const isSeparated = ({ projectId, follows }: Item): boolean =>
    stagedIds.some((id) => id === projectId || id === follows);
  const unlinked = batches.map((batch) =>
    batch.map((item) => (isSeparated(item) ? { ...item, follows: undefined } : item)),
  );
  const allItems = unlinked.flat();
  const staged = stagedIds.map((stagedId) => ({
    stagedId,
    items: allItems.filter(({ projectId }) => projectId === stagedId),
  }));
  const rest = unlinked.map((batch) => ({ items: batch.filter(({ projectId }) => !stagedIds.includes(projectId)) }));
  return [...staged, ...rest].filter(({ items }) => items.length > 0);
}
