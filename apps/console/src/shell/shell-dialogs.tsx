import { useDisclosure, useFocusReturn, useHotkeys } from '@mantine/hooks';
import { lazy, Suspense } from 'react';
import type { User } from '../api/login';
import { useSubject } from '../api/subject';
import { nameConflict } from './restore-deleted';

const KeyboardShortcuts = lazy(async () => ({ default: (await import('./keyboard-shortcuts')).KeyboardShortcuts }));
const RestoreConflictDialog = lazy(async () => ({
  default: (await import('./restore-conflict-dialog')).RestoreConflictDialog,
}));
const SessionExpiredDialog = lazy(async () => ({
  default: (await import('./session-expired-dialog')).SessionExpiredDialog,
}));

/** The dialogs that can open on any screen. Each is downloaded when it is first needed. */
export function ShellDialogs({ expiredUser }: { expiredUser: User | undefined }) {
  const conflict = useSubject(nameConflict);
  const [showsShortcuts, shortcuts] = useDisclosure();
  useHotkeys([
    ['shift+?', shortcuts.open],
    ['?', shortcuts.open],
  ]);
  // A dialog that is unmounted while open does not return the focus by itself.
  useFocusReturn({ opened: Boolean(expiredUser ?? conflict ?? showsShortcuts) });
  return (
    <Suspense>
      {expiredUser && <SessionExpiredDialog user={expiredUser} />}
      {conflict && <RestoreConflictDialog key={conflict.id} deleted={conflict} />}
      {showsShortcuts && <KeyboardShortcuts onClose={shortcuts.close} />}
    </Suspense>
  );
}
