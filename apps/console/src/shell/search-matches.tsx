import type { ApiSchemas } from '../api/client';
import { formatPointer, referenceSuffix } from '../json/pointer-labels';
import { UserText } from '../ui/user-text';

/** Splits a query into terms, the same way as the node. */
export const searchTermsOf = (text: string): readonly string[] =>
  text
    .split(/\s+/)
    .map((word) => word.replace(/(.)[:,]$/, '$1'))
    .filter(Boolean);

/** Highlights the search terms in a text. */
export function Highlighted({ text, words }: { text: string; words: readonly string[] }) {
  if (words.length === 0) return text;
  const pattern = words.map((word) => word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')).join('|');
  return text
    .split(new RegExp(`(${pattern})`, 'i'))
    .map((part, index) => (index % 2 === 1 ? <mark key={index}>{part}</mark> : part));
}

interface SearchMatchesProps {
  readonly values: NonNullable<ApiSchemas['FoundConfigDto']['matches']>;
  readonly moreCount?: number | undefined;
  readonly words: readonly string[];
}

const displayPath = (pointer: string): string => formatPointer(pointer.replace(referenceSuffix, ''));

/** The values of a config that match the search. */
export const SearchMatches = ({ values, moreCount, words }: SearchMatchesProps) => (
  <div className="values">
    {values.map(({ pointer, text }) => (
      <div key={pointer}>
        <UserText>{Highlighted({ text: displayPath(pointer), words })}</UserText>{' '}
        <UserText isCode>{Highlighted({ text, words })}</UserText>
      </div>
    ))}
    {moreCount !== undefined && <div>and {moreCount} more</div>}
  </div>
);
