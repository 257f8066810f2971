import type { ErrorComponentProps } from '@tanstack/react-router';
import { Trouble } from '../ui/trouble';

/** Shown in place of a screen that failed to render. Edits are preserved as drafts. */
export const Broken = ({ error, reset }: ErrorComponentProps) => (
  <Trouble title="Something went wrong" error={error} onRetry={reset} />
);
