import type { DataSource, EntityMetadata, ValueTransformer } from 'typeorm';

export interface LayoutColumn {
  readonly property: string;
  readonly name: string;
  /** The PostgreSQL type name, without precision. */
  readonly type: string;
  readonly nullable: boolean;
  readonly primary: boolean;
  /** Whether the column is part of an index that cannot hold long values. */
  readonly indexed: boolean;
  /** Converts an entity value to a query parameter. Undefined if no conversion is needed. */
  readonly toDatabase: ((value: unknown) => unknown) | undefined;
  /** Converts a driver value to an entity value. Undefined if no conversion is needed. */
  readonly toRow: ((value: unknown) => unknown) | undefined;
}

/** A table as its entity describes it, with everything needed to read and write rows in bulk. */
export interface TableLayout {
  readonly name: string;
  readonly columns: readonly LayoutColumn[];
  readonly key: readonly LayoutColumn[];
}

const postgresTypes: ReadonlySet<string> = new Set(['text', 'integer', 'bigint', 'boolean', 'timestamptz']);

export function layoutOf(dataSource: DataSource, entity: new () => object): TableLayout {
  const metadata = dataSource.getMetadata(entity);
  const indexed = indexedProperties(metadata);
  const columns = metadata.columns.map((column): LayoutColumn => {
    const type = dataSource.driver.normalizeType(column).replace('timestamp with time zone', 'timestamptz');
    if (!postgresTypes.has(type) || column.isArray) {
      throw new Error(`column ${metadata.tableName}.${column.databaseName} has an unsupported type: ${type}`);
    }
    const transformer = singleTransformer(column.transformer, column.databaseName);
    return {
      property: column.propertyName,
      name: column.databaseName,
      type,
      nullable: column.isNullable,
      primary: column.isPrimary,
      indexed: indexed.has(column.propertyName),
      toDatabase: transformer?.to.bind(transformer),
      toRow: transformer?.from.bind(transformer),
    };
  });
  return { name: metadata.tableName, columns, key: columns.filter((column) => column.primary) };
}

export const quote = (name: string): string => `"${name.replaceAll('"', '""')}"`;

/** Builds a `SELECT` list that aliases each column to its property name. */
export const selectList = (layout: TableLayout): string =>
  layout.columns.map(({ name, property }) => `${quote(name)} AS ${quote(property)}`).join(', ');

/** Returns a function that converts a driver row, in place, into a plain state row. */
export function rowReader(layout: TableLayout): (record: Record<string, unknown>) => object {
  const transformed = layout.columns.flatMap(({ property, toRow }) => (toRow ? [{ property, toRow }] : []));
  return (record) => {
    for (const { property, toRow } of transformed) record[property] = toRow(record[property]);
    return record;
  };
}

function singleTransformer(
  transformer: ValueTransformer | ValueTransformer[] | undefined,
  name: string,
): ValueTransformer | undefined {
  if (Array.isArray(transformer)) throw new Error(`column ${name} has more than one transformer`);
  return transformer;
}

/**
 * Returns the properties whose columns are indexed. Ignores indexes that are defined only in migrations, because they
 * index fragments of a value and so do not limit its length.
 */
function indexedProperties(metadata: EntityMetadata): ReadonlySet<string> {
  const sets = [
    metadata.primaryColumns,
    ...metadata.indices.filter((index) => index.synchronize).map((index) => index.columns),
  ];
  return new Set(
    [...sets, ...metadata.uniques.map((unique) => unique.columns)].flat().map((column) => column.propertyName),
  );
}
