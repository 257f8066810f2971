import { UserText } from './user-text';

interface TextListProps {
  readonly items: readonly string[];
  /** Further items are only counted. */
  readonly max?: number;
  readonly isCode?: boolean;
}

export const TextList = ({ items, max = Infinity, isCode }: TextListProps) => (
  <ul className="changes">
    {items.slice(0, max).map((item, position) => (
      <li key={position}>
        <UserText isCode={isCode}>{item}</UserText>
      </li>
    ))}
    {items.length > max && <li>and {items.length - max} more</li>}
  </ul>
);
