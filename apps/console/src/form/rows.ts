import { useState } from 'react';

/** The items of a list at the last render, each with a stable key. */
interface Rows {
  readonly texts: readonly string[];
  readonly names: readonly number[];
}

let lastName = 0;
const newNames = (count: number): readonly number[] => Array.from({ length: count }, () => ++lastName);

/**
 * Assigns keys after a change: an edited item keeps its key, and insertions and removals do not affect the keys of
 * other items.
 */
export function carryNames({ texts, names }: Rows, next: readonly string[]): Rows {
  const most = Math.min(texts.length, next.length);
  let before = 0;
  while (before < most && texts[before] === next[before]) before++;
  let behind = 0;
  while (behind < most - before && texts.at(-1 - behind) === next.at(-1 - behind)) behind++;
  const changed = next.length - before - behind;
  const isSameNumber = texts.length === next.length;
  const between = isSameNumber ? names.slice(before, before + changed) : newNames(changed);
  return { texts: next, names: [...names.slice(0, before), ...between, ...names.slice(names.length - behind)] };
}

/**
 * Gives list items stable React keys. With index keys, incomplete input would jump to a neighbouring item. Call
 * `reorder` before changing the list from the form; other changes are detected by comparing the texts.
 */
export function useRows(texts: readonly string[]) {
  const [known, setKnown] = useState((): Rows => ({ texts, names: newNames(texts.length) }));
  const isSame = texts.length === known.texts.length && texts.every((text, place) => text === known.texts[place]);
  const rows = isSame ? known : carryNames(known, texts);
  if (!isSame) setKnown(rows);
  const arrange = (change: <Item>(items: readonly Item[]) => readonly Item[]): void =>
    setKnown({ texts: change(rows.texts), names: change(rows.names) });
  return { names: rows.names, arrange };
}
