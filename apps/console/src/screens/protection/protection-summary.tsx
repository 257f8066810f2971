import { Stack, Text } from '@mantine/core';
import type { ApiSchemas } from '../../api/client';
import { emergencyOptions, approvalOptions } from './protection-form';

/** A read-only view for users who cannot change protection. Disabled inputs would have poor contrast. */
export function ProtectionSummary({
  current: { approvals, undoHours, emergency },
}: {
  readonly current: ApiSchemas['ProtectionDto'];
}) {
  const labelOf = (choices: readonly { readonly value: string; readonly label: string }[], chosen: string) =>
    choices.find(({ value }) => value === chosen)?.label;
  return (
    <Stack>
      <dl className="facts">
        <dt>Required approvals</dt>
        <dd>{labelOf(approvalOptions, String(approvals))}</dd>
        {approvals > 0 && (
          <>
            <dt>Undo window (hours)</dt>
            <dd>{undoHours}</dd>
            <dt>Who can make emergency changes</dt>
            <dd>{labelOf(emergencyOptions, emergency)}</dd>
          </>
        )}
      </dl>
      <Text size="sm" c="dimmed">
        Project admins can change these settings.
      </Text>
    </Stack>
  );
}
