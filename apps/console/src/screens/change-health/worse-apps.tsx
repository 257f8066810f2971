import { formatCount } from '@config-guardian/values';
import { Alert, Group, Stack } from '@mantine/core';
import { useSessionStorage } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { useState } from 'react';
import { type Activity, describeActivity } from '../../api/activity';
import { describeSuspectDistance } from '../../api/change-health';
import { currentUserQuery } from '../../api/queries';
import { type ChangedConfig, PendingRestarts } from '../../editing/publishing/pending-restarts';
import { fullNameOf } from '../../ui/environment';
import { Icon } from '../../ui/icons';
import { InlineLink } from '../../ui/links';
import { Person } from '../../ui/people';
import { useProjectFamily } from '../../ui/project-family';
import { RelativeTime } from '../../ui/relative-time';
import { UserText } from '../../ui/user-text';
import { ChangeSummary } from '../activity/change-summary';
import { type Incident, toIncidents } from './incidents';
import { Remedies } from './remedies';
import { WaitingFixes } from './waiting-fixes';
import '../activity/activity.css';
import './incidents.css';

const maxListedApps = 3;
const maxListedSuspects = 4;

/** An incident's React key. Unlike `incident.id`, it stays the same when another app gets worse. */
const keyOf = ({ change, apps }: Incident): string => `${change.index} ${apps[0].isUnexplained}`;

/**
 * Shows a banner for each incident: a suspected change, with the apps that got worse after it. Only one is expanded.
 * A project's screens show only the project's own incidents, and incidents in which a change by the user is a suspect.
 */
export function WorseApps({ suspects }: { readonly suspects: readonly Activity[] }) {
  const { projectId } = useParams({ strict: false });
  const family = useProjectFamily(projectId);
  const { data: user } = useQuery(currentUserQuery());
  const [dismissedIds, setDismissedIds] = useSessionStorage<readonly string[]>({
    key: 'dismissed-incidents',
    defaultValue: [],
    getInitialValueInEffect: false,
  });
  const isOwn = ({ actorId, requestedBy }: Activity): boolean =>
    user !== undefined && [actorId, requestedBy?.id].includes(user.id);
  const isRelevant = ({ change, apps, otherSuspects }: Incident): boolean =>
    projectId === undefined ||
    apps.some(({ place }) => family?.accessible.some(({ id }) => id === place.projectId)) ||
    [change, ...otherSuspects].some(isOwn);
  const [expandedKey, setExpandedKey] = useState<string>();
  const incidents = toIncidents(suspects).filter(
    (incident) => isRelevant(incident) && !dismissedIds.includes(incident.id),
  );
  const expanded = incidents.find((incident) => keyOf(incident) === expandedKey) ?? incidents[0];
  const expand = (incident: Incident, button: HTMLElement): void => {
    setExpandedKey(keyOf(incident));
    // The button disappears, so its banner takes the focus.
    button.closest<HTMLElement>('.incident')?.focus();
  };
  return incidents.map((incident) => (
    <Alert
      key={keyOf(incident)}
      className="incident"
      tabIndex={-1}
      data-collapsed={incident !== expanded || undefined}
      color={incident.apps.every(({ isRecovering }) => isRecovering) ? 'orange' : 'red'}
      icon={<Icon name="alert" />}
      title={<UserText>{describeIncident(incident)}</UserText>}
      withCloseButton
      closeButtonLabel="Dismiss"
      onClose={() => setDismissedIds([...dismissedIds, incident.id])}
    >
      {incident === expanded ? (
        <IncidentDetails incident={incident} onUse={() => setExpandedKey(keyOf(incident))} />
      ) : (
        <button
          type="button"
          className="link"
          aria-expanded={false}
          onClick={({ currentTarget }) => expand(incident, currentTarget)}
        >
          Show details
        </button>
      )}
    </Alert>
  ));
}

function describeIncident({ apps }: Incident): string {
  const subject = apps.length === 1 ? `${apps[0].app} is` : `${apps.length} apps are`;
  const places = [...new Set(apps.map(({ place }) => fullNameOf(place)))].join(', ');
  if (apps.every(({ isRecovering }) => isRecovering)) return `${subject} recovering in ${places}`;
  if (apps[0].isUnexplained) return `${subject} failing in ${places}`;
  const cause = apps.every(({ restartedAt }) => restartedAt !== undefined)
    ? 'a restart that first used a change'
    : 'a change';
  return `${subject} worse after ${cause} in ${places}`;
}

/** The suspects' configs in the projects with a failing app, as far as the feed lists them. */
function suspectConfigsOf({ change, otherSuspects, apps }: Incident): readonly ChangedConfig[] {
  const configs = [change, ...otherSuspects]
    .flatMap(({ items }) => items)
    .filter(({ projectId }) => apps.some((app) => app.projectId === projectId));
  return [...new Map(configs.map((config) => [`${config.projectId} ${config.key}`, config])).values()];
}

interface IncidentDetailsProps {
  readonly incident: Incident;
  /** Called when a remedy is used. Keeps the incident expanded, so that a more urgent one cannot close its dialogs. */
  readonly onUse: () => void;
}

function IncidentDetails({ incident, onUse }: IncidentDetailsProps) {
  const { change, apps } = incident;
  const [firstApp] = apps;
  const where = apps.every(({ projectId }) => projectId === firstApp.projectId) ? firstApp.projectId : undefined;
  const distance = describeSuspectDistance(change, firstApp);
  const configs = suspectConfigsOf(incident);
  return (
    <Stack gap="xs">
      {apps.slice(0, maxListedApps).map(({ id, message }) => (
        <UserText key={id}>{message}</UserText>
      ))}
      <div className="incident-card">
        <div className="hint">
          {firstApp.isUnexplained ? 'No change is a likely cause. The last one was' : 'Likely change,'} by{' '}
          <Person {...(change.requestedBy ?? { id: change.actorId, name: change.actorName })} />,{' '}
          <RelativeTime time={change.at} />
          {distance && `, ${distance}`}
        </div>
        <ChangeSummary change={change} />
        <OtherSuspects incident={incident} />
        <PendingRestarts configs={configs} />
      </div>
      <WaitingFixes configs={configs} failedAt={firstApp.failedAt ?? change.at} />
      <Group gap="sm" onClickCapture={onUse}>
        <Remedies incident={incident} />
        <InlineLink to="/activity" search={{ around: change.at, ...(where && { where }) }} c="inherit">
          View activity
        </InlineLink>
      </Group>
    </Stack>
  );
}

function OtherSuspects({ incident: { otherSuspects: suspects, apps } }: { readonly incident: Incident }) {
  if (suspects.length === 0) return null;
  return (
    <ul className="incident-suspects hint" aria-label="Other suspects">
      {suspects.slice(0, maxListedSuspects).map((suspect) => (
        <li key={suspect.index}>
          {apps[0].isUnexplained ? 'Earlier' : 'Also likely'}:{' '}
          <InlineLink to="/activity" search={{ around: suspect.at, where: apps[0].projectId }}>
            <UserText>{describeActivity(suspect)}</UserText>
          </InlineLink>
          , {describeSuspectDistance(suspect, apps[0])}
        </li>
      ))}
      {suspects.length > maxListedSuspects && (
        <li>and {formatCount(suspects.length - maxListedSuspects, 'more suspect')}</li>
      )}
    </ul>
  );
}
