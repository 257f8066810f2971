import { Button, Checkbox, Stack } from '@mantine/core';
import { type ReactNode, useState } from 'react';
import { formatCount } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/client';
import { effectiveChanges } from '../../editing/publishing/effective-changes';
import { useProjectInfos } from '../../editing/publishing/project-info';
import { byStage, environmentNameOf } from '../../ui/environment';
import { TextLink } from '../../ui/links';
import { UserText } from '../../ui/user-text';
import { RequestProject } from '../../editing/publishing/request-project';
import { ConfigPreview, wouldBeRejected } from '../promotion/config-preview';

type Item = ApiSchemas['DryRunItemDto'];

interface ItemListProps {
  readonly items: readonly Item[];
  readonly isSelected: (item: Item) => boolean;
  /** Undefined if there is nothing to choose. */
  readonly onSelect: ((items: readonly Item[], isSelected: boolean) => void) | undefined;
}

const maxUnfoldedItems = 6;
const pageSize = 50;
const unchangedGroup = 'No changed values';

/** Lists previewed changes by the name of their environment, production first, to be selected as a group or singly. */
export function ItemList({ items, ...selection }: ItemListProps) {
  const infos = useProjectInfos(items.map(({ projectId }) => projectId));
  const changed = new Set(effectiveChanges(items));
  const groupOf = (item: Item): string => {
    const project = infos.get(item.projectId)?.project;
    return !changed.has(item) ? unchangedGroup : project ? environmentNameOf(project) : 'Not loaded yet';
  };
  const projects = Array.from(infos.values(), ({ project }) => project).sort((a, b) => byStage(b, a));
  const groups = [...new Set([...projects.map(environmentNameOf), ...items.map(groupOf)])]
    .map((name) => ({ name, members: items.filter((item) => groupOf(item) === name) }))
    .filter(({ members }) => members.length > 0);
  return (
    <>
      {items.length > 1 && <GroupCheckbox items={items} {...selection} />}
      {groups.length === 1 ? (
        <Previews items={items} {...selection} />
      ) : (
        groups.map(({ name, members }) => (
          <div key={name}>
            <GroupCheckbox items={members} {...selection}>
              <b>
                <UserText>{name}</UserText>:
              </b>{' '}
            </GroupCheckbox>
            <details
              className="chosen"
              open={members.some(wouldBeRejected) || (items.length <= maxUnfoldedItems && name !== unchangedGroup)}
            >
              <summary className="hint">Configs and changes</summary>
              <Previews items={members} {...selection} />
            </details>
          </div>
        ))
      )}
    </>
  );
}

function GroupCheckbox({ items, isSelected, onSelect, children }: ItemListProps & { readonly children?: ReactNode }) {
  const selectable = items.filter((item) => !wouldBeRejected(item));
  const count = items.filter(isSelected).length;
  return (
    <Checkbox
      label={
        <>
          {children}
          {count} of {formatCount(items.length, 'config')}
        </>
      }
      checked={count > 0 && count === selectable.length}
      indeterminate={count > 0 && count < selectable.length}
      disabled={selectable.length === 0}
      onChange={({ currentTarget }) => onSelect?.(selectable, currentTarget.checked)}
    />
  );
}

function Previews({ items, isSelected, onSelect }: ItemListProps) {
  const [visibleCount, setVisibleCount] = useState(pageSize);
  return (
    <Stack gap="xs">
      {items.slice(0, visibleCount).map((item, position) => (
        <Stack key={`${item.projectId} ${item.key}`} gap="xs">
          {item.projectId !== items[position - 1]?.projectId && <RequestProject projectId={item.projectId} />}
          <ConfigPreview
            item={item}
            isSelected={isSelected(item)}
            isLocked={wouldBeRejected(item)}
            onSelect={onSelect && ((shouldSelect) => onSelect([item], shouldSelect))}
          />
          {item.operation === 'create' && wouldBeRejected(item) && (
            <TextLink to="/projects/$projectId/configs/$key" params={{ projectId: item.projectId, key: item.key }}>
              Edit and restore it separately
            </TextLink>
          )}
        </Stack>
      ))}
      {visibleCount < items.length && (
        <Button variant="subtle" onClick={() => setVisibleCount(visibleCount + pageSize)}>
          Show more
        </Button>
      )}
    </Stack>
  );
}
