import { Stack, Text } from '@mantine/core';
import { useEffect, useState } from 'react';
import type { User } from '../api/login';
import { Dialog } from '../ui/dialog';
import { useSubject } from '../api/subject';
import { SignInOptions } from './sign-in/sign-in-options';
import { closePalette, isPaletteOpen } from './palette';

const pauseMs = 2_000;

/**
 * True once the user has stopped typing for a moment. A dialog that opened mid-typing would swallow the next
 * keystrokes.
 */
function useTypingPause(): boolean {
  const [isPaused, setIsPaused] = useState(false);
  useEffect(() => {
    const markPaused = (): void => setIsPaused(true);
    let timer = setTimeout(markPaused, pauseMs);
    const restartTimer = (): void => {
      clearTimeout(timer);
      timer = setTimeout(markPaused, pauseMs);
    };
    addEventListener('keydown', restartTimer, { capture: true });
    return () => {
      removeEventListener('keydown', restartTimer, { capture: true });
      clearTimeout(timer);
    };
  }, []);
  return isPaused;
}

/**
 * Asks the user to sign in again without leaving the page: no edits are lost, and pending requests resume afterwards.
 */
export function SessionExpiredDialog({ user }: { user: User }) {
  const isPaused = useTypingPause();
  // The palette is in the browser's top layer, where it would block this dialog.
  const isCovered = useSubject(isPaletteOpen) && isPaused;
  useEffect(() => void (isCovered && closePalette()), [isCovered]);
  return (
    <Dialog
      opened={isPaused}
      onClose={() => undefined}
      withCloseButton={false}
      closeOnEscape={false}
      title="Your session has expired"
      zIndex={1000}
    >
      <Stack>
        <Text size="sm">Sign in again to continue. Your edits are still here.</Text>
        <SignInOptions key={user.id} knownEmail={user.email} isInDialog />
      </Stack>
    </Dialog>
  );
}
