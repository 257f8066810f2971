import { Button, type ButtonProps, type ElementProps } from '@mantine/core';
import { useId } from 'react';
import { useWriteDisabledReason } from '../api/node-health';
import { disabledAttributes } from './use-deferred-action';

export interface ChangeButtonProps extends ButtonProps, ElementProps<'button', keyof ButtonProps> {
  /** Why the button is disabled. If the page shows the reason elsewhere, use `disabled` instead. */
  readonly disabledReason?: string | undefined;
  /** False while the last edit is being validated, so `disabledReason` may be stale. */
  readonly isValidated?: boolean;
}

/**
 * A button that submits a change. While it is disabled by `disabledReason` or a server outage, the reason is shown
 * next to it.
 */
export function ChangeButton({ disabledReason, isValidated = true, disabled = false, ...props }: ChangeButtonProps) {
  const id = useId();
  const outage = useWriteDisabledReason();
  const reason = outage ?? disabledReason;
  return (
    <>
      {reason !== undefined && (
        <span id={id} className="hint">
          {reason}
        </span>
      )}
      <Button
        {...props}
        {...disabledAttributes(disabled || reason !== undefined, isValidated || outage !== undefined)}
        aria-describedby={reason === undefined ? undefined : id}
      />
    </>
  );
}
