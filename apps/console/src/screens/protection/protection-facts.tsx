import { Stack, Text } from '@mantine/core';
import type { Shapes } from '../../api/client';
import { emergencies, numbers } from './protection-form';

/** A read-only view for users who cannot change protection. Disabled inputs would have poor contrast. */
export function ProtectionFacts({
  present: { approvals, undoHours, emergency },
}: {
  readonly present: Shapes['ProtectionDto'];
}) {
  const said = (choices: readonly { readonly value: string; readonly label: string }[], chosen: string) =>
    choices.find(({ value }) => value === chosen)?.label;
  return (
    <Stack>
      <dl className="facts">
        <dt>Required approvals</dt>
        <dd>{said(numbers, String(approvals))}</dd>
        {approvals > 0 && (
          <>
            <dt>Undo window (hours)</dt>
            <dd>{undoHours}</dd>
            <dt>Who can make emergency changes</dt>
            <dd>{said(emergencies, emergency)}</dd>
          </>
        )}
      </dl>
      <Text size="sm" c="dimmed">
        Project admins can change these settings.
      </Text>
    </Stack>
  );
}
