import { formatCount } from '@config-guardian/values';
import { Button, Checkbox } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useInfiniteQuery, type UseInfiniteQueryResult } from '@tanstack/react-query';
import { useCallback, useState } from 'react';
import { comparisonQuery } from '../../api/comparison';
import { type ProjectInfo, QualifiedName } from '../../editing/publishing/project-info';
import { notifyError } from '../../ui/notices';
import { Empty } from '../../ui/empty';
import { PagedView } from '../../ui/load-more';
import { ScheduledTime } from '../../ui/scheduled-time';
import '../config/config.css';
import { ComparedConfig } from './compared-config';
import { differsOnlyInSecrets } from './compared-values';
import { RollbackToTimeDialog } from '../activity/rollback-to-time-dialog';
import { usePermission } from '../../api/use-permission';

interface DifferencesProps {
  readonly left: ProjectInfo;
  readonly right: ProjectInfo;
  /** The point in time of the left side, if both sides are the same project. */
  readonly at: string | undefined;
}

/** Lists the differences config by config. Configs that can be rolled back are selectable. */
export function Differences({ left: leftInfo, right: rightInfo, at }: DifferencesProps) {
  const [left, right] = [leftInfo.project, rightInfo.project];
  const list = useInfiniteQuery(comparisonQuery(at === undefined ? left.id : `${left.id}@${at}`, right.id));
  const [isOpen, dialog] = useDisclosure();
  const canRollBack = usePermission(at === undefined ? undefined : right.id, 'config.update');
  const { selectedKeys, setSelectedKeys, setSelected, selectAll, isSelectingAll } = useKeySelection(list);
  const selectableKeys = (list.data ?? [])
    .filter((config) => canRollBack && !differsOnlyInSecrets(config))
    .map(({ key }) => key);
  const keysToApply = selectableKeys.filter((key) => selectedKeys.has(key));
  const isAllSelected = keysToApply.length === selectableKeys.length && !list.hasNextPage;
  return (
    <>
      <PagedView query={list} height={240}>
        {(items) =>
          items.length === 0 ? (
            <Empty icon="check" title="No differences">
              {at === undefined ? 'Both sides have the same values.' : 'Nothing has changed since then.'}
            </Empty>
          ) : (
            <table className="sides">
              <thead>
                <tr>
                  <th>
                    {selectableKeys.length <= 1 ? (
                      'Config'
                    ) : (
                      <Checkbox
                        label={`${keysToApply.length} of ${selectableKeys.length}${list.hasNextPage ? '+' : ''} selected`}
                        checked={isAllSelected || isSelectingAll}
                        indeterminate={keysToApply.length > 0 && !isAllSelected}
                        onChange={({ currentTarget }) =>
                          currentTarget.checked ? void selectAll() : setSelectedKeys(new Set())
                        }
                      />
                    )}
                  </th>
                  <th>
                    <QualifiedName info={leftInfo} />
                    {at !== undefined && (
                      <span className="mark">
                        <ScheduledTime time={at} timeZone={null} />
                      </span>
                    )}
                  </th>
                  <th>
                    <QualifiedName info={rightInfo} />
                    {at !== undefined && <span className="mark">now</span>}
                  </th>
                </tr>
              </thead>
              {items.map((config) => (
                <ComparedConfig
                  key={config.key}
                  config={config}
                  left={left}
                  right={right}
                  isSelected={canRollBack ? selectedKeys.has(config.key) : undefined}
                  onSelect={setSelected}
                />
              ))}
            </table>
          )
        }
      </PagedView>
      {keysToApply.length > 0 && (
        <div className="below">
          <div className="edit-bar">
            <span className="rest">{keysToApply.length} selected</span>
            <Button onClick={dialog.open} loading={isSelectingAll} maw="100%">
              Roll back {formatCount(keysToApply.length, 'config')}
            </Button>
          </div>
        </div>
      )}
      {isOpen && at !== undefined && (
        <RollbackToTimeDialog projectId={right.id} at={at} keys={keysToApply} onClose={dialog.close} />
      )}
    </>
  );
}

function useKeySelection(list: UseInfiniteQueryResult<readonly { readonly key: string }[]>) {
  const [selectedKeys, setSelectedKeys] = useState<ReadonlySet<string>>(new Set());
  const setSelected = useCallback(
    (key: string, isSelected: boolean): void =>
      setSelectedKeys(
        (previous) => new Set(isSelected ? [...previous, key] : [...previous].filter((each) => each !== key)),
      ),
    [],
  );
  const [isSelectingAll, setIsSelectingAll] = useState(false);
  /** Loads the remaining pages first, so that "all" is not just the configs that are shown so far. */
  const selectAll = async (): Promise<void> => {
    setIsSelectingAll(true);
    let loaded = list;
    while (loaded.hasNextPage) {
      loaded = await list.fetchNextPage({ cancelRefetch: false });
      if (loaded.isError) break;
    }
    setIsSelectingAll(false);
    if (loaded.isError) notifyError(loaded.error);
    else setSelectedKeys(new Set(loaded.data?.map(({ key }) => key)));
  };
  return { selectedKeys, setSelectedKeys, setSelected, selectAll, isSelectingAll };
}
