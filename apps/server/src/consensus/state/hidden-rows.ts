import type { DeletionEntity } from '../deletions/deletion.entity';
import { deletions } from '../deletions/deletions.table';
import type { Table } from './table';
import type { ReferenceDefinition, VersionedRow } from './table-definition';
import { hasNull, keyOf } from './table-definition';

/** A cascading reference: if the parent row is hidden, so is the row that refers to it. */
interface Belonging {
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
  readonly #belongings = new Map<string, readonly Belonging[]>();
  /** The tables whose rows can be hidden. Precomputed, because every read checks it. */
  readonly #hideable: ReadonlySet<string>;

  constructor(
    private readonly tables: ReadonlyMap<string, Table>,
    private readonly references: readonly ReferenceDefinition[],
  ) {
    this.#deletions = tables.get(deletions.name);
    for (const name of tables.keys()) this.#belongings.set(name, this.#belongingsOf(name));
    this.#hideable = new Set([...tables.keys()].filter((name) => this.#canBeHidden(name)));
  }

  /** Almost always false, which lets readers skip all other checks. */
  mayHide(table: string): boolean {
    return (this.#deletions?.size ?? 0) > 0 && this.#hideable.has(table);
  }

  isHidden(table: string, row: VersionedRow): boolean {
    if (this.#isRestorable(table) && this.#isDeleted(table, keyOf(row, this.tables.get(table)?.definition.key ?? [])))
      return true;
    return this.#belongsTo(table).some(
      ({ columns, to }) => !hasNull(row, columns) && this.#isKeyHidden(to, keyOf(row, columns)),
    );
  }

  /**
   * Returns true if all rows with this index value are hidden, false if none are, and undefined if each row must be
   * checked.
   */
  isValueHidden(table: string, index: string, value: string): boolean | undefined {
    const belongings = this.#belongsTo(table);
    const belonging = belongings.find((one) => one.index === index);
    if (!belonging) return undefined;
    if (this.#isKeyHidden(belonging.to, value)) return true;
    return belongings.length === 1 && !this.#isRestorable(table) ? false : undefined;
  }

  #isKeyHidden(table: string, key: string): boolean {
    if (this.#isRestorable(table) && this.#isDeleted(table, key)) return true;
    if (this.#belongsTo(table).length === 0) return false;
    const row = this.tables.get(table)?.get(key);
    return row !== undefined && this.isHidden(table, row);
  }

  #isDeleted(table: string, key: string): boolean {
    return (this.#deletions?.get(key) as DeletionEntity | undefined)?.kind === table;
  }

  #isRestorable(table: string): boolean {
    return this.tables.get(table)?.definition.isRestorable === true;
  }

  #belongsTo(table: string): readonly Belonging[] {
    return this.#belongings.get(table) ?? [];
  }

  /** Returns only the references whose parent can be hidden. */
  #belongingsOf(table: string): readonly Belonging[] {
    return this.references
      .filter(({ from, to, onDelete }) => from.name === table && onDelete === 'cascade' && this.#canBeHidden(to.name))
      .map(({ from, index, to }) => ({ index, columns: from.indexes[index] ?? [], to: to.name }));
  }

  #canBeHidden(table: string): boolean {
    return this.#isRestorable(table) || this.#belongingsOf(table).length > 0;
  }
}
