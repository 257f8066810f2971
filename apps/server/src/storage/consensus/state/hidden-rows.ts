import type { DeletionEntity } from '../deletions/deletion.entity';
import { deletions } from '../deletions/deletions.table';
import type { Table } from './table';
import { hasNull, keyOf, type ReferenceDefinition, type VersionedRow } from './table-definition';

/** A cascading reference: if the parent row is hidden, so is the row that refers to it. */
interface ParentReference {
  readonly index: string;
  readonly columns: readonly string[];
  readonly to: string;
}

/**
 * Decides which rows are hidden by a soft deletion: those listed in `deletions`, and all that would cascade from them.
 * Hidden rows stay unchanged in their tables, so a soft deletion costs the same for any number of rows.
 */
export class HiddenRows {
  readonly #deletions: Table | undefined;
  readonly #parentReferences = new Map<string, readonly ParentReference[]>();
  /** The tables whose rows can be hidden. Precomputed, because every read checks it. */
  readonly #hideable: ReadonlySet<string>;

  constructor(
    private readonly tables: ReadonlyMap<string, Table>,
    private readonly references: readonly ReferenceDefinition[],
  ) {
    this.#deletions = tables.get(deletions.name);
    for (const name of tables.keys()) this.#parentReferences.set(name, this.#findParentReferences(name));
    this.#hideable = new Set([...tables.keys()].filter((name) => this.#canBeHidden(name)));
  }

  /**
   * Returns true if the table may have hidden rows. This is almost always false, which lets readers skip all other
   * checks.
   */
  mayHide(table: string): boolean {
    return (this.#deletions?.size ?? 0) > 0 && this.#hideable.has(table);
  }

  isHidden(table: string, row: VersionedRow): boolean {
    if (this.#isRestorable(table) && this.#isDeleted(table, keyOf(row, this.tables.get(table)?.definition.key ?? [])))
      return true;
    return this.#parentsOf(table).some(
      ({ columns, to }) => !hasNull(row, columns) && this.#isKeyHidden(to, keyOf(row, columns)),
    );
  }

  /**
   * Returns true if all rows with this index value are hidden, false if none are, and undefined if each row must be
   * checked.
   */
  isValueHidden(table: string, index: string, value: string): boolean | undefined {
    const parents = this.#parentsOf(table);
    const parent = parents.find((reference) => reference.index === index);
    if (!parent) return undefined;
    if (this.#isKeyHidden(parent.to, value)) return true;
    return parents.length === 1 && !this.#isRestorable(table) ? false : undefined;
  }

  #isKeyHidden(table: string, key: string): boolean {
    if (this.#isRestorable(table) && this.#isDeleted(table, key)) return true;
    if (this.#parentsOf(table).length === 0) return false;
    const row = this.tables.get(table)?.get(key);
    return row !== undefined && this.isHidden(table, row);
  }

  #isDeleted(table: string, key: string): boolean {
    return (this.#deletions?.get(key) as DeletionEntity | undefined)?.kind === table;
  }

  #isRestorable(table: string): boolean {
    return this.tables.get(table)?.definition.isRestorable === true;
  }

  #parentsOf(table: string): readonly ParentReference[] {
    return this.#parentReferences.get(table) ?? [];
  }

  /** Returns only the references whose parent can be hidden. */
  #findParentReferences(table: string): readonly ParentReference[] {
    return this.references
      .filter(({ from, to, onDelete }) => from.name === table && onDelete === 'cascade' && this.#canBeHidden(to.name))
      .map(({ from, index, to }) => ({ index, columns: from.indexes[index] ?? [], to: to.name }));
  }

  #canBeHidden(table: string): boolean {
    return this.#isRestorable(table) || this.#findParentReferences(table).length > 0;
  }
}
