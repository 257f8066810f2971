import { configs, configTombstones } from '../../content/configs/tables/configs.table';
import type { ConfigTombstoneEntity } from '../../content/configs/tables/config-tombstone.entity';
import type { ConfigEntity } from '../../content/configs/tables/config.entity';
import type { AppliedEntry } from '../../storage/consensus/state-machine';
import type { StateView } from '../../storage/consensus/state/state';
import { encodeKey } from '../../storage/consensus/state/table-definition';
import { TableWalk } from '../../storage/consensus/state/table-walk';
import { projects } from '../../access/projects/projects.table';
import type { MirrorChange } from './mirror-store';

const maxBatchRows = 100;
const maxBatchCharacters = 256 * 1024;
/** Rows scanned per turn of the event loop. */
const maxScannedRows = 1_000;

export const toMirrorChange = ({ projectId, key, version, content, modIndex }: ConfigEntity): MirrorChange => ({
  projectId,
  key,
  index: modIndex,
  value: { version, content },
});

/** Returns the config changes made by a log entry. */
export function mirrorChanges({ index, changes }: Pick<AppliedEntry, 'index' | 'changes'>): readonly MirrorChange[] {
  return changes
    .filter(({ table }) => table.name === configs.name)
    .map(({ before, after }) => {
      if (after) return toMirrorChange(after as ConfigEntity);
      const { projectId, key } = before as ConfigEntity;
      return { projectId, key, index };
    });
}

/**
 * Yields batches of all configs that were changed or deleted after the index. The state may change between batches. If
 * a project itself changed after the index, all its configs are included, because it may have been deleted and
 * restored.
 */
export function* changesSince(state: () => StateView, since: number): Generator<readonly MirrorChange[]> {
  const keyOf = ({ projectId, key }: { readonly projectId: string; readonly key: string }) =>
    encodeKey([projectId, key]);
  const isNew = ({ modIndex }: { readonly modIndex: number }): boolean => modIndex > since;
  // The fence is the log index that Redis compares to reject stale writes (see `MirrorChange.fence`).
  const fenceOf = ({ projectId, modIndex }: ConfigEntity): number =>
    Math.max(modIndex, state().of(projects).get(projectId)?.modIndex ?? 0);
  const liveWalk = new TableWalk<ConfigEntity>(maxScannedRows, keyOf);
  do {
    let [count, characters] = [0, 0];
    const rows = liveWalk.next(state().of(configs), (row) => {
      if (fenceOf(row) <= since) return false;
      characters += row.content.length;
      return ++count >= maxBatchRows || characters >= maxBatchCharacters;
    });
    yield rows.flatMap((row) => {
      const fence = fenceOf(row);
      return fence > since ? [{ ...toMirrorChange(row), fence }] : [];
    });
  } while (liveWalk.isInProgress);
  const tombstoneWalk = new TableWalk<ConfigTombstoneEntity>(maxBatchRows, keyOf);
  do {
    const rows = tombstoneWalk.next(state().of(configTombstones)).filter(isNew);
    const stillDeleted = rows.filter(({ projectId, key }) => !state().of(configs).get(projectId, key));
    yield stillDeleted.map(({ projectId, key, modIndex }) => ({ projectId, key, index: modIndex }));
  } while (tombstoneWalk.isInProgress);
}

/** Splits changes into batches, one per Redis request. */
export function* toBatches(changes: readonly MirrorChange[]): Generator<readonly MirrorChange[]> {
  let [batch, characters]: [MirrorChange[], number] = [[], 0];
  for (const change of changes) {
    batch.push(change);
    characters += change.value?.content.length ?? 0;
    if (batch.length < maxBatchRows && characters < maxBatchCharacters) continue;
    yield batch;
    [batch, characters] = [[], 0];
  }
  if (batch.length > 0) yield batch;
}
