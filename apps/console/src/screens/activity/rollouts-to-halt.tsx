import { Alert } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { api, dataOf } from '../../api/client';
import { activeRolloutsQuery, cacheRollout } from '../../api/rollouts';
import { useChange } from '../../ui/use-change';
import { describeProgress, RolloutLink } from '../../editing/publishing/stages/rollout-link';
import { ChangeButton } from '../../ui/change-button';
import { Icon } from '../../ui/icons';
import { UserText } from '../../ui/user-text';

/** Offers to halt the rollouts that a rollback would leave running. */
export function RolloutsToHalt({ projectId }: { readonly projectId: string }) {
  const { data: rollouts = [] } = useQuery(activeRolloutsQuery(projectId));
  const halt = useChange(
    async (requestId: string, header) => {
      const request = { params: { path: { requestId }, header }, body: { note: 'Halted for a rollback.' } };
      return cacheRollout(await dataOf(api.POST('/v1/rollouts/{requestId}/halt', request)));
    },
    { invalidates: [['proposal'], ['activity']], successMessage: ({ title }) => `Halted “${title}”.` },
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
            <RolloutLink rollout={rollout}>
              <UserText>{rollout.title}</UserText>
            </RolloutLink>{' '}
            is changing <UserText isCode>{rollout.keys.join(', ')}</UserText> ({describeProgress(rollout)}).{' '}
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
