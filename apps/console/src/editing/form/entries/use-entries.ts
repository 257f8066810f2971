import { useEffect, useId, useState } from 'react';
import { flushSync } from 'react-dom';
import { pointerOf } from '@config-guardian/values';
import { insertItem, removeValue, swapItems } from '../../../json/json-edits';
import { textOf } from '../../../json/json-tree';
import type { ItemsProps } from '../fields/item-fields';
import { useRowKeys } from '../fields/row-keys';
import { useForm } from '../form-context';
import type { OpenedBy } from './entry-panel';

/**
 * Tracks which entry of a list is open, and moves, duplicates and removes entries.
 *
 * An index is an entry's current position in the list. A row key identifies the entry wherever it moves, so the open
 * panel and the focus follow row keys. `flushSync` renders an edit immediately, so that a row can then be focused.
 */
export function useEntries({ path, items }: Pick<ItemsProps, 'path' | 'items'>, onAdded: () => void) {
  const { edit, isReadOnly, justAdded } = useForm();
  const { keys: rowKeys, reorder: reorderRowKeys } = useRowKeys(items.map(textOf));
  // The only entry of a list is open from the start.
  const [openRowKey, setOpenRowKey] = useState(items.length === 1 ? rowKeys[0] : undefined);
  const [openedBy, setOpenedBy] = useState<OpenedBy>('start');
  const idPrefix = useId();
  const rowId = (rowKey: number | undefined): string => `${idPrefix}${rowKey}`;
  const focusRow = (rowKey: number | undefined): void => document.getElementById(rowId(rowKey))?.focus();

  const open = (rowKey: number | undefined, reason: OpenedBy): void => {
    setOpenRowKey(rowKey);
    setOpenedBy(reason);
  };

  // Opens a new entry. The code that adds one leaves its JSON Pointer in the form's `justAdded`.
  useEffect(() => {
    const addedRowKey = rowKeys.find((_rowKey, index) => pointerOf([...path, index]) === justAdded.pointer);
    if (addedRowKey === undefined) return;
    justAdded.pointer = undefined;
    onAdded();
    open(addedRowKey, 'adding');
    // oxlint-disable-next-line react/exhaustive-deps -- Look for an added entry only when the number of entries changes.
  }, [items.length]);

  const close = (rowKeyToFocus: number | undefined): void => {
    flushSync(() => setOpenRowKey(undefined));
    focusRow(rowKeyToFocus);
  };

  /** Swaps an entry with the one above (-1) or below (1). */
  const move = (index: number, direction: 1 | -1): void => {
    const upperIndex = Math.min(index, index + direction);
    const lowerIndex = upperIndex + 1;
    if (isReadOnly || upperIndex < 0 || lowerIndex >= items.length) return;
    const focused = document.activeElement;
    flushSync(() => {
      reorderRowKeys((rows) => swapWithNext(rows, upperIndex));
      edit((text) => swapItems(text, path, [upperIndex, lowerIndex]));
    });
    // The browser drops the focus when a row moves in the DOM.
    if (focused?.closest('tr')) focusRow(rowKeys[index]);
  };

  const duplicate = (index: number): void => {
    const item = items[index];
    const copyPath = [...path, index + 1];
    justAdded.pointer = pointerOf(copyPath);
    if (item) edit((text) => insertItem(text, copyPath, textOf(item)));
  };

  const remove = (index: number): void => {
    const neighborRowKey = rowKeys[index + 1] ?? rowKeys[index - 1];
    flushSync(() => {
      reorderRowKeys((rows) => rows.toSpliced(index, 1));
      edit((text) => removeValue(text, [...path, index]));
    });
    close(neighborRowKey);
  };

  return { rowKeys, openRowKey, openedBy, rowId, focusRow, open, close, move, duplicate, remove };
}

function swapWithNext<Item>(list: readonly Item[], index: number): readonly Item[] {
  const pair = list.slice(index, index + 2);
  return list.toSpliced(index, 2, ...pair.toReversed());
}
