import { Alert, Group, Text } from '@mantine/core';
import { useRouter } from '@tanstack/react-router';
import { useAction } from '../../../api/actions';
import type { ChangeRequest } from '../../../api/change-requests';
import { hasCode } from '../../../api/problem';
import { startRollout } from '../../../api/rollouts';
import { Subject, useSubject } from '../../../api/subject';
import { ChangeButton } from '../../../ui/change-button';
import { ConfirmButton } from '../../../ui/confirm-button';
import { Icon } from '../../../ui/icons';
import { UserText } from '../../../ui/user-text';
import { toRollout } from './rollout-link';
import { rewordForConsole } from './rollout-text';
import { causesOf, errorsOf, WriteErrorAlert } from './safeguard-notices';

/** Why the last start failed. It outlives the dialog that tried it, because the change request's page shows it. */
const lastFailure = new Subject<(Pick<ChangeRequest, 'id' | 'hash'> & { readonly error: Error }) | undefined>(
  undefined,
);

/** Starts a change request's rollout, and opens its page. If that fails, `StartFailure` shows why. */
export function useStartRollout() {
  // Component tests render the publish dialogs without a router.
  const router = useRouter({ warn: false });
  return useAction({
    mutationFn: ({ request, unstaged }: { readonly request: ChangeRequest; readonly unstaged?: boolean }) =>
      startRollout(request, { unstaged }),
    onSuccess: (rollout) => {
      lastFailure.set(undefined);
      void router.navigate(toRollout(rollout));
    },
    onError: (error, { request: { id, hash, projectIds } }) => {
      lastFailure.set({ id, hash, error });
      const params = { projectId: projectIds[0] ?? '', requestId: id };
      void router.navigate({ to: '/projects/$projectId/requests/$requestId', params });
    },
  });
}

export function StartButton({ request }: { readonly request: ChangeRequest }) {
  const start = useStartRollout();
  if (!request.rollout)
    return (
      <ChangeButton loading={start.isPending} onClick={() => start.mutate({ request })}>
        Start rollout
      </ChangeButton>
    );
  return (
    <ConfirmButton
      label="Start again"
      size="sm"
      loading={start.isPending}
      message={
        <>
          This change was halted, and has not been edited since:
          <Text fw={600} my="xs">
            <UserText>{rewordForConsole(request.rollout.reason ?? '')}</UserText>
          </Text>
          Start it again only if the cause was elsewhere, and is fixed.
        </>
      }
      onConfirm={() => start.mutate({ request })}
    />
  );
}

/** Explains why the rollout did not start. If no instance can take part, it offers to publish immediately. */
export function StartFailure({ request }: { readonly request: ChangeRequest }) {
  const failure = useSubject(lastFailure);
  const start = useStartRollout();
  if (failure?.id !== request.id || failure.hash !== request.hash || !request.actions.includes('start')) return null;
  const { error } = failure;
  if (!hasCode(error, 'no-participants')) return <WriteErrorAlert title="The rollout did not start" error={error} />;
  return (
    <Alert color="orange" icon={<Icon name="alert" />} role="alert" title="No instance can try this change first">
      <UserText>{causesOf(errorsOf(error), 'no-participants').join(' ')}</UserText> Start the rollout once instances are
      connected, or publish the change without stages.
      <Group mt="xs">
        <ChangeButton
          size="xs"
          variant="default"
          loading={start.isPending}
          onClick={() => start.mutate({ request, unstaged: true })}
        >
          Publish immediately
        </ChangeButton>
      </Group>
    </Alert>
  );
}
