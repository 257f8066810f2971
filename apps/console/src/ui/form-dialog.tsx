import type { ReactNode } from 'react';
import { DialogForm, type DialogFormProps } from './form';
import { Dialog } from './dialog';

interface FormDialogProps extends DialogFormProps {
  readonly title: string;
  /** Replaces the form with a credential, such as a new API key. */
  readonly result?: ReactNode;
  readonly onClose: () => void;
}

/** A dialog with a form, the error of its last submission, and a submit button. */
export const FormDialog = ({ title, result, onClose, ...formProps }: FormDialogProps) => (
  <Dialog onClose={onClose} title={title} size="lg" showsCredential={Boolean(result)}>
    {result ?? <DialogForm {...formProps} />}
  </Dialog>
);
