import type { ProblemCode } from '../../../common/problems/problems';
import { reject } from '../../../common/problems/rejected';
import type { ApplyContext } from '../command';
import type { StateView } from '../state/state';
import type { TableDefinition, VersionedRow } from '../state/table-definition';
import type { WritableState } from '../state/transaction';
import { formerClusters } from '../succession/former-clusters.table';
import type { DeletionEntity } from './deletion.entity';
import { deletions } from './deletions.table';

const restoreWindowMs = 24 * 3_600_000;

export const restoreDeadlineFrom = (atMs: number): string => new Date(atMs + restoreWindowMs).toISOString();

/** The placeholder stored in the unique columns of a deleted row. No user can choose this name. */
export const nameWhileDeleted = (id: string): string => ` ${id}`;

export interface Deleted<Row> {
  readonly deletion: DeletionEntity;
  /** The row as stored, with placeholders instead of its unique names. */
  readonly row: Row;
}

export function findDeleted<Row extends VersionedRow>(
  state: StateView,
  table: TableDefinition<Row, string>,
  id: string,
): Deleted<Row> | undefined {
  const deletion = state.of(deletions).get(id);
  const row = deletion?.kind === table.name ? state.withDeleted(table).get(id) : undefined;
  return deletion && row && { deletion, row };
}

/** Yields the rows that were deleted directly, not by a cascade, in ID order. */
export function* deletedRows<Row extends VersionedRow>(
  state: StateView,
  table: TableDefinition<Row, string>,
  after?: string,
): Generator<Deleted<Row>> {
  for (const { id, withId } of state.of(deletions).all({ after })) {
    const deleted = withId === null ? findDeleted(state, table, id) : undefined;
    if (deleted) yield deleted;
  }
}

/**
 * Returns the time until which a deleted item can be restored. After a backup is restored, everything deleted in it
 * gets another day, because recovering such an item may be the reason for the restore.
 */
export function restorableUntil(state: StateView, { restorableUntil: original }: DeletionEntity): string {
  let latest = original;
  for (const { createdAt } of state.of(formerClusters).all()) {
    const until = restoreDeadlineFrom(Date.parse(createdAt));
    if (until > latest) latest = until;
  }
  return latest;
}

/** Returns the deletion details shown in lists of deleted items. */
export const toDeletionView = (state: StateView, deletion: DeletionEntity, deletedByName: string | null) => ({
  deletedAt: deletion.deletedAt,
  deletedBy: deletion.deletedBy,
  deletedByName,
  restorableUntil: restorableUntil(state, deletion),
});

/**
 * Returns the soft-deleted row. Rejects with the problem code `missing` if the row is not deleted or its restore
 * window has passed.
 */
export function requireRestorable<Row extends VersionedRow>(
  state: StateView,
  table: TableDefinition<Row, string>,
  id: string,
  { at, missing }: { readonly at: string; readonly missing: ProblemCode },
): Deleted<Row> {
  const deleted = findDeleted(state, table, id) ?? reject(missing);
  if (restorableUntil(state, deleted.deletion) <= at) reject(missing, 'It could be brought back for a day.');
  return deleted;
}

interface SoftDeleteTarget {
  readonly id: string;
  readonly name: string;
  /** The parent whose deletion cascaded to this row. Restoring the parent restores this row too. */
  readonly withId?: string | null;
}

/**
 * Soft-deletes a row for one day, together with everything that would cascade from it. The caller must free its unique
 * names.
 */
export function softDelete(
  state: WritableState,
  { name: kind }: Pick<TableDefinition, 'name'>,
  { id, name, withId = null }: SoftDeleteTarget,
  { index: modIndex, at: deletedAt, atMs, actorId: deletedBy }: ApplyContext,
): void {
  const until = restoreDeadlineFrom(atMs);
  state.of(deletions).put({ id, kind, name, withId, deletedAt, deletedBy, restorableUntil: until, modIndex });
}

/** Returns the deletion. Rejects with the problem code `missing` if the row is not deleted or can still be restored. */
export function requireRestoreWindowPassed(
  state: StateView,
  { name: kind }: Pick<TableDefinition, 'name'>,
  id: string,
  { at, missing }: { readonly at: string; readonly missing: ProblemCode },
): DeletionEntity {
  const deletion = state.of(deletions).get(id);
  if (deletion?.kind !== kind) return reject(missing);
  return restorableUntil(state, deletion) > at ? reject(missing, 'It can still be brought back.') : deletion;
}

/**
 * Permanently deletes the row and everything that cascades from it. Returns the row, or undefined if an earlier cascade
 * already removed it.
 */
export function purgeRow<Row extends VersionedRow>(
  state: WritableState,
  table: TableDefinition<Row, string>,
  id: string,
): Row | undefined {
  const row = state.withDeleted(table).get(id);
  if (row) state.of(table).delete(id);
  state.of(deletions).delete(id);
  return row;
}
