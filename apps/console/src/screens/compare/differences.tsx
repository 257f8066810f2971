import { Button, Checkbox } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useCallback, useState } from 'react';
import type { Compared } from '../../api/comparison';
import { comparison } from '../../api/comparison';
import { permissions } from '../../api/queries';
import type { Family } from '../../shell/family';
import type { ProjectInfo } from '../../shell/project-info';
import { QualifiedName } from '../../shell/project-info';
import { QueryView } from '../../ui/query-view';
import { Empty } from '../../ui/empty';
import { EnvironmentBadge, environmentOf } from '../../ui/environment';
import { LoadMore } from '../../ui/load-more';
import { ScheduledTime } from '../../ui/scheduled-time';
import '../config/config.css';
import { PromoteDialog } from '../promotion/promote-dialog';
import { useTargets } from '../promotion/use-targets';
import { ComparedConfig } from './compared-config';
import { isPromotable } from './compared-values';
import { RestoreDialog } from './restore-dialog';

interface DifferencesProps {
  readonly family: Family;
  readonly left: ProjectInfo;
  readonly right: ProjectInfo;
  /** The point in time of the left side, if both sides are the same project. */
  readonly at: string | undefined;
}

/** Lists the differences config by config. Configs that can be promoted or restored are selectable. */
export function Differences({ family, left: leftPlace, right: rightPlace, at }: DifferencesProps) {
  const [left, right] = [leftPlace.project, rightPlace.project];
  const list = useInfiniteQuery(comparison(at === undefined ? left.id : `${left.id}@${at}`, right.id));
  const [chosen, setChosen] = useState<ReadonlySet<string>>(new Set());
  const [isOpen, dialog] = useDisclosure();
  /** Environments of one project are identified by their badges; anything else also needs the project name. */
  const isSameFamily = [left, right].every((side) => family.all.some(({ id }) => id === side.id));
  const isTarget = useTargets(family).some(({ id }) => id === right.id);
  const { data: access } = useQuery({ ...permissions(right.id), enabled: at !== undefined });
  const canRestore = access?.permissions.includes('config.update') === true;
  const canPromote = at === undefined && isSameFamily && isTarget;
  const canChoose = (config: Compared): boolean => (at === undefined ? canPromote && isPromotable(config) : canRestore);
  const choose = useCallback(
    (key: string, isChosen: boolean): void =>
      setChosen((previous) => new Set(isChosen ? [...previous, key] : [...previous].filter((each) => each !== key))),
    [],
  );
  const selectable = (list.data ?? []).filter(canChoose).map(({ key }) => key);
  const keys = selectable.filter((key) => chosen.has(key));
  return (
    <>
      <QueryView answer={list} height={240}>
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
                    {selectable.length > 1 && (
                      <Checkbox
                        label={`${keys.length} of ${selectable.length} selected`}
                        checked={keys.length === selectable.length}
                        indeterminate={keys.length > 0 && keys.length < selectable.length}
                        onChange={({ currentTarget }) => setChosen(new Set(currentTarget.checked ? selectable : []))}
                      />
                    )}
                  </th>
                  <th>
                    {isSameFamily ? <EnvironmentBadge project={left} /> : <QualifiedName info={leftPlace} />}
                    {at !== undefined && (
                      <span className="mark">
                        <ScheduledTime time={at} timeZone={null} />
                      </span>
                    )}
                  </th>
                  <th>
                    {isSameFamily ? <EnvironmentBadge project={right} /> : <QualifiedName info={rightPlace} />}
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
                  showOverrides={at === undefined && isSameFamily}
                  isChosen={canChoose(config) ? chosen.has(config.key) : undefined}
                  onChoose={choose}
                />
              ))}
            </table>
          )
        }
      </QueryView>
      <LoadMore {...list} />
      {keys.length > 0 && (
        <div className="below">
          <div className="edit-bar">
            <span className="rest">{keys.length} selected</span>
            <Button onClick={dialog.open} maw="100%">
              {at === undefined ? `Promote ${keys.length} to ${environmentOf(right)}` : `Restore ${keys.length}`}
            </Button>
          </div>
        </div>
      )}
      {isOpen && at !== undefined && <RestoreDialog projectId={right.id} at={at} keys={keys} onClose={dialog.close} />}
      {isOpen && at === undefined && (
        <PromoteDialog
          family={{ current: left, all: family.all }}
          targets={[right]}
          source={left}
          keys={keys}
          onPromoted={() => setChosen(new Set())}
          onClose={dialog.close}
        />
      )}
    </>
  );
}
