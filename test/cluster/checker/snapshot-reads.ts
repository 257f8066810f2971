import { groupBy } from '../../../apps/server/src/common/group-by';

export interface ChangedItem {
  readonly key: string;
  readonly operation: 'create' | 'update' | 'delete';
  /** A deletion also consumes a version. */
  readonly version: number;
}

/** An acknowledged changeset. The client had seen each config in the version that its change expected. */
export interface AcknowledgedChangeset {
  readonly client: string;
  readonly items: readonly ChangedItem[];
  /** Positions in the order of all calls and returns. */
  readonly called: number;
  readonly returned: number;
}

/** A read of all configs of the project in one response. */
export interface SnapshotRead {
  readonly client: string;
  readonly node: string;
  readonly isLocal: boolean;
  readonly called: number;
  readonly returned: number;
  /** Configs that were deleted or never created are absent. */
  readonly versions: ReadonlyMap<string, number>;
}

/** A deletion, alone or in a changeset, that is not known to have failed. */
export interface PossibleDeletion {
  readonly key: string;
  readonly expectedVersion: number | null;
  readonly called: number;
  /** `Infinity` if the outcome is unknown. */
  readonly returned: number;
}

/**
 * Checks that each snapshot read sees all of a changeset or none of it, and all of it once it has been acknowledged.
 */
export function checkSnapshotReads(
  reads: readonly SnapshotRead[],
  changesets: readonly AcknowledgedChangeset[],
  deletions: readonly PossibleDeletion[],
): readonly string[] {
  const deletionsOf = groupBy(deletions, ({ key }) => key);
  return reads.flatMap((read) => changesets.flatMap((changeset) => findViolation(read, changeset, deletionsOf) ?? []));
}

function findViolation(
  read: SnapshotRead,
  changeset: AcknowledgedChangeset,
  deletionsOf: ReadonlyMap<string, readonly PossibleDeletion[]>,
): string | undefined {
  const { client, items, returned } = changeset;
  const isSeen = items.map((item) => isItemSeen(read, changeset, item, deletionsOf.get(item.key) ?? []));
  if (!isSeen.includes(false)) return undefined;
  const isPartial = isSeen.includes(true);
  const isMissed = !read.isLocal && read.called > returned;
  if (!isPartial && !isMissed) return undefined;
  const details = items.map(
    ({ key, operation, version }) => `${operation} ${key} ${version} (read ${read.versions.get(key) ?? 'none'})`,
  );
  const violation = isPartial ? 'part of a changeset' : 'missed a changeset that was acknowledged before the read';
  return `${violation}: ${client} applied ${details.join(', ')}; then ${read.client}@${read.node}${read.isLocal ? ' locally' : ''}`;
}

/** Returns undefined if the response is inconclusive: a missing config may not exist yet, or may have been deleted. */
function isItemSeen(
  read: SnapshotRead,
  changeset: AcknowledgedChangeset,
  { key, operation, version }: ChangedItem,
  deletions: readonly PossibleDeletion[],
): boolean | undefined {
  const seenVersion = read.versions.get(key);
  if (seenVersion !== undefined) return seenVersion >= version;
  // The config existed when the changeset was sent, and nothing else can have deleted that version.
  if (operation === 'delete') return !read.isLocal && read.called > changeset.called ? true : undefined;
  const isDeletedSince = deletions.some(
    ({ expectedVersion, called, returned }) =>
      (expectedVersion ?? Infinity) >= version && called < read.returned && returned > changeset.called,
  );
  return isDeletedSince ? undefined : false;
}
