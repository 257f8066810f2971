import type { KeyboardEvent } from 'react';
import { useEffect, useId, useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import { pointerOf } from '@config-guardian/values';
import { insertItem, removeValue, swapItems } from '../../../json/json-edits';
import { textOf, valueOf, fieldOf } from '../../../json/json-tree';
import { UserText } from '../../../ui/user-text';
import { titleOf } from '../fields/field-frame';
import { childSubschema, subschemaForValue } from '../../schema/subschema';
import { useForm, useErrorsIn } from '../form-context';
import type { ItemsProps } from '../fields/item-fields';
import type { OpenedBy } from './entry-panel';
import { EntryPanel } from './entry-panel';
import { useRowKeys } from '../fields/row-keys';
import { columnsFor, summarize } from './entry-columns';
import type { Path, JsonNode } from '../../../json/json-tree';
import { useIsPlainData } from '../../../ui/plain-data-context';

/** Lists with at least this many entries get a search box. */
const minEntriesForSearch = 8;

/**
 * A list of objects, one row per entry. The selected entry opens next to the table, or replaces it on narrow screens.
 */
export function EntryTable({ path, name, items, subschema, value, visibleCount }: ItemsProps) {
  const [query, setQuery] = useState('');
  const entries = useEntries({ path, items }, () => setQuery(''));
  const { id, keys, openRowKey, openedBy, rowElement, openRow, closeEntry, move, duplicate, remove } = entries;
  // oxlint-disable-next-line react/exhaustive-deps -- Keep the columns stable while the user edits an entry.
  const columns = useMemo(() => columnsFor(items), [items.length]);
  const [first] = items;
  const firstItemSchema = first && subschemaForValue(childSubschema(subschema, 0, value), valueOf(first));
  const openIndex = keys.indexOf(openRowKey ?? -1);
  const terms = query.toLowerCase().split(/\s+/).filter(Boolean);
  const matches = items.flatMap((item, index) => {
    const text = terms.length > 0 ? textOf(item).toLowerCase() : '';
    return terms.every((word) => text.includes(word)) ? { item, index, row: keys[index] ?? 0 } : [];
  });

  const onRowKeyDown = (event: KeyboardEvent, matchIndex: number): void => {
    const direction = event.key === 'ArrowUp' ? -1 : event.key === 'ArrowDown' ? 1 : undefined;
    if (direction === undefined) return;
    event.preventDefault();
    if (event.altKey) move(matches[matchIndex]?.index ?? 0, direction);
    else rowElement(matches[matchIndex + direction]?.row)?.focus();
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
                    <UserText>
                      {titleOf(firstItemSchema && childSubschema(firstItemSchema, column, {})) ?? column}
                    </UserText>
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {matches.slice(0, visibleCount).map(({ item, index, row }, matchIndex) => (
                <EntryRow
                  key={row}
                  id={`${id}${row}`}
                  path={[...path, index]}
                  name={name}
                  item={item}
                  columns={columns}
                  isOpen={row === openRowKey}
                  onOpen={() => openRow(row)}
                  onKeyDown={(event) => onRowKeyDown(event, matchIndex)}
                />
              ))}
            </tbody>
          </table>
          {matches.length === 0 && <p role="status">No matches</p>}
        </div>
        {items[openIndex] && (
          <EntryPanel
            key={openRowKey}
            path={[...path, openIndex]}
            name={name}
            item={items[openIndex]}
            subschema={childSubschema(subschema, openIndex, value)}
            count={items.length}
            openedBy={openedBy}
            onMove={(direction) => move(openIndex, direction)}
            onDuplicate={() => duplicate(openIndex)}
            onRemove={() => remove(openIndex)}
            onClose={() => closeEntry(openRowKey)}
          />
        )}
      </div>
    </div>
  );
}

/** Tracks the open entry, and keeps it and the focus with their row while the list is edited. */
function useEntries({ path, items }: Pick<ItemsProps, 'path' | 'items'>, onAdded: () => void) {
  const { edit, isReadOnly, justAdded } = useForm();
  const { keys, reorder } = useRowKeys(items.map(textOf));
  const [openRowKey, setOpenRowKey] = useState(items.length === 1 ? keys[0] : undefined);
  const [openedBy, setOpenedBy] = useState<OpenedBy>('start');
  const id = useId();
  const rowElement = (row: number | undefined) => document.getElementById(`${id}${row}`);
  useEffect(() => {
    const row = keys.find((_row, index) => pointerOf([...path, index]) === justAdded.pointer);
    if (row === undefined) return;
    justAdded.pointer = undefined;
    onAdded();
    setOpenRowKey(row);
    setOpenedBy('adding');
    // oxlint-disable-next-line react/exhaustive-deps -- Look for an added entry only when the number of entries changes.
  }, [items.length]);

  const openRow = (row: number): void => {
    setOpenRowKey(row);
    setOpenedBy('press');
  };
  const move = (index: number, direction: 1 | -1): void => {
    const [upperIndex, row] = [Math.min(index, index + direction), keys[index]];
    if (isReadOnly || upperIndex < 0 || upperIndex + 1 >= items.length) return;
    const focused = document.activeElement;
    flushSync(() => {
      reorder((rows) => rows.toSpliced(upperIndex, 2, ...rows.slice(upperIndex, upperIndex + 2).toReversed()));
      edit((text) => swapItems(text, path, [upperIndex, upperIndex + 1]));
    });
    // The browser drops the focus when a row moves in the DOM.
    if (focused?.closest('tr')) rowElement(row)?.focus();
  };
  const duplicate = (index: number): void => {
    const item = items[index];
    justAdded.pointer = pointerOf([...path, index + 1]);
    if (item) edit((text) => insertItem(text, [...path, index + 1], textOf(item)));
  };
  const closeEntry = (next: number | undefined): void => {
    flushSync(() => setOpenRowKey(undefined));
    rowElement(next)?.focus();
  };
  const remove = (index: number): void => {
    const next = keys[index + 1] ?? keys[index - 1];
    flushSync(() => {
      reorder((rows) => rows.toSpliced(index, 1));
      edit((text) => removeValue(text, [...path, index]));
    });
    closeEntry(next);
  };
  return { id, keys, openRowKey, openedBy, rowElement, openRow, closeEntry, move, duplicate, remove };
}

interface EntryRowProps {
  readonly id: string;
  readonly path: Path;
  /** The name of the list. */
  readonly name: string;
  readonly item: JsonNode;
  /** The fields shown as columns. */
  readonly columns: readonly string[];
  readonly isOpen: boolean;
  readonly onOpen: () => void;
  readonly onKeyDown: (event: KeyboardEvent) => void;
}

/** The table row for one list entry. */
function EntryRow({ id, path, name, item, columns, isOpen, onOpen, onKeyDown }: EntryRowProps) {
  const error = useErrorsIn(path);
  const isPlainData = useIsPlainData();
  const position = Number(path.at(-1)) + 1;
  const cells = columns.map((column) => {
    const value = fieldOf(item, column);
    return value ? summarize(value, isPlainData) : '';
  });
  const [first, ...others] = columns.length > 0 ? cells : [summarize(item, isPlainData)];
  return (
    <tr data-open={isOpen || undefined} onClick={onOpen}>
      <td>{position}</td>
      <td>
        <button
          id={id}
          type="button"
          className="clipped"
          data-entry
          aria-expanded={isOpen}
          aria-keyshortcuts="Alt+ArrowUp Alt+ArrowDown"
          onKeyDown={onKeyDown}
        >
          {error !== undefined && (
            <span className="error" title={error}>
              <span aria-hidden="true">●</span>
              <span className="sr-only">Invalid:</span>{' '}
            </span>
          )}
          <UserText>{first || `${name} ${position}`}</UserText>
        </button>
      </td>
      {others.map((text, index) => (
        <td key={columns[index + 1]}>
          <span className="clipped">
            <UserText>{text}</UserText>
          </span>
        </td>
      ))}
    </tr>
  );
}
