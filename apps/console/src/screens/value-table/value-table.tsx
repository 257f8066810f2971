import { Link } from '@tanstack/react-router';
import { type CSSProperties, type KeyboardEvent, useMemo } from 'react';
import type { ValueFolder, ValueRow } from '../../api/values';
import type { Draft } from '../../editing/document/drafts';
import { EnvironmentBadge } from '../../ui/environment';
import { Icon } from '../../ui/icons';
import { RestartsProvider } from './restart-row';
import { ConfigRows } from './config-rows';
import { TableContext, type TableScope, useTable } from './table-context';
import type { Folders } from './use-value-pages';

interface ValueTableProps extends TableScope {
  readonly rows: readonly ValueRow[];
  readonly drafts: readonly Draft[];
  readonly folders: Folders;
  readonly hasEnvironments: boolean;
  /** The IDs of the environments that the user can promote to. */
  readonly targetIds: readonly string[];
}

const noDrafts: readonly Draft[] = [];

export function ValueTable({
  projectId,
  isDiffering,
  columns,
  readable,
  openDialog,
  rows,
  drafts,
  folders,
  ...props
}: ValueTableProps) {
  const scope = useMemo(
    () => ({ projectId, isDiffering, columns, readable, openDialog }),
    [projectId, isDiffering, columns, readable, openDialog],
  );
  const draftsByKey = useMemo(
    () => new Map(drafts.map(({ key }) => [key, drafts.filter((draft) => draft.key === key)])),
    [drafts],
  );
  const hasOpenFolder = rows.some(({ folder }) => folder && !folders.isCollapsed(folder));
  return (
    <TableContext value={scope}>
      <RestartsProvider columns={columns}>
        <div
          className="values-frame"
          data-columns={Math.min(columns.length, 6)}
          style={{ '--columns': columns.length } as CSSProperties}
        >
          <table className="value-table" aria-label="Values by environment" onKeyDown={moveFocus}>
            <thead>
              <tr>
                <th scope="col">
                  {rows.some(({ folder }) => folder) ? (
                    <button
                      type="button"
                      className="values-toggle"
                      aria-label="All folders"
                      title="Collapse or expand all folders"
                      aria-expanded={hasOpenFolder}
                      onClick={() => folders.setAll(hasOpenFolder)}
                    >
                      <Icon name="down" size={14} />
                    </button>
                  ) : (
                    <span className="values-toggle" />
                  )}
                  Config
                </th>
                {columns.map((column) => (
                  <th key={column.id} scope="col">
                    {props.hasEnvironments ? <EnvironmentBadge project={column} /> : 'Values'}
                    {column.isProtected && (
                      <span
                        role="img"
                        className="values-shield"
                        aria-label="Protected"
                        title="Protected: changes require approval"
                      >
                        <Icon name="protection" size={15} />
                      </span>
                    )}
                    {props.targetIds.includes(column.id) && (
                      <button
                        type="button"
                        className="values-promote"
                        aria-label={`Promote to ${column.environment}`}
                        title={`Promote to ${column.environment}`}
                        onClick={() => openDialog({ type: 'promote', targetId: column.id })}
                      >
                        Promote
                      </button>
                    )}
                  </th>
                ))}
              </tr>
            </thead>
            {rows.flatMap((row, index) => {
              const { key, folder } = row;
              const startsFolder = folder && folder.prefix !== rows[index - 1]?.folder?.prefix;
              return [
                startsFolder && <FolderRow key={`folder ${folder.prefix}`} folder={folder} folders={folders} />,
                !(folder && folders.isCollapsed(folder)) && (
                  <ConfigRows key={key} row={row} drafts={draftsByKey.get(key) ?? noDrafts} />
                ),
              ];
            })}
          </table>
        </div>
      </RestartsProvider>
    </TableContext>
  );
}

function FolderRow({ folder, folders }: { folder: ValueFolder; folders: Folders }) {
  const { prefix, count } = folder;
  const { isDiffering, columns } = useTable();
  return (
    <tbody className="values-folder">
      <tr>
        <th scope="rowgroup" colSpan={columns.length + 1}>
          <button
            type="button"
            className="values-toggle"
            aria-label={`Folder ${prefix}*`}
            aria-expanded={!folders.isCollapsed(folder)}
            onClick={() => folders.toggle(folder)}
          >
            <Icon name="down" size={14} />
          </button>
          <Link
            from="/projects/$projectId/configs"
            to="."
            search={(search) => ({ ...search, q: undefined, prefix })}
            title="Show only this folder"
          >
            <Icon name="projects" size={14} />
            {prefix}*
          </Link>
          {!isDiffering && <small>{count.toLocaleString('en')} configs</small>}
        </th>
      </tr>
    </tbody>
  );
}

const controlsIn = (element: Element | undefined): readonly HTMLElement[] => [
  ...(element?.querySelectorAll<HTMLElement>('a, button:enabled') ?? []),
];

/** Moves the focus along a row with ← and →, and along a column with ↑ and ↓. */
function moveFocus(event: KeyboardEvent<HTMLTableElement>): void {
  const { key, target, currentTarget: table } = event;
  if (!key.startsWith('Arrow') || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
  if (!(target instanceof HTMLElement) || target instanceof HTMLInputElement || target.closest('[role=menu]')) return;
  const [row, cell] = [target.closest('tr'), target.closest<HTMLTableCellElement>('td, th')];
  if (!row || !cell) return;
  const step = key === 'ArrowLeft' || key === 'ArrowUp' ? -1 : 1;
  let next: HTMLElement | undefined;
  if (key === 'ArrowLeft' || key === 'ArrowRight') next = controlsIn(row)[controlsIn(row).indexOf(target) + step];
  else
    for (let index = row.rowIndex + step; !next && table.rows[index]; index += step)
      [next] = controlsIn(table.rows[index]?.cells[cell.cellIndex]);
  if (!next) return;
  event.preventDefault();
  next.focus();
}
