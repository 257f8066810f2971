import type { KeyboardEvent } from 'react';
import { useEffect, useId, useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import { pointerOf } from '@config-guardian/values';
import { insertItem, removeValue, swapItems } from '../json/json-edits';
import { textOf, valueOf } from '../json/json-tree';
import { Written } from '../ui/written-text';
import { EntryLine } from './entry-line';
import { titleOf } from './field-frame';
import { innerRules, rulesForValue } from './field-rules';
import { useForm } from './form-context';
import type { ItemsProps } from './item-fields';
import type { OpenedBy } from './open-entry';
import { OpenEntry } from './open-entry';
import { useRows } from './rows';
import { columnsFor } from './entry-columns';

/** Lists with at least this many entries get a search box. */
const searchable = 8;

/**
 * A list of objects, one row per entry. The selected entry opens next to the table, or replaces it on narrow screens.
 */
export function EntryTable({ path, name, items, rules, value, shown }: ItemsProps) {
  const { edit, isReadOnly, added } = useForm();
  const { names, arrange } = useRows(items.map(textOf));
  const [opened, setOpened] = useState(items.length === 1 ? names[0] : undefined);
  const [openedBy, setOpenedBy] = useState<OpenedBy>('start');
  const [words, setWords] = useState('');
  const id = useId();
  const members = useMemo(() => columnsFor(items), [items.length]);
  const [first] = items;
  const firstRules = first && rulesForValue(innerRules(rules, 0, value), valueOf(first));
  const open = names.indexOf(opened ?? -1);
  const lineOf = (row: number | undefined) => document.getElementById(`${id}${row}`);
  const wanted = words.toLowerCase().split(/\s+/).filter(Boolean);
  const found = items.flatMap((item, place) => {
    const text = wanted.length > 0 ? textOf(item).toLowerCase() : '';
    return wanted.every((word) => text.includes(word)) ? { item, place, row: names[place] ?? 0 } : [];
  });

  useEffect(() => {
    const row = names.find((_row, place) => pointerOf([...path, place]) === added.pointer);
    if (row === undefined) return;
    added.pointer = undefined;
    setWords('');
    setOpened(row);
    setOpenedBy('adding');
  }, [items.length]);

  const show = (row: number): void => {
    setOpened(row);
    setOpenedBy('press');
  };
  const move = (place: number, by: 1 | -1): void => {
    const [upper, row] = [Math.min(place, place + by), names[place]];
    if (isReadOnly || upper < 0 || upper + 1 >= items.length) return;
    const focused = document.activeElement;
    flushSync(() => {
      arrange((rows) => rows.toSpliced(upper, 2, ...rows.slice(upper, upper + 2).toReversed()));
      edit((text) => swapItems(text, path, [upper, upper + 1]));
    });
    // The browser drops the focus when a row moves in the DOM.
    if (focused?.closest('tr')) lineOf(row)?.focus();
  };
  const duplicate = (place: number): void => {
    const item = items[place];
    added.pointer = pointerOf([...path, place + 1]);
    if (item) edit((text) => insertItem(text, [...path, place + 1], textOf(item)));
  };
  const leave = (next: number | undefined): void => {
    flushSync(() => setOpened(undefined));
    lineOf(next)?.focus();
  };
  const remove = (place: number): void => {
    const next = names[place + 1] ?? names[place - 1];
    flushSync(() => {
      arrange((rows) => rows.toSpliced(place, 1));
      edit((text) => removeValue(text, [...path, place]));
    });
    leave(next);
  };
  const onKeys = (event: KeyboardEvent, at: number): void => {
    const by = event.key === 'ArrowUp' ? -1 : event.key === 'ArrowDown' ? 1 : undefined;
    if (by === undefined) return;
    event.preventDefault();
    if (event.altKey) move(found[at]?.place ?? 0, by);
    else lineOf(found[at + by]?.row)?.focus();
  };

  return (
    <div className="entries">
      <div data-open={open >= 0 || undefined}>
        <div className="entry-list">
          {items.length >= searchable && (
            <input
              type="search"
              data-filter
              aria-label={`Search in ${name}`}
              placeholder="Search"
              value={words}
              onChange={({ currentTarget }) => setWords(currentTarget.value)}
            />
          )}
          <table>
            <thead>
              <tr>
                <th>
                  <span className="sr-only">Position</span>
                </th>
                {members.map((member) => (
                  <th key={member}>
                    <Written>{titleOf(firstRules && innerRules(firstRules, member, {})) ?? member}</Written>
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {found.slice(0, shown).map(({ item, place, row }, at) => (
                <EntryLine
                  key={row}
                  id={`${id}${row}`}
                  path={[...path, place]}
                  name={name}
                  item={item}
                  members={members}
                  isOpen={row === opened}
                  onOpen={() => show(row)}
                  onKeyDown={(event) => onKeys(event, at)}
                />
              ))}
            </tbody>
          </table>
          {found.length === 0 && <p role="status">No matches</p>}
        </div>
        {items[open] && (
          <OpenEntry
            key={opened}
            path={[...path, open]}
            name={name}
            item={items[open]}
            rules={innerRules(rules, open, value)}
            count={items.length}
            openedBy={openedBy}
            onMove={(by) => move(open, by)}
            onDuplicate={() => duplicate(open)}
            onRemove={() => remove(open)}
            onClose={() => leave(opened)}
          />
        )}
      </div>
    </div>
  );
}
