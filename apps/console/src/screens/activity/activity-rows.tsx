import { Button } from '@mantine/core';
import { useState } from 'react';
import type { Activity } from '../../api/activity';
import { ChangeList } from '../../ui/change-list';
import { EnvironmentBadge } from '../../ui/environment';
import { TextLink } from '../../ui/links';
import { Person } from '../../ui/people';
import { When } from '../../ui/when';
import { Written } from '../../ui/written-text';
import { shownChanges } from './shown-changes';
import { UndoActivity } from './undo-activity';

interface ActivityRowsProps {
  readonly found: readonly Activity[];
  /** Whether the feed is for a single project, whose name is already in the header. */
  readonly isOfOne: boolean;
  /** Whether that project has environments. If not, rows need no environment badge. */
  readonly isDivided: boolean;
}

const nameOf = ({ title, items, configs }: Activity): string =>
  title ?? (configs === 1 ? String(items[0]?.key) : `${configs} configs`);

export function ActivityRows({ found, ...props }: ActivityRowsProps) {
  const [undone, setUndone] = useState<Activity>();
  return (
    <>
      <table className="rows feed">
        <thead>
          <tr>
            <th>Change</th>
            <th>Author</th>
            <th>When</th>
            <th>
              <span className="sr-only">Actions</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {found.map((change) => (
            <Row key={change.index} {...props} change={change} onUndo={setUndone} />
          ))}
        </tbody>
      </table>
      {undone && <UndoActivity change={undone} title={nameOf(undone)} onClose={() => setUndone(undefined)} />}
    </>
  );
}

interface RowProps extends Omit<ActivityRowsProps, 'found'> {
  readonly change: Activity;
  readonly onUndo: (change: Activity) => void;
}

function Row({ change, isOfOne, isDivided, onUndo }: RowProps) {
  const { title, note, places, items, configs, hasMore, isUndone, actorId, actorName, at, undo } = change;
  const name = nameOf(change);
  const changes = shownChanges(change);
  return (
    <tr>
      <td className="col-wide">
        <div className="feed-head">
          {places.map(({ projectId, projectName, environment }) => (
            <span key={projectId} className="place-name">
              {(environment !== null || (isOfOne && isDivided)) && <EnvironmentBadge project={{ environment }} />}
              {!isOfOne && projectName !== null && <Written>{projectName}</Written>}
            </span>
          ))}
          {title !== null && (
            <b>
              <Written>{title}</Written>
            </b>
          )}
          <span>
            {items.map((item, place) => (
              <span key={`${item.projectId} ${item.key}`}>
                {place > 0 && ', '}
                <Config item={item} />
              </span>
            ))}
            {configs > items.length && ` and ${configs - items.length} more`}
          </span>
        </div>
        {changes.length > 0 && <ChangeList changes={changes} />}
        {hasMore && configs === items.length && <span className="hint">and more changes</span>}
        {note !== null && note !== title && (
          <div className="aside">
            <Written>{note}</Written>
          </div>
        )}
      </td>
      <td className="who" data-label="By">
        <Person id={actorId} name={actorName} />
      </td>
      <td className="col-narrow">
        <When time={at} />
      </td>
      <td className="col-narrow">
        {isUndone && <span className="tag">undone</span>}
        {undo && (
          <Button size="compact-sm" variant="default" aria-label={`Undo ${name}`} onClick={() => onUndo(change)}>
            Undo
          </Button>
        )}
      </td>
    </tr>
  );
}

const fates: Readonly<Record<string, string>> = { create: ' created', delete: ' deleted' };

/** Links to the diff of this config. */
function Config({
  item: { projectId, key, operation, version, previousVersion },
}: {
  item: Activity['items'][number];
}) {
  const isComparable = operation !== 'delete' && previousVersion !== null && previousVersion !== version;
  return (
    <>
      <TextLink
        to="/projects/$projectId/configs/$key"
        params={{ projectId, key }}
        search={{ tab: 'history', ...(isComparable && { from: previousVersion, to: version }) }}
        fw={600}
      >
        <Written isCode>{key}</Written>
      </TextLink>
      {fates[operation]}
    </>
  );
}
