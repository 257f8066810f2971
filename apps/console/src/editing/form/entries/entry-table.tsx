import { type KeyboardEvent, useMemo, useState } from 'react';
import { type JsonNode, textOf, valueOf } from '../../../json/json-tree';
import { UserText } from '../../../ui/user-text';
import { titleOf } from '../fields/field-frame';
import { childSubschema, subschemaForValue } from '../../schema/subschema';
import type { ItemsProps } from '../fields/item-fields';
import { EntryPanel } from './entry-panel';
import { columnsFor } from './entry-columns';
import { EntryRow } from './entry-row';
import { useEntries } from './use-entries';

/** Lists with at least this many entries get a search box. */
const minEntriesForSearch = 8;

const directionByKey: Readonly<Record<string, 1 | -1>> = { ArrowUp: -1, ArrowDown: 1 };

/**
 * Shows a JSON list of objects as a searchable table, with one row per entry. The open entry is edited in a panel next
 * to the table, which replaces the table on narrow screens.
 *
 * An `index` is an entry's position in the whole list, and a `matchIndex` its position among the search results. A row
 * key identifies an entry wherever it moves.
 */
export function EntryTable({ path, name, items, subschema, value, visibleCount }: ItemsProps) {
  const [query, setQuery] = useState('');
  // The search could hide an entry that has just been added.
  const clearSearch = (): void => setQuery('');
  const entries = useEntries({ path, items }, clearSearch);
  const { rowKeys, openRowKey } = entries;
  const openIndex = rowKeys.findIndex((rowKey) => rowKey === openRowKey);
  const openItem = items[openIndex];

  // oxlint-disable-next-line react/exhaustive-deps -- Keep the columns stable while the user edits an entry.
  const columns = useMemo(() => columnsFor(items), [items.length]);
  // The schema of the first entry provides the titles of the columns.
  const [firstItem] = items;
  const firstItemSchema = firstItem && subschemaForValue(childSubschema(subschema, 0, value), valueOf(firstItem));
  const titleOfColumn = (column: string): string =>
    titleOf(firstItemSchema && childSubschema(firstItemSchema, column, {})) ?? column;

  const searchWords = query.toLowerCase().split(/\s+/).filter(Boolean);
  const matches = items
    .map((item, index) => ({ item, index, rowKey: rowKeys[index] }))
    .filter(({ item }) => containsAll(item, searchWords));

  /** An arrow key moves the focus to the next visible row. With Alt, it moves the entry itself. */
  const onRowKeyDown = (event: KeyboardEvent, index: number, matchIndex: number): void => {
    const direction = directionByKey[event.key];
    if (!direction) return;
    event.preventDefault();
    if (event.altKey) entries.move(index, direction);
    else entries.focusRow(matches[matchIndex + direction]?.rowKey);
  };

  return (
    <div className="entries">
      <div data-open={openIndex >= 0 || undefined}>
        <div className="entry-list">
          {items.length >= minEntriesForSearch && (
            <input
              type="search"
              data-filter
              aria-label={`Search in ${name}`}
              placeholder="Search"
              value={query}
              onChange={({ currentTarget }) => setQuery(currentTarget.value)}
            />
          )}
          <table>
            <thead>
              <tr>
                <th>
                  <span className="sr-only">Position</span>
                </th>
                {columns.map((column) => (
                  <th key={column}>
                    <UserText>{titleOfColumn(column)}</UserText>
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {matches.slice(0, visibleCount).map(({ item, index, rowKey }, matchIndex) => (
                <EntryRow
                  key={rowKey}
                  id={entries.rowId(rowKey)}
                  path={[...path, index]}
                  name={name}
                  item={item}
                  columns={columns}
                  isOpen={rowKey === openRowKey}
                  onOpen={() => entries.open(rowKey, 'press')}
                  onKeyDown={(event) => onRowKeyDown(event, index, matchIndex)}
                />
              ))}
            </tbody>
          </table>
          {matches.length === 0 && <p role="status">No matches</p>}
        </div>
        {openItem && (
          <EntryPanel
            key={openRowKey}
            path={[...path, openIndex]}
            name={name}
            item={openItem}
            subschema={childSubschema(subschema, openIndex, value)}
            count={items.length}
            openedBy={entries.openedBy}
            onMove={(direction) => entries.move(openIndex, direction)}
            onDuplicate={() => entries.duplicate(openIndex)}
            onRemove={() => entries.remove(openIndex)}
            onClose={() => entries.close(openRowKey)}
          />
        )}
      </div>
    </div>
  );
}

function containsAll(item: JsonNode, lowercaseWords: readonly string[]): boolean {
  if (lowercaseWords.length === 0) return true;
  const text = textOf(item).toLowerCase();
  return lowercaseWords.every((word) => text.includes(word));
}
