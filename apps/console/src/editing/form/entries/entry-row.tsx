import type { KeyboardEvent } from 'react';
import { fieldOf, type JsonNode, type Path } from '../../../json/json-tree';
import { useIsPlainData } from '../../../ui/plain-data-context';
import { UserText } from '../../../ui/user-text';
import { useErrorsIn } from '../form-context';
import { summarize } from './entry-columns';

interface EntryRowProps {
  /** The DOM ID of the row's button. */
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

/** The table row for one list entry. Its first field is a button, so that the keyboard can reach the row. */
export function EntryRow({ id, path, name, item, columns, isOpen, onOpen, onKeyDown }: EntryRowProps) {
  const error = useErrorsIn(path);
  const isPlainData = useIsPlainData();
  const position = Number(path.at(-1)) + 1;
  const cells = columns.map((column) => {
    const value = fieldOf(item, column);
    return value ? summarize(value, isPlainData) : '';
  });
  const [firstCell, ...otherCells] = columns.length > 0 ? cells : [summarize(item, isPlainData)];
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
          <UserText>{firstCell || `${name} ${position}`}</UserText>
        </button>
      </td>
      {otherCells.map((text, index) => (
        <td key={columns[index + 1]}>
          <span className="clipped">
            <UserText>{text}</UserText>
          </span>
        </td>
      ))}
    </tr>
  );
}
