import { Modal } from '@mantine/core';
import type { ReactNode } from 'react';
import type { ModalProps } from '@mantine/core';
import { DialogForm, type DialogFormProps } from './form';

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

/** A credential is shown only once, so neither an outside click nor Escape closes the dialog while it is visible. */
export const CredentialDialog = ({ isRevealed, ...props }: ModalProps & { readonly isRevealed: boolean }) => (
  <Modal size="lg" closeOnClickOutside={!isRevealed} closeOnEscape={!isRevealed} {...props} />
);
