import { Button, Modal, Stack } from '@mantine/core';
import type { ReactNode } from 'react';
import type { ModalProps } from '@mantine/core';
import { ErrorAlert } from './error-alert';
import { Form } from './form';

interface DialogFormProps {
  readonly submitLabel: string;
  readonly canSubmit?: boolean;
  /** The state of the request that `onSubmit` starts. */
  readonly mutation: { readonly isPending: boolean; readonly error: Error | null };
  readonly onSubmit: () => void;
  /** The form's fields. */
  readonly children: ReactNode;
}

interface FormDialogProps extends DialogFormProps {
  readonly title: string;
  readonly size?: 'lg';
  /** Replaces the form with a credential, such as a new API key. */
  readonly result?: ReactNode;
  readonly onClose: () => void;
}

/** A dialog with a form, the error of its last submission, and a submit button. */
export const FormDialog = ({ title, size, result, onClose, ...formProps }: FormDialogProps) => (
  <CredentialDialog opened onClose={onClose} title={title} size={size} isRevealed={Boolean(result)}>
    {result ?? <DialogForm {...formProps} />}
  </CredentialDialog>
);

/** The form of a `FormDialog`, for components that render their own `Modal`. */
export function DialogForm({ submitLabel, canSubmit = true, mutation, onSubmit, children }: DialogFormProps) {
  return (
    <Form onSubmit={onSubmit}>
      <Stack>
        {children}
        <Stack className="foot">
          {mutation.error && <ErrorAlert error={mutation.error} />}
          <Button type="submit" ms="auto" loading={mutation.isPending} disabled={!canSubmit}>
            {submitLabel}
          </Button>
        </Stack>
      </Stack>
    </Form>
  );
}

/** A credential is shown only once, so neither an outside click nor Escape closes the dialog while it is visible. */
export const CredentialDialog = ({ isRevealed, ...props }: ModalProps & { readonly isRevealed: boolean }) => (
  <Modal size="lg" closeOnClickOutside={!isRevealed} closeOnEscape={!isRevealed} {...props} />
);
