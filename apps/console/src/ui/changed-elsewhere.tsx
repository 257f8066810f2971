import { Alert, Button, Group, Stack } from '@mantine/core';
import { type MouseEvent, type ReactNode, useEffect } from 'react';
import { runningActions } from '../api/actions';
import { isConflict } from '../api/problem';
import { useSubject } from '../api/subject';
import { Icon } from './icons';
import type { Pin } from './use-pinned';
import { Person } from './people';
import { scrollToCenter } from './scroll-to-center';

interface ChangedElsewhereProps {
  readonly pin: Pin;
  /** The form's write. This notice replaces its error if the server has rejected it for the same reason. */
  readonly mutation?: { readonly error: unknown; readonly reset: () => void };
  readonly continueLabel?: string;
  /** Describes the latest state. */
  readonly children: ReactNode;
}

/** Says that the record of a form has changed since the user started, and asks how to continue. */
export function ChangedElsewhere({
  pin,
  mutation,
  continueLabel = 'Continue with the latest',
  children,
}: ChangedElsewhereProps) {
  const { isOutdated, repin, takeLatest } = pin;
  // The user's own write can reach the cache before its response arrives.
  const isVisible = useSubject(runningActions).length === 0 && isOutdated;
  useEffect(() => {
    if (isVisible && isConflict(mutation?.error)) mutation?.reset();
  }, [isVisible, mutation]);
  if (!isVisible) return null;
  const choose = (choice: () => void) => (event: MouseEvent) => {
    // The button disappears, and keyboard users must not restart at the top of the page.
    event.currentTarget.closest<HTMLElement>('[role="dialog"], #content')?.focus({ preventScroll: true });
    choice();
  };
  return (
    <Alert
      ref={scrollToCenter}
      color="orange"
      icon={<Icon name="alert" />}
      role="alert"
      title="Changed elsewhere in the meantime"
    >
      <Stack gap="xs">
        <div>{children}</div>
        <Group gap="xs">
          {takeLatest && (
            <Button size="xs" variant="default" onClick={choose(takeLatest)}>
              Use the latest
            </Button>
          )}
          <Button size="xs" variant="default" onClick={choose(repin)}>
            {takeLatest ? 'Keep my input' : continueLabel}
          </Button>
        </Group>
      </Stack>
    </Alert>
  );
}

interface LatestVersionProps {
  readonly version: number;
  readonly updatedBy?: string | null;
  readonly updatedByName?: string | null;
}

export const LatestVersion = ({ version, updatedBy, updatedByName }: LatestVersionProps) => (
  <>
    Version {version} was saved{' '}
    {updatedBy && updatedByName && (
      <>
        by <Person id={updatedBy} name={updatedByName} />{' '}
      </>
    )}
    after you opened this dialog.
  </>
);
