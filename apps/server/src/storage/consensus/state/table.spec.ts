import * as fc from 'fast-check';
import { cases } from '../../../../../../test/support/runner/cases';
import { Table } from './table';
import { defineTable, encodeKey, endOfPrefix, type TableDefinition, type VersionedRow } from './table-definition';

interface Book extends VersionedRow {
  readonly shelf: string;
  readonly title: string;
  readonly owner: string;
  readonly isbn: string | null;
}

const books = defineTable<Book>()({
  name: 'books',
  entity: class {} as never,
  originalColumns: ['shelf', 'title', 'owner', 'isbn', 'modIndex'],
  key: ['shelf', 'title'],
  unique: { isbn: ['isbn'] },
  indexes: { byShelf: ['shelf'], byOwner: ['owner'] },
  cachedIndexes: ['byOwner'],
});
const aTable = () => new Table<Book>(books as TableDefinition<Book, string>);
const aBook = (overrides: Partial<Book>): Book => ({
  shelf: 'a',
  title: 't',
  owner: 'o',
  isbn: null,
  modIndex: 1,
  ...overrides,
});

const shortString = fc.string({ unit: fc.constantFrom('a', 'b', '\uffff', '\u0001'), minLength: 1, maxLength: 2 });
const change = fc.oneof(
  { weight: 3, arbitrary: fc.record({ shelf: shortString, title: shortString, owner: shortString }) },
  { weight: 1, arbitrary: fc.record({ shelf: shortString, title: shortString, owner: fc.constant(null) }) },
);

describe('Table', () => {
  it('returns the same rows from an index as from a full scan', async () => {
    const walk = fc.record({
      value: shortString,
      prefix: fc.option(shortString),
      after: fc.option(fc.tuple(shortString, shortString)),
    });
    const property = fc.property(fc.array(change, { maxLength: 60 }), walk, (changes, { value, prefix, after }) => {
      const table = aTable();
      const rows = new Map<string, Book>();
      for (const { shelf, title, owner } of changes) {
        const key = encodeKey([shelf, title]);
        if (owner === null) {
          expect(table.remove(key)).toBe(rows.get(key));
          rows.delete(key);
        } else {
          const row = aBook({ shelf, title, owner });
          expect(table.set(row)).toBe(rows.get(key));
          rows.set(key, row);
        }
      }
      const range = { prefix: prefix ?? '', ...(after && { after: encodeKey(after) }) };
      const expected = (column: 'shelf' | 'owner') =>
        [...rows]
          .filter(([key, row]) => row[column] === value && key.startsWith(range.prefix))
          .filter(([key]) => range.after === undefined || key > range.after)
          .sort(([a], [b]) => (a < b ? -1 : 1))
          .map(([, row]) => row);
      for (const [index, column] of [['byShelf', 'shelf'] as const, ['byOwner', 'owner'] as const]) {
        expect([...table.byIndex(index, value, range)]).toEqual(expected(column));
        expect(Array.from(table.walk(index, value, range), ({ row }) => row)).toEqual(expected(column));
      }
      for (const owner of new Set(changes.flatMap((each) => each.owner ?? [])))
        expect(table.list('byOwner', owner)).toEqual([...table.byIndex('byOwner', owner)]);
      expect([...table.rows()]).toEqual([...rows].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, row]) => row));
    });
    await fc.assert(property, { numRuns: cases(100) });
  });

  it("keeps a row's memo until the row is replaced or removed", () => {
    const table = aTable();
    const memos = () => [...table.byIndex('byShelf', 'a')].map(({ title }) => [title, memoOf(title)]);
    const memoOf = (title: string, memo?: string): string | undefined => {
      for (const visited of table.walk('byOwner', 'o')) {
        if (visited.row.title !== title) continue;
        if (memo !== undefined) visited.memo = memo;
        return visited.memo;
      }
      throw new Error(`no row ${title}`);
    };
    for (const title of ['t', 'u', 'v']) table.set(aBook({ title }));
    for (const title of ['t', 'u', 'v']) memoOf(title, `memo ${title}`);
    table.set(aBook({ title: 't', modIndex: 2 }));
    expect(memos()).toEqual([
      ['t', undefined],
      ['u', 'memo u'],
      ['v', 'memo v'],
    ]);
    table.remove(encodeKey(['a', 'u']));
    table.set(aBook({ title: 'w' }));
    table.set(aBook({ title: 'u', modIndex: 3 }));
    expect(memos()).toEqual([
      ['t', undefined],
      ['u', undefined],
      ['v', 'memo v'],
      ['w', undefined],
    ]);
  });

  it('keeps a unique value mapped to the row that took it over', () => {
    const table = aTable();
    table.set(aBook({ title: 'first', isbn: '1' }));
    const second = aBook({ title: 'second', isbn: '1' });
    expect(table.findUniqueConflict(second)).toBe('isbn');
    expect(table.findUniqueConflict(aBook({ title: 'first', isbn: '1', modIndex: 2 }))).toBeUndefined();
    table.set(second);
    table.set(aBook({ title: 'first', isbn: null }));
    expect(table.byUnique('isbn', '1')).toBe(second);
    table.remove(encodeKey(['a', 'first']));
    expect(table.byUnique('isbn', '1')).toBe(second);
    table.remove(encodeKey(['a', 'second']));
    expect(table.byUnique('isbn', '1')).toBeUndefined();
  });

  it('names the index in the error if it does not exist', () => {
    expect(() => [...aTable().byIndex('byColour', 'red')]).toThrow('table books has no index byColour');
    expect(() => aTable().byUnique('colour', 'red')).toThrow('table books has no unique index colour');
  });
});

describe('endOfPrefix', () => {
  it.each([
    ['a', 'b'],
    ['p\u0000', 'p\u0001'],
    ['p\u0000\uffff\uffff', 'p\u0001'],
  ])('maps %j to %j', (prefix, end) => {
    expect(endOfPrefix(prefix)).toBe(end);
  });
});
