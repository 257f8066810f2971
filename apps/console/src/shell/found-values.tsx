import type { Shapes } from '../api/client';
import { placeOf } from '../ui/change-list';
import { Written } from '../ui/written-text';

/** Splits a query into terms, the same way as the node. */
export const wordsOf = (text: string): readonly string[] =>
  text
    .split(/\s+/)
    .map((word) => word.replace(/(.)[:,]$/, '$1'))
    .filter(Boolean);

/** Highlights the search terms in a text. */
export function Marked({ text, words }: { text: string; words: readonly string[] }) {
  if (words.length === 0) return text;
  const pattern = words.map((word) => word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')).join('|');
  return text
    .split(new RegExp(`(${pattern})`, 'i'))
    .map((part, place) => (place % 2 === 1 ? <mark key={place}>{part}</mark> : part));
}

interface FoundValuesProps {
  readonly values: NonNullable<Shapes['FoundConfigDto']['matches']>;
  readonly words: readonly string[];
}

/** Omits the `$secret` field of a reference, which means nothing to users. */
const shownPlace = (pointer: string): string => placeOf(pointer.replace(/\/\$secret$/, ''));

/** The values of a config that match the search. */
export const FoundValues = ({ values, words }: FoundValuesProps) => (
  <div className="values">
    {values.map(({ pointer, text }) => (
      <div key={pointer}>
        <Written>{Marked({ text: shownPlace(pointer), words })}</Written>{' '}
        <Written isCode>{Marked({ text, words })}</Written>
      </div>
    ))}
  </div>
);
