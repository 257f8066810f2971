import { configs, configTombstones } from '../configs/configs.table';
import type { ConfigTombstoneEntity } from '../configs/config-tombstone.entity';
import type { ConfigEntity } from '../configs/config.entity';
import type { Applied } from '../consensus/state-machine';
import type { StateView } from '../consensus/state/state';
import { encodeKey } from '../consensus/state/table-definition';
import { TableWalk } from '../consensus/state/table-walk';
import { projects } from '../projects/projects.table';
import type { MirrorChange } from './mirror-store';

const pieceRows = 100;
const pieceCharacters = 256 * 1024;
/** Rows scanned per turn of the event loop. */
const lookedAt = 1_000;

export const toMirrorChange = ({ projectId, key, version, content, modIndex }: ConfigEntity): MirrorChange => ({
  ...{ projectId, key, index: modIndex },
  value: { version, content },
});

/** Returns the config changes made by a log entry. */
export function mirrorChanges({ index, changes }: Pick<Applied, 'index' | 'changes'>): readonly MirrorChange[] {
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
  const fenceOf = ({ projectId, modIndex }: ConfigEntity): number =>
    Math.max(modIndex, state().of(projects).get(projectId)?.modIndex ?? 0);
  const living = new TableWalk<ConfigEntity>(lookedAt, keyOf);
  do {
    let [count, characters] = [0, 0];
    const rows = living.next(state().of(configs), (row) => {
      if (fenceOf(row) <= since) return false;
      characters += row.content.length;
      return ++count >= pieceRows || characters >= pieceCharacters;
    });
    yield rows.flatMap((row) => {
      const fence = fenceOf(row);
      return fence > since ? [{ ...toMirrorChange(row), fence }] : [];
    });
  } while (living.isUnderWay);
  const deleted = new TableWalk<ConfigTombstoneEntity>(pieceRows, keyOf);
  do {
    const rows = deleted.next(state().of(configTombstones)).filter(isNew);
    const gone = rows.filter(({ projectId, key }) => !state().of(configs).get(projectId, key));
    yield gone.map(({ projectId, key, modIndex }) => ({ projectId, key, index: modIndex }));
  } while (deleted.isUnderWay);
}

/** Splits changes into batches, one per Redis request. */
export function* pieces(changes: readonly MirrorChange[]): Generator<readonly MirrorChange[]> {
  let [piece, characters]: [MirrorChange[], number] = [[], 0];
  for (const change of changes) {
    piece.push(change);
    characters += change.value?.content.length ?? 0;
    if (piece.length < pieceRows && characters < pieceCharacters) continue;
    yield piece;
    [piece, characters] = [[], 0];
  }
  if (piece.length > 0) yield piece;
}
