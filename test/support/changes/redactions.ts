import type { ContentRemovalEntity } from '../../../apps/server/src/changes/retention/retention.entity';

type Row = Readonly<Record<string, unknown>>;

/** Returns a history row as it is stored after these removals. The generators name no change request items. */
export function redactedRow(
  table: string,
  row: Row,
  removals: readonly ContentRemovalEntity[],
  revisions: readonly Row[],
): Row {
  const isOfConfig = ({ projectId, key }: Row): boolean => projectId === row['projectId'] && key === row['key'];
  const indexOf = (version: number): number =>
    Number(revisions.find((revision) => isOfConfig(revision) && revision['version'] === version)?.['modIndex']);
  const [version, index] = [Number(row['version']), Number(row['index'])];
  const applies = ({ firstVersion, lastVersion, reason, ...removal }: ContentRemovalEntity): boolean =>
    isOfConfig(removal) &&
    (table === 'config_revisions'
      ? row['operation'] !== 'delete' && firstVersion <= version && version <= lastVersion
      : table === 'takeovers' &&
        indexOf(firstVersion) <= index &&
        index < removal.index &&
        (reason === 'erased' || index <= indexOf(lastVersion + 1)));
  const [contentRemoved] = removals
    .filter(applies)
    .map(({ reason }) => reason)
    .sort();
  return contentRemoved ? { ...row, content: null, inverse: null, contentRemoved } : row;
}
