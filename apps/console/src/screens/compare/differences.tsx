import { Button, Checkbox } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useCallback, useState } from 'react';
import type { Compared } from '../../api/comparison';
import { comparison } from '../../api/comparison';
import { permissions } from '../../api/queries';
import type { Family } from '../../shell/family';
import type { Place } from '../../shell/places';
import { PlaceName } from '../../shell/places';
import { Awaited } from '../../ui/awaited';
import { Empty } from '../../ui/empty';
import { EnvironmentBadge, environmentOf } from '../../ui/environment';
import { More } from '../../ui/more';
import { Moment } from '../../ui/moment';
import '../config/config.css';
import { PromoteDialog } from '../promotion/promote-dialog';
import { useTargets } from '../promotion/use-targets';
import { ComparedConfig } from './compared-config';
import { canArrive } from './compared-values';
import { RestoreDialog } from './restore-dialog';

interface DifferencesProps {
  readonly family: Family;
  readonly left: Place;
  readonly right: Place;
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
  const isOfOne = [left, right].every((side) => family.all.some(({ id }) => id === side.id));
  const isTarget = useTargets(family).some(({ id }) => id === right.id);
  const { data: may } = useQuery({ ...permissions(right.id), enabled: at !== undefined });
  const canRestore = may?.permissions.includes('config.update') === true;
  const canPromote = at === undefined && isOfOne && isTarget;
  const canChoose = (config: Compared): boolean => (at === undefined ? canPromote && canArrive(config) : canRestore);
  const choose = useCallback(
    (key: string, isChosen: boolean): void =>
      setChosen((before) => new Set(isChosen ? [...before, key] : [...before].filter((each) => each !== key))),
    [],
  );
  const possible = (list.data ?? []).filter(canChoose).map(({ key }) => key);
  const keys = possible.filter((key) => chosen.has(key));
  return (
    <>
      <Awaited answer={list} height={240}>
        {(found) =>
          found.length === 0 ? (
            <Empty icon="check" title="No differences">
              {at === undefined ? 'Both sides have the same values.' : 'Nothing has changed since then.'}
            </Empty>
          ) : (
            <table className="sides">
              <thead>
                <tr>
                  <th>
                    {possible.length > 1 && (
                      <Checkbox
                        label={`${keys.length} of ${possible.length} selected`}
                        checked={keys.length === possible.length}
                        indeterminate={keys.length > 0 && keys.length < possible.length}
                        onChange={({ currentTarget }) => setChosen(new Set(currentTarget.checked ? possible : []))}
                      />
                    )}
                  </th>
                  <th>
                    {isOfOne ? <EnvironmentBadge project={left} /> : <PlaceName place={leftPlace} />}
                    {at !== undefined && (
                      <span className="mark">
                        <Moment time={at} timeZone={null} />
                      </span>
                    )}
                  </th>
                  <th>
                    {isOfOne ? <EnvironmentBadge project={right} /> : <PlaceName place={rightPlace} />}
                    {at !== undefined && <span className="mark">now</span>}
                  </th>
                </tr>
              </thead>
              {found.map((config) => (
                <ComparedConfig
                  key={config.key}
                  config={config}
                  left={left}
                  right={right}
                  hasOwn={at === undefined && isOfOne}
                  isChosen={canChoose(config) ? chosen.has(config.key) : undefined}
                  onChoose={choose}
                />
              ))}
            </table>
          )
        }
      </Awaited>
      <More {...list} />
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
          family={{ here: left, all: family.all }}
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
