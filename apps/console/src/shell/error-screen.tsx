import type { ErrorComponentProps } from '@tanstack/react-router';
import { ErrorAlert } from '../ui/error-alert';

/** Shown in place of a screen that failed to render. Edits are preserved as drafts. */
export const ErrorScreen = ({ error, reset }: ErrorComponentProps) => (
  <ErrorAlert title="Something went wrong" error={error} onRetry={reset} />
);
