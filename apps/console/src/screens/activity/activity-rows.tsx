import { Button, Alert } from '@mantine/core';
import { useQueries } from '@tanstack/react-query';
import { useState } from 'react';
import {
  type Activity,
  type FeedEntry,
  type RolloutActivity,
  changesOnlyCopies,
  describeActivity,
  isChange,
} from '../../api/activity';
import { rewordForConsole } from '../../editing/publishing/stages/rollout-text';
import { describeSuspectDistance } from '../../api/change-health';
import { isActive } from '../../api/rollouts';
import { projectPermissionsQuery } from '../../api/queries';
import { Timeline } from '../../ui/timeline/timeline';
import { Person } from '../../ui/people';
import { TargetSummary } from '../../ui/target-summary';
import { UndoDialog } from '../drafts/undo-dialog';
import { ChangeSummary, OriginLink } from './change-summary';
import { UndoChange } from './undo-change';
import { findRestartCandidates } from './restart-candidates';
import { RestartLines, usePendingRestarts } from '../../editing/publishing/pending-restarts';
import { RollbackToChangeDialog } from './rollback-to-time-dialog';
import { RolloutLink } from '../../editing/publishing/stages/rollout-link';
import { spellOutApps } from '../../ui/app-names';
import { ClampedText } from '../../ui/clamped-text';
import { ProjectName } from '../../ui/environment';
import { HealthBadge } from '../../ui/health-badge';
import { Icon } from '../../ui/icons';
import { StatusBadge } from '../../ui/status-badge';
import { UserText } from '../../ui/user-text';

interface ActivityRowsProps {
  readonly entries: readonly FeedEntry[];
  readonly isStale: boolean;
  /** The config that the feed is filtered by. A rollback then covers only that config. */
  readonly configKey: string | undefined;
  /** Whether the feed is for a single project, whose name is already in the header. */
  readonly isSingleProject: boolean;
  /** Whether that project has environments. If not, rows need no environment badge. */
  readonly hasEnvironments: boolean;
}

const isInProgress = (entry: FeedEntry): entry is RolloutActivity =>
  !isChange(entry) && isActive({ state: entry.type });

export function ActivityRows({ entries, isStale, configKey, isSingleProject, hasEnvironments }: ActivityRowsProps) {
  const [changeToUndo, setChangeToUndo] = useState<Activity>();
  const [rollbackTarget, setRollbackTarget] = useState<Activity>();
  const changes = entries.filter(isChange);
  const projectIds = [...new Set(changes.flatMap(({ places }) => places.map(({ projectId }) => projectId)))];
  const access = useQueries({ queries: projectIds.map(projectPermissionsQuery) });
  const canEdit = ({ projectId }: Activity['places'][number]): boolean =>
    access[projectIds.indexOf(projectId)]?.data?.permissions.includes('config.update') === true;
  const restartCandidates = findRestartCandidates(changes, { isSingleProject });
  const restarts = usePendingRestarts([...restartCandidates.values()].flat(), changes[0]?.at);
  // A suspect is a change that may have caused an app's failure. This maps each less likely suspect's index to the app.
  const lessLikelyFailures = new Map(
    changes
      .filter(findFailedApp)
      .flatMap((change) => (change.health?.lessLikely ?? []).map((index) => [index, findFailedApp(change)])),
  );
  const showsPlaces = !isSingleProject || hasEnvironments;
  return (
    <>
      {entries.some(isInProgress) && <ActiveRollouts entries={entries.filter(isInProgress)} />}
      <Timeline<FeedEntry>
        entries={entries.filter((entry) => !isInProgress(entry))}
        columns={[...(showsPlaces ? ['Environment'] : []), 'Change', 'Author', 'Actions']}
        isStale={isStale}
      >
        {(change) =>
          !isChange(change) ? (
            <>
              {showsPlaces && <PlacesCell places={[change.place]} isSingleProject={isSingleProject} />}
              <td className="day-main">
                <RolloutEntry entry={change} />
              </td>
              <td className="day-people">
                <Person id={change.actorId} name={change.actorName} />
              </td>
              <td className="feed-actions" />
            </>
          ) : (
            <>
              {showsPlaces && <PlacesCell places={change.places} isSingleProject={isSingleProject} />}
              <td className="day-main">
                <ChangeSummary change={change} />
                <HealthLine change={change} lessLikelyFor={lessLikelyFailures.get(change.index)} />
                <RestartLines configs={restartCandidates.get(change.index) ?? []} restarts={restarts} />
              </td>
              <PeopleCell change={change} />
              <td className="feed-actions">
                <UndoChange change={change} onUndo={setChangeToUndo} />
                {change.places.some(canEdit) && !changesOnlyCopies(change) && (
                  <Button size="compact-xs" variant="subtle" color="gray" onClick={() => setRollbackTarget(change)}>
                    Roll back to here
                  </Button>
                )}
              </td>
            </>
          )
        }
      </Timeline>
      {changeToUndo && (
        <UndoDialog
          change={{ index: changeToUndo.index, title: describeActivity(changeToUndo) }}
          onClose={() => setChangeToUndo(undefined)}
        />
      )}
      {rollbackTarget && (
        <RollbackToChangeDialog
          change={rollbackTarget}
          places={rollbackTarget.places.filter(canEdit)}
          configKey={configKey}
          onClose={() => setRollbackTarget(undefined)}
        />
      )}
    </>
  );
}

interface HealthLineProps {
  readonly change: Activity;
  /** The failing app, if this change is only a less likely suspect of its failure. */
  readonly lessLikelyFor: FailedApp | undefined;
}

type FailedApp = NonNullable<Activity['health']>['apps'][number];

const findFailedApp = ({ health }: Activity): FailedApp | undefined =>
  health?.apps.find(({ state }) => state === 'worse' || state === 'recovered');

function describeSuspect({ change, lessLikelyFor }: HealthLineProps): string {
  const failed = lessLikelyFor ?? findFailedApp(change);
  const distance = failed && describeSuspectDistance(change, failed);
  if (distance === undefined) return '';
  const { suspects = [] } = change.health ?? {};
  if (lessLikelyFor || suspects.length <= 1) return ` It was ${distance}.`;
  return suspects[0] === change.index
    ? ` This is the most likely suspect, ${distance}.`
    : ` Another suspect is more likely. This one was ${distance}.`;
}

function HealthLine(props: HealthLineProps) {
  const { health } = props.change;
  if (!health) return null;
  return (
    <div>
      <HealthBadge health={health} />{' '}
      <span className="hint">
        {health.state !== 'no-harm-seen' && <UserText>{spellOutApps(health.message, health.apps)}</UserText>}
        {describeSuspect(props)}
      </span>
    </div>
  );
}

function PlacesCell({ places, isSingleProject }: Pick<Activity, 'places'> & { readonly isSingleProject: boolean }) {
  const showsProjects = !isSingleProject || new Set(places.map(({ projectName }) => projectName)).size > 1;
  return (
    <td className={isSingleProject ? 'day-place feed-environments' : 'day-place'}>
      <TargetSummary
        targets={showsProjects ? places : places.map(({ environment }) => ({ environment, showsBase: true }))}
      />
    </td>
  );
}

function PeopleCell({ change }: { readonly change: Activity }) {
  const { requestedBy, approvers } = change;
  const actor = { id: change.actorId, name: change.actorName };
  return (
    <td className="day-people">
      <div>
        <Person {...(requestedBy ?? actor)} />
      </div>
      {approvers.map((approver) => (
        <div key={approver.id} className="hint">
          approved by <Person {...approver} />
        </div>
      ))}
      {requestedBy && requestedBy.id !== actor.id && (
        <div className="hint">
          published by <Person {...actor} />
        </div>
      )}
      <OriginLink change={change} />
    </td>
  );
}

const tones = { running: 'orange', paused: 'orange', started: 'blue', halted: 'red', finished: 'indigo' } as const;

function RolloutEntry({ entry }: { readonly entry: RolloutActivity }) {
  const { type, requestId, place, title, stage, stages, reason, owner } = entry;
  return (
    <>
      <StatusBadge tone={tones[type]}>Rollout {type}</StatusBadge>{' '}
      <RolloutLink rollout={{ projectId: place.projectId, requestId, owner }} label={title} />
      {type !== 'started' && type !== 'finished' && ` · stage ${stage} of ${stages.length}`}
      {reason && (
        <div>
          <ClampedText text={rewordForConsole(reason)} />
        </div>
      )}
    </>
  );
}

const ActiveRollouts = ({ entries }: { readonly entries: readonly RolloutActivity[] }) => (
  <Alert color="orange" mb="md" icon={<Icon name="rollouts" />} role="status" title="Rollouts in progress">
    <ul className="changes">
      {entries.map((entry) => (
        <li key={entry.requestId}>
          <RolloutEntry entry={entry} /> · <ProjectName {...entry.place} />
        </li>
      ))}
    </ul>
  </Alert>
);
