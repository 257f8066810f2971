import { truncate } from '@config-guardian/values';
import { Alert } from '@mantine/core';
import type { ApiSchemas } from '../../api/client';
import { formatPointer } from '../../json/pointer-labels';
import { findReplacedPlaintext } from '../../json/secret-references';
import { toChanges } from '../../ui/change-list';
import { Icon } from '../../ui/icons';
import { UserText } from '../../ui/user-text';

/** Moving a value to a secret is no mistake, so the server has no warning for it. But the user has a step left. */
export function PlaintextWarning({ previews }: { previews: readonly ApiSchemas['DryRunItemDto'][] }) {
  const names = previews.flatMap(({ key, changes }) =>
    findReplacedPlaintext(toChanges(changes)).map((pointer) => (pointer ? `${key} › ${formatPointer(pointer)}` : key)),
  );
  if (names.length === 0) return null;
  return (
    <Alert color="orange" icon={<Icon name="alert" />} title="The old value remains in the history">
      Anyone with access can still read the old value of{' '}
      <UserText>{truncate([...new Set(names)].join(', '), 500)}</UserText>. Change that password or key at its source,
      then rotate the secret.
    </Alert>
  );
}
