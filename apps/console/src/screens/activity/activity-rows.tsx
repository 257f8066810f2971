import { Button, Group } from '@mantine/core';
import { useState } from 'react';
import type { Activity } from '../../api/activity';
import { ChangeList } from '../../ui/change-list';
import { EnvironmentBadge } from '../../ui/environment';
import { TextLink } from '../../ui/links';
import { Person } from '../../ui/people';
import { RelativeTime } from '../../ui/relative-time';
import { MissingChanges } from '../../ui/removed-content';
import { Table } from '../../ui/table';
import { UserText } from '../../ui/user-text';
import { UndoDialog } from '../drafts/undo-dialog';
import { previewChanges } from './change-preview';

interface ActivityRowsProps {
  readonly entries: readonly Activity[];
  /** Whether the feed is for a single project, whose name is already in the header. */
  readonly isSingleProject: boolean;
  /** Whether that project has environments. If not, rows need no environment badge. */
  readonly hasEnvironments: boolean;
}

const describeActivity = ({ title, items, configs }: Activity): string =>
  title ?? (configs === 1 ? String(items[0]?.key) : `${configs} configs`);

/** The table of the activity feed, with an Undo button for each change that can be undone. */
export function ActivityRows({ entries, ...props }: ActivityRowsProps) {
  const [changeToUndo, setChangeToUndo] = useState<Activity>();
  return (
    <>
      <Table variant="feed" columns={['Change', 'Author', 'When']} hasActions>
        {entries.map((change) => (
          <Row key={change.index} {...props} change={change} onUndo={setChangeToUndo} />
        ))}
      </Table>
      {changeToUndo && (
        <UndoDialog
          change={{ index: changeToUndo.index, title: describeActivity(changeToUndo) }}
          onClose={() => setChangeToUndo(undefined)}
        />
      )}
    </>
  );
}

interface RowProps extends Omit<ActivityRowsProps, 'entries'> {
  readonly change: Activity;
  readonly onUndo: (change: Activity) => void;
}

function Row({ change, isSingleProject, hasEnvironments, onUndo }: RowProps) {
  // `places` lists the affected projects and environments, and `configs` is the number of changed configs.
  const { title, note, places, items, configs, hasMore, isUndone, isPartlyUndone, actorId, actorName, at, undo } =
    change;
  const name = describeActivity(change);
  const changes = previewChanges(change);
  const removal = items.find(({ contentRemoved }) => contentRemoved)?.contentRemoved;
  return (
    <tr>
      <td className="col-wide">
        <div className="feed-head">
          {places.map(({ projectId, projectName, environment }) => (
            <span key={projectId} className="place-name">
              {(environment !== null || (isSingleProject && hasEnvironments)) && (
                <EnvironmentBadge project={{ environment }} />
              )}
              {!isSingleProject && projectName !== null && <UserText>{projectName}</UserText>}
            </span>
          ))}
          {title !== null && (
            <b>
              <UserText>{title}</UserText>
            </b>
          )}
          <span>
            {items.map((item, index) => (
              <span key={`${item.projectId} ${item.key}`}>
                {index > 0 && ', '}
                <ConfigLink item={item} />
              </span>
            ))}
            {configs > items.length && ` and ${configs - items.length} more`}
          </span>
        </div>
        {changes.length > 0 && <ChangeList changes={changes} />}
        {removal && <MissingChanges reason={removal} />}
        {hasMore && configs === items.length && <span className="hint">and more changes</span>}
        {note !== null && note !== title && (
          <div className="aside">
            <UserText>{note}</UserText>
          </div>
        )}
      </td>
      <td className="who" data-label="By">
        <Person id={actorId} name={actorName} />
      </td>
      <td className="col-narrow">
        <RelativeTime time={at} />
      </td>
      <td className="col-narrow">
        <Group gap="xs" justify="flex-end">
          {(isUndone || isPartlyUndone) && <span className="tag">{isUndone ? 'undone' : 'partly undone'}</span>}
          {undo && (
            <Button size="compact-sm" variant="default" aria-label={`Undo ${name}`} onClick={() => onUndo(change)}>
              Undo
            </Button>
          )}
        </Group>
      </td>
    </tr>
  );
}

const operationSuffixes: Readonly<Record<string, string>> = { create: ' created', delete: ' deleted' };

/** Links to the diff of this config. */
function ConfigLink({
  item: { projectId, key, operation, version, previousVersion, contentRemoved },
}: {
  item: Activity['items'][number];
}) {
  const isComparable =
    !contentRemoved && operation !== 'delete' && previousVersion !== null && previousVersion !== version;
  return (
    <>
      <TextLink
        to="/projects/$projectId/configs/$key"
        params={{ projectId, key }}
        search={{ tab: 'history', ...(isComparable && { from: previousVersion, to: version }) }}
        fw={600}
      >
        <UserText isCode>{key}</UserText>
      </TextLink>
      {operationSuffixes[operation]}
    </>
  );
}
