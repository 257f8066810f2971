import { useState } from 'react';

/** The items of a list at the last render, each with a stable key. */
interface Rows {
  readonly texts: readonly string[];
  readonly keys: readonly number[];
}

let lastKey = 0;
const newKeys = (count: number): readonly number[] => Array.from({ length: count }, () => ++lastKey);

/**
 * Assigns keys after a change: an edited item keeps its key, and insertions and removals do not affect the keys of
 * other items.
 */
export function reconcileKeys({ texts, keys }: Rows, next: readonly string[]): Rows {
  const maxCommon = Math.min(texts.length, next.length);
  let prefix = 0;
  while (prefix < maxCommon && texts[prefix] === next[prefix]) prefix++;
  let suffix = 0;
  while (suffix < maxCommon - prefix && texts.at(-1 - suffix) === next.at(-1 - suffix)) suffix++;
  const changedCount = next.length - prefix - suffix;
  const isSameLength = texts.length === next.length;
  const middleKeys = isSameLength ? keys.slice(prefix, prefix + changedCount) : newKeys(changedCount);
  return { texts: next, keys: [...keys.slice(0, prefix), ...middleKeys, ...keys.slice(keys.length - suffix)] };
}

/**
 * Gives list items stable React keys. With index keys, incomplete input would jump to a neighbouring item. Call
 * `reorder` before changing the list from the form; other changes are detected by comparing the texts.
 */
export function useRowKeys(texts: readonly string[]) {
  const [previous, setPrevious] = useState((): Rows => ({ texts, keys: newKeys(texts.length) }));
  const isSame = texts.length === previous.texts.length && texts.every((text, index) => text === previous.texts[index]);
  const rows = isSame ? previous : reconcileKeys(previous, texts);
  if (!isSame) setPrevious(rows);
  const reorder = (change: <Item>(items: readonly Item[]) => readonly Item[]): void =>
    setPrevious({ texts: change(rows.texts), keys: change(rows.keys) });
  return { keys: rows.keys, reorder };
}
