import { Alert } from '@mantine/core';
import type { Change } from '../json/json-changes';
import { findReplacedPlaintext } from '../json/secret-references';
import { formatPointer } from '../json/pointer-labels';
import { Icon } from '../ui/icons';
import { UserText } from '../ui/user-text';

/** Warns a user who is about to publish a secret reference in place of a plaintext value. */
export function PlaintextWarning({ changes }: { changes: readonly Change[] }) {
  const pointers = findReplacedPlaintext(changes);
  if (pointers.length === 0) return null;
  return (
    <Alert color="orange" icon={<Icon name="alert" />} title="The old value remains in the history">
      Anyone with access can still read the old value of <UserText>{pointers.map(formatPointer).join(', ')}</UserText>.
      Change that password or key at its source, then rotate the secret.
    </Alert>
  );
}
