import { Modal, Stack, Text } from '@mantine/core';
import type { User } from '../api/login';
import { SignInOptions } from '../screens/sign-in/sign-in-options';
import { useTypingPause } from './use-typing-pause';

/**
 * Asks the user to sign in again without leaving the page: no edits are lost, and pending requests resume afterwards.
 */
export function SessionExpiredDialog({ user }: { user: User | undefined }) {
  const isPaused = useTypingPause(user !== undefined);
  return (
    <Modal
      opened={isPaused}
      onClose={() => undefined}
      withCloseButton={false}
      closeOnEscape={false}
      title="Your session has expired"
      zIndex={1000}
    >
      <Stack>
        <Text size="sm">Sign in again to continue. Your edits are still here.</Text>
        <SignInOptions key={user?.id} knownEmail={user?.email} isInDialog />
      </Stack>
    </Modal>
  );
}
