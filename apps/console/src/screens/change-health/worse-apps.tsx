import { formatCount } from '@config-guardian/values';
import { Alert, Button, Group, Stack } from '@mantine/core';
import { useDisclosure, useSessionStorage } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { type Activity, describeActivity } from '../../api/activity';
import { currentUserQuery, projectPermissionsQuery } from '../../api/queries';
import { UndoRotationButton } from '../../editing/secret-inputs/undo-rotation-button';
import { fullNameOf } from '../../ui/environment';
import { Icon } from '../../ui/icons';
import { InlineLink } from '../../ui/links';
import { Person } from '../../ui/people';
import { useProjectFamily } from '../../ui/project-family';
import { RelativeTime } from '../../ui/relative-time';
import { UserText } from '../../ui/user-text';
import { ChangeSummary } from '../activity/change-summary';
import { UndoDialog } from '../drafts/undo-dialog';
import { type Incident, toIncidents } from './incidents';
import '../activity/activity.css';

const maxListedApps = 3;

/** A project's screens show only its own incidents, and those after the user's changes. */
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
  return toIncidents(suspects)
    .filter((incident) => isRelevant(incident) && !dismissedIds.includes(incident.id))
    .map((incident) => (
      <Banner
        key={incident.change.index}
        incident={incident}
        onDismiss={() => setDismissedIds([...dismissedIds, incident.id])}
      />
    ));
}

function Banner({ incident, onDismiss }: { readonly incident: Incident; readonly onDismiss: () => void }) {
  const { change, apps, otherSuspects } = incident;
  const subject = apps.length === 1 ? `${apps[0]?.app} is` : `${apps.length} apps are`;
  const placeNames = [...new Set(apps.map(({ place }) => fullNameOf(place)))];
  const where = placeNames.length === 1 ? apps[0]?.place.projectId : undefined;
  return (
    <Alert
      color="red"
      mb="md"
      icon={<Icon name="alert" />}
      title={<UserText>{`${subject} worse after a change in ${placeNames.join(', ')}`}</UserText>}
      withCloseButton
      closeButtonLabel="Dismiss"
      onClose={onDismiss}
    >
      <Stack gap="xs">
        {apps.slice(0, maxListedApps).map(({ id, message }) => (
          <UserText key={id}>{message}</UserText>
        ))}
        <Stack gap={2} p="xs" bg="var(--mantine-color-body)" bdrs="sm">
          <div className="hint">
            Likely change, by <Person {...(change.requestedBy ?? { id: change.actorId, name: change.actorName })} />,{' '}
            <RelativeTime time={change.at} />
          </div>
          <ChangeSummary change={change} />
        </Stack>
        <Group gap="sm">
          <Remedy change={change} />
          <InlineLink to="/activity" search={{ around: change.at, ...(where && { where }) }} c="inherit">
            {otherSuspects.length > 0 ? `View ${formatCount(otherSuspects.length, 'other suspect')}` : 'View activity'}
          </InlineLink>
        </Group>
      </Stack>
    </Alert>
  );
}

function Remedy({ change }: { readonly change: Activity }) {
  const { index, undo, isUndone, rotation, undoableSecret, places } = change;
  const [isUndoing, dialog] = useDisclosure();
  const { data: access } = useQuery(projectPermissionsQuery(places[0]?.projectId ?? ''));
  const title = describeActivity(change);
  if (isUndone) return <strong>Undone. No recovery seen yet.</strong>;
  if (undo)
    return (
      <>
        <Button size="xs" color="red" onClick={dialog.open}>
          Undo this change
        </Button>
        {isUndoing && <UndoDialog change={{ index, title }} onClose={dialog.close} />}
      </>
    );
  if (!access) return null;
  if (!access.permissions.includes('config.update')) return <span>Ask an editor to undo it.</span>;
  if (undoableSecret) return <UndoRotationButton secret={undoableSecret} size="xs" variant="filled" color="red" />;
  return (
    <span>
      {rotation ? 'The rotation is already undone, or its previous value is not kept.' : 'You cannot undo this change.'}
    </span>
  );
}
