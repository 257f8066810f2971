import { Alert } from '@mantine/core';
import type { ApiSchemas } from '../../api/client';
import { Icon } from '../../ui/icons';
import { UserText } from '../../ui/user-text';

const maxListed = 10;

/** Warns that a change leaves temporary values without their expiry. */
export function ExpiryWarnings({
  previews,
}: {
  previews: readonly Pick<ApiSchemas['DryRunItemDto'], 'projectId' | 'expiryWarnings'>[];
}) {
  const warnings = previews.flatMap(({ projectId, expiryWarnings = [] }) =>
    expiryWarnings.map((warning) => ({ ...warning, projectId })),
  );
  if (warnings.length === 0) return null;
  return (
    <Alert color="orange" icon={<Icon name="alert" />} role="status" title="This affects temporary values">
      <ul className="changes">
        {warnings.slice(0, maxListed).map(({ projectId, message, unsetPath, undoIndex }) => (
          <li key={`${projectId} ${message}`}>
            <UserText>{message}</UserText>
            {unsetPath !== undefined && (
              <UserText>{` That includes ${unsetPath || 'other lines'}, which you did not change.`}</UserText>
            )}
            {undoIndex !== undefined &&
              ' To keep the expiry, undo the change that removed the value instead, under Activity.'}
          </li>
        ))}
        {warnings.length > maxListed && <li>and {warnings.length - maxListed} more</li>}
      </ul>
    </Alert>
  );
}
