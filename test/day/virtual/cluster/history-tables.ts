// Keeps the rows that a node stores only in PostgreSQL, and answers TypeORM's `find` methods from them.
import type { Type } from '@nestjs/common';
import { FindOperator } from 'typeorm';
import type { RowChange } from '../../../../apps/server/src/storage/consensus/state/transaction';

type Row = Readonly<Record<string, unknown>>;
type Where = Row | readonly Row[];

interface FindOptions {
  readonly where?: Where;
  readonly order?: Readonly<Record<string, 'ASC' | 'DESC'>>;
  readonly take?: number;
}

export class HistoryTables {
  readonly #rowsByEntity = new Map<Type, object[]>();

  append(changes: readonly RowChange[]): void {
    for (const { table, after } of changes) {
      if (table.kind !== 'history' || !after) continue;
      const rows = this.#rowsByEntity.get(table.entity) ?? [];
      this.#rowsByEntity.set(table.entity, rows);
      rows.push(after);
    }
  }

  /** Returns the rows in log order. */
  of<Entity>(entity: Type<Entity>): readonly Entity[] {
    return (this.#rowsByEntity.get(entity) ?? []) as Entity[];
  }

  find(entity: Type<Row>, { where = {}, order = {}, take }: FindOptions): Row[] {
    const alternatives = [where].flat();
    const rows = this.of(entity).filter((row) => alternatives.some((conditions) => matches(row, conditions)));
    for (const [column, direction] of Object.entries(order).reverse())
      rows.sort((a, b) => compare(a[column], b[column]) * (direction === 'ASC' ? 1 : -1));
    return rows.slice(0, take);
  }

  /** Returns the methods of TypeORM's `Repository` that the server uses. */
  repositoryOf(entity: Type<Row>) {
    const findOne = async (options: FindOptions) => this.find(entity, options)[0] ?? null;
    return {
      find: async (options: FindOptions) => this.find(entity, options),
      findBy: async (where: Where) => this.find(entity, { where }),
      findOne,
      findOneBy: (where: Where) => findOne({ where }),
      findOneByOrFail: async (where: Where) =>
        (await findOne({ where })) ?? Promise.reject(new Error(`no ${entity.name} has ${JSON.stringify(where)}`)),
    };
  }
}

const compare = (a: unknown, b: unknown): number => (a === b ? 0 : (a as number) < (b as number) ? -1 : 1);

const matches = (row: Row, conditions: Row): boolean =>
  Object.entries(conditions).every(([column, expected]) =>
    expected instanceof FindOperator ? satisfies(row[column], expected) : row[column] === expected,
  );

function satisfies(value: unknown, { type, value: operand }: FindOperator<unknown>): boolean {
  switch (type) {
    case 'in':
      return (operand as readonly unknown[]).includes(value);
    case 'lessThanOrEqual':
      return compare(value, operand) <= 0;
    case 'moreThan':
      return compare(value, operand) > 0;
    default:
      throw new Error(`the virtual history has no operator ${type}`);
  }
}
