import { isSchemaChanged, type SchemaRef } from '../../ui/change-list';

/** An item of a dry run or a change request. One without `changes` is assumed to change something. */
export interface ConfigChange {
  readonly projectId: string;
  readonly operation: string;
  readonly changes?: readonly unknown[];
  readonly patch?: unknown;
  readonly contentRemoved?: unknown;
  readonly previousSchema?: SchemaRef | null;
  readonly schema?: SchemaRef | null;
}

/** A patch that changes nothing now still sets its values when it is published. */
const changesNothing = (item: ConfigChange): boolean =>
  (item.operation === 'update' || item.operation === 'rollback') &&
  item.changes?.length === 0 &&
  !item.patch &&
  !item.contentRemoved &&
  !isSchemaChanged(item.previousSchema ?? null, item.schema ?? null);

/** Omits the items that change no value, unless all are like that, as when only an expiry changes. */
export const effectiveChanges = <Item extends ConfigChange>(items: readonly Item[]): readonly Item[] =>
  items.every(changesNothing) ? items : items.filter((item) => !changesNothing(item));

export const targetIdsOf = (items: readonly ConfigChange[]): readonly string[] => [
  ...new Set(effectiveChanges(items).map(({ projectId }) => projectId)),
];
