import { getMetadataArgsStorage } from 'typeorm';
import type { EntityClass, TableDefinition } from './table-definition';

type Table = Pick<TableDefinition<object, string>, 'entity' | 'originalColumns'>;

/** The properties that a row can have. */
export interface RowShape {
  /** The table's original columns, which every row has. */
  readonly originalColumns: readonly string[];
  /** Columns added in later releases, sorted by name. A row has such a property only if it has a value. */
  readonly addedColumns: readonly string[];
  /**
   * A template with every original column set to null. V8 turns an object into a hash table if many properties are
   * added one at a time.
   */
  readonly template: object;
}

const shapes = new Map<EntityClass<object>, RowShape>();

export function shapeOf({ entity, originalColumns }: Table): RowShape {
  let shape = shapes.get(entity);
  if (!shape) {
    const columns = [...listColumns(entity)];
    const originalNames = originalColumns ?? columns;
    const addedColumns = columns.filter((column) => !originalNames.includes(column)).sort();
    const template = JSON.parse(
      JSON.stringify(Object.fromEntries(originalNames.map((column) => [column, null]))),
    ) as object;
    shapes.set(entity, (shape = { originalColumns: originalNames, addedColumns, template }));
  }
  return shape;
}

/**
 * Yields an entity's own columns, then its inherited ones. Decorator metadata is static, so no connection is needed.
 */
function* listColumns(entity: EntityClass<object>): Generator<string> {
  for (let target = entity; target !== Function.prototype; target = Object.getPrototypeOf(target)) {
    for (const column of getMetadataArgsStorage().filterColumns(target)) yield column.propertyName;
  }
}

/**
 * Returns the row with its properties in a fixed order, whether it comes from `apply` or from the database. Results are
 * built from rows and stored as JSON, so all nodes must agree on the properties and their order, even after a restart
 * or alongside a build that does not know the newer columns.
 */
export function shapeRow<Row extends object>(table: Table, row: Row): Row {
  const { originalColumns: originalNames, addedColumns, template } = shapeOf(table);
  const values = row as Readonly<Record<string, unknown>>;
  const result: Record<string, unknown> = { ...template };
  for (const column of originalNames) result[column] = values[column];
  for (const column of addedColumns) {
    const value = values[column];
    if (value !== null && value !== undefined) result[column] = value;
  }
  return result as Row;
}
