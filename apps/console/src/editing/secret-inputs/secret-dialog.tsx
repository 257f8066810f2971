import { Group, Stack } from '@mantine/core';
import type { FormEvent, ReactNode } from 'react';
import { PublishTarget } from '../publishing/connected-instances';
import { Dialog } from '../../ui/dialog';
import { ChangeButton } from '../../ui/change-button';
import { ErrorAlert } from '../../ui/error-alert';

interface SecretDialogProps {
  readonly projectId: string;
  readonly title: string;
  readonly label: string;
  readonly disabledReason?: string | undefined;
  readonly isOutdated?: boolean;
  readonly isPending: boolean;
  readonly error: unknown;
  readonly onSubmit: () => void;
  readonly onClose: () => void;
  readonly children: ReactNode;
  /** Replaces the error and the submit button, and then handles the submission itself. */
  readonly actions?: ReactNode;
}

/** The dialog for saving a secret. It shows the current environment, because each environment has its own secrets. */
export function SecretDialog({ projectId, title, label, onSubmit, onClose, children, ...props }: SecretDialogProps) {
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    event.stopPropagation();
    if (!props.actions && props.disabledReason === undefined && !props.isOutdated && !props.isPending) onSubmit();
  };
  return (
    <Dialog isStacked onClose={onClose} title={title} size={props.actions ? 'lg' : undefined}>
      <form onSubmit={submit} autoComplete="off">
        <Stack>
          {children}
          {props.actions ?? (
            <>
              {Boolean(props.error) && <ErrorAlert error={props.error} />}
              <PublishTarget projectId={projectId} />
              <Group justify="flex-end" gap="sm">
                <ChangeButton
                  type="submit"
                  loading={props.isPending}
                  disabled={props.isOutdated}
                  disabledReason={props.disabledReason}
                >
                  {label}
                </ChangeButton>
              </Group>
            </>
          )}
        </Stack>
      </form>
    </Dialog>
  );
}
