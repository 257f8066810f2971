import type { ComponentProps, FormEvent, ReactNode } from 'react';
import { Button, Stack } from '@mantine/core';
import { ErrorAlert } from './error-alert';

/** A form that calls `onSubmit` instead of loading a page. */
export function Form({ onSubmit, ...props }: Omit<ComponentProps<'form'>, 'onSubmit'> & { onSubmit?: () => void }) {
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    onSubmit?.();
  };
  return <form {...props} onSubmit={submit} />;
}

export interface DialogFormProps {
  readonly submitLabel: string;
  readonly canSubmit?: boolean;
  /** The state of the request that `onSubmit` starts. */
  readonly mutation: { readonly isPending: boolean; readonly error: Error | null };
  readonly onSubmit: () => void;
  /** The form's fields. */
  readonly children: ReactNode;
}

/** The form of a `FormDialog`, for components that render their own `Dialog`. */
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
