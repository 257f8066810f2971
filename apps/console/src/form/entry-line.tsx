import type { KeyboardEvent } from 'react';
import type { Path, Placed } from '../json/json-tree';
import { memberOf } from '../json/json-tree';
import { Written } from '../ui/written-text';
import { useErrorsIn } from './form-context';
import { briefOf } from './entry-columns';

interface EntryLineProps {
  readonly id: string;
  readonly path: Path;
  /** The name of the list. */
  readonly name: string;
  readonly item: Placed;
  /** The fields shown as columns. */
  readonly members: readonly string[];
  readonly isOpen: boolean;
  readonly onOpen: () => void;
  readonly onKeyDown: (event: KeyboardEvent) => void;
}

/** The table row for one list entry. */
export function EntryLine({ id, path, name, item, members, isOpen, onOpen, onKeyDown }: EntryLineProps) {
  const error = useErrorsIn(path);
  const place = Number(path.at(-1)) + 1;
  const cells = members.map((member) => {
    const value = memberOf(item, member);
    return value ? briefOf(value) : '';
  });
  const [first, ...others] = members.length > 0 ? cells : [briefOf(item)];
  return (
    <tr data-open={isOpen || undefined} onClick={onOpen}>
      <td>{place}</td>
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
          <Written>{first || `${name} ${place}`}</Written>
        </button>
      </td>
      {others.map((text, at) => (
        <td key={members[at + 1]}>
          <span className="clipped">
            <Written>{text}</Written>
          </span>
        </td>
      ))}
    </tr>
  );
}
