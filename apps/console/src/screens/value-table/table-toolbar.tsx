import { useNavigate, useSearch } from '@tanstack/react-router';
import type { ValueColumn } from '../../api/values';
import { environmentNameOf } from '../../ui/environment';
import { Filter } from '../../ui/filter';
import { Icon } from '../../ui/icons';
import { UserText } from '../../ui/user-text';
import { lastStagesOf } from './column-choices';

/** `app.*` matches keys that start with `app.`. Any other text is searched for in keys and values. */
const parseFilter = (text: string) =>
  text.endsWith('*') ? { prefix: text.slice(0, -1), q: undefined } : { prefix: undefined, q: text || undefined };

export const idsOf = (columns: readonly ValueColumn[]): string => columns.map(({ id }) => id).join();

interface TableToolbarProps {
  readonly readable: readonly ValueColumn[];
  readonly shown: readonly ValueColumn[];
  readonly isDiffering: boolean;
}

/** Chooses the rows and columns. The choice is stored in the URL, so that it can be shared. */
export function TableToolbar({ readable, shown, isDiffering }: TableToolbarProps) {
  const search = useSearch({ from: '/projects/$projectId/configs' });
  const navigate = useNavigate({ from: '/projects/$projectId/configs' });
  const update = (next: typeof search): void =>
    void navigate({ search: (previous) => ({ ...previous, ...next }), replace: true });
  const lastStages = lastStagesOf(readable);
  const [earlier, ...later] = lastStages.map(environmentNameOf);
  const comparesLastStages = isDiffering && idsOf(shown) === idsOf(lastStages);
  return (
    <div className="values-toolbar">
      <Filter
        label="Filter configs"
        placeholder="Search keys and values, or app.*"
        value={search.prefix ? `${search.prefix}*` : (search.q ?? '')}
        onChange={(text) => update(parseFilter(text))}
      />
      {readable.length > 1 && (
        <>
          <div className="values-choices" role="group" aria-label="Differences">
            <button
              type="button"
              aria-pressed={isDiffering}
              disabled={shown.length < 2}
              onClick={() => update({ differing: isDiffering ? undefined : 'true' })}
            >
              <Icon name={isDiffering ? 'check' : 'compare'} size={14} />
              Only differences
            </button>
            {readable.length > 2 && (
              <button
                type="button"
                aria-pressed={comparesLastStages}
                onClick={() =>
                  update(
                    comparesLastStages
                      ? { differing: undefined, environments: undefined }
                      : { differing: 'true', environments: idsOf(lastStages) },
                  )
                }
              >
                <UserText>{`${earlier} vs ${later.length > 1 ? 'production' : later[0]}`}</UserText>
              </button>
            )}
          </div>
          <div className="values-choices values-columns" role="group" aria-label="Columns">
            {readable.map((column) => {
              const isShown = shown.includes(column);
              const toggled = readable.filter((each) => shown.includes(each) !== (each === column));
              return (
                <button
                  key={column.id}
                  type="button"
                  aria-pressed={isShown}
                  disabled={toggled.length === 0}
                  onClick={() => update({ environments: idsOf(toggled) })}
                >
                  <Icon name={isShown ? 'check' : 'add'} size={12} />
                  <UserText>{environmentNameOf(column)}</UserText>
                </button>
              );
            })}
          </div>
        </>
      )}
    </div>
  );
}
