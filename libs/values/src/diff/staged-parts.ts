// One edit, such as a search and replace, can change configs in several projects. Some of them may require a rollout in
// stages, and a rollout covers only one project. So `cg` and the console split the edit into parts, each of which
// becomes a change request. For example, production gets its own part, while the base project and staging share
// another.

/** The result of the server's dry run for one config. */
interface Preview {
  readonly projectId: string;
  readonly errors: readonly { readonly keyword?: string | undefined }[];
}

/** The change to one config. */
interface ProposedItem {
  readonly projectId: string;
  /**
   * In an environment, the ID of its base project. If the same changeset changes the config there too, the environment
   * counts as having received that change, and needs no promotion.
   */
  readonly follows?: string | undefined;
}

interface Part<Item> {
  /** The ID of the project that requires stages. Undefined if the part needs no rollout. */
  readonly stagedProjectId?: string;
  readonly items: readonly Item[];
}

/** Returns the IDs of the projects in which the server's preview requires stages. */
export function findStagedProjects(previews: readonly Preview[]): readonly string[] {
  const staged = previews.filter(({ errors }) => errors.some(({ keyword }) => keyword === 'stages-required'));
  return [...new Set(staged.map(({ projectId }) => projectId))];
}

/**
 * A batch holds the items of one changeset. Returns a part for each project in `stagedIds`, then the rest of each
 * batch.
 */
export function splitByStages<Item extends ProposedItem>(
  batches: readonly (readonly Item[])[],
  stagedIds: readonly string[],
): readonly Part<Item>[] {
  const unlinked = batches.map((batch) => batch.map((item) => unlinkIfSplitFromBase(item, stagedIds)));
  const allItems = unlinked.flat();
  const staged = stagedIds.map((stagedProjectId) => ({
    stagedProjectId,
    items: allItems.filter(({ projectId }) => projectId === stagedProjectId),
  }));
  const rest = unlinked.map((batch) => ({ items: batch.filter(({ projectId }) => !stagedIds.includes(projectId)) }));
  return [...staged, ...rest].filter(({ items }) => items.length > 0);
}

/**
 * `follows` works only within one changeset, so it is cleared if the environment or its base gets a part of its own.
 */
function unlinkIfSplitFromBase<Item extends ProposedItem>(item: Item, stagedIds: readonly string[]): Item {
  const isSplitFromBase = stagedIds.some((id) => id === item.projectId || id === item.follows);
  return isSplitFromBase ? { ...item, follows: undefined } : item;
}
