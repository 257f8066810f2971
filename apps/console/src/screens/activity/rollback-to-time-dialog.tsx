import { Select, Text, Alert } from '@mantine/core';
import { useState } from 'react';
import { useQuery } from '@tanstack/react-query';
import type { Activity } from '../../api/activity';
import { Dialog } from '../../ui/dialog';
import { api, dataOf } from '../../api/client';
import { fullNameOf } from '../../ui/environment';
import { UserText } from '../../ui/user-text';
import { PublishItems } from '../drafts/publish-items';
import { activeRolloutsQuery, cacheRollout } from '../../api/rollouts';
import { useChange } from '../../ui/use-change';
import { describeProgress, RolloutLink } from '../../editing/publishing/stages/rollout-link';
import { ChangeButton } from '../../ui/change-button';
import { Icon } from '../../ui/icons';
import { proposeRollback, type RollbackTarget } from './rollback-proposal';
import { refreshPinnedPreviews } from '../../ui/use-pinned';

interface RollbackProps extends RollbackTarget {
  readonly at: string;
  readonly onClose: () => void;
}

/** The time becomes part of the changeset's title, which users in other time zones read. */
const timeFormat = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'long', hourCycle: 'h23' });

function Rollback(props: RollbackProps) {
  const { projectId, at, index, keys, onClose } = props;
  const time = timeFormat.format(new Date(at));
  return (
    <PublishItems
      queryKey={['restoration', projectId, index ?? at, keys]}
      fetchProposal={() => proposeRollback([props])}
      title={`Roll back to ${time}`}
      submitLabel="Roll back"
      undoLabel="rollback"
      successMessage={(subject) => `Rolled back ${subject} to ${time}.`}
      emptyMessage="There is nothing to roll back. The values are the same as they were then."
      intro={<p>Rolling back to {time}:</p>}
      isInitiallySelected
      onClose={onClose}
    />
  );
}

/** Rolls configs back to a point in time. */
export const RollbackToTimeDialog = (props: RollbackProps & { readonly keys: readonly string[] }) => (
  <Dialog
    onClose={props.onClose}
    size="xl"
    title={`Roll back ${props.keys.length === 1 ? props.keys[0] : `${props.keys.length} configs`}`}
  >
    <RolloutsToHalt projectId={props.projectId} />
    <Rollback {...props} />
  </Dialog>
);

interface RollbackToChangeDialogProps {
  readonly change: Activity;
  /** The change's projects and environments that the user can edit. */
  readonly places: Activity['places'];
  readonly configKey: string | undefined;
  readonly onClose: () => void;
}

/** Rolls one environment back to its state just after a change. */
export function RollbackToChangeDialog({
  change: { index, at, items },
  places,
  configKey,
  onClose,
}: RollbackToChangeDialogProps) {
  // The first item matches the feed's filters.
  const [chosenId, setChosenId] = useState(items[0]?.projectId ?? null);
  const projectId = (places.find((place) => place.projectId === chosenId) ?? places[0])?.projectId ?? '';
  return (
    <Dialog onClose={onClose} size="xl" title="Roll back to here">
      <Text c="dimmed" size="sm" mb="sm">
        This change stays. Later changes to {configKey ? <UserText isCode>{configKey}</UserText> : 'all configs'} in its
        environment are reversed.
      </Text>
      {places.length > 1 && (
        <Select
          label="Environment to roll back"
          description="This change affected several environments. The others stay as they are."
          mb="md"
          allowDeselect={false}
          data={places.map((place) => ({ value: place.projectId, label: fullNameOf(place) }))}
          value={projectId}
          onChange={setChosenId}
        />
      )}
      <RolloutsToHalt projectId={projectId} />
      <Rollback
        key={projectId}
        projectId={projectId}
        at={at}
        index={index}
        keys={configKey ? [configKey] : undefined}
        onClose={onClose}
      />
    </Dialog>
  );
}

/** Offers to halt the rollouts that a rollback would leave running. */
function RolloutsToHalt({ projectId }: { readonly projectId: string }) {
  const { data: rollouts = [] } = useQuery(activeRolloutsQuery(projectId));
  const halt = useChange(
    async (requestId: string, header) => {
      const request = { params: { path: { requestId }, header }, body: { note: 'Halted for a rollback.' } };
      return cacheRollout(await dataOf(api.POST('/v1/rollouts/{requestId}/halt', request)));
    },
    { successMessage: ({ title }) => `Halted “${title}”.`, onDone: () => refreshPinnedPreviews(['proposal']) },
  );
  if (rollouts.length === 0) return null;
  return (
    <Alert
      color="orange"
      mb="md"
      icon={<Icon name="rollouts" />}
      role="alert"
      title="Rolling back does not stop rollouts"
    >
      <ul className="changes">
        {rollouts.map((rollout) => (
          <li key={rollout.requestId}>
            <RolloutLink rollout={rollout} label={rollout.title} /> is changing{' '}
            <UserText isCode>{rollout.keys.join(', ')}</UserText> ({describeProgress(rollout)}).{' '}
            {rollout.actions.includes('halt') && (
              <ChangeButton
                size="compact-xs"
                color="red.9"
                aria-label={`Halt ${rollout.title}`}
                onClick={() => halt.mutate(rollout.requestId)}
              >
                Halt
              </ChangeButton>
            )}
          </li>
        ))}
      </ul>
    </Alert>
  );
}
