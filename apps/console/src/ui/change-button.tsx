import type { ButtonProps, ElementProps } from '@mantine/core';
import { Button } from '@mantine/core';
import { useId } from 'react';
import { useOutage } from '../api/node-health';
import { disabledAttributes } from './use-decision';

export interface ChangeButtonProps extends ButtonProps, ElementProps<'button', keyof ButtonProps> {
  /** Why the button is disabled. If the page shows the reason elsewhere, use `disabled` instead. */
  readonly hindrance?: string | undefined;
  /** False while the last edit is being validated, so `disabledReason` may be stale. */
  readonly isChecked?: boolean;
}

/** A button that submits a change. While that is not possible, the reason is shown next to it. */
export function ChangeButton({ hindrance, isChecked = true, disabled = false, ...props }: ChangeButtonProps) {
  const id = useId();
  const outage = useOutage();
  const why = outage ?? hindrance;
  return (
    <>
      {why !== undefined && (
        <span id={id} className="hint">
          {why}
        </span>
      )}
      <Button
        {...props}
        {...disabledAttributes(disabled || why !== undefined, isChecked || outage !== undefined)}
        aria-describedby={why === undefined ? undefined : id}
      />
    </>
  );
}
