import { Alert } from '@mantine/core';
import type { Change } from '../json/json-changes';
import { replacedTexts } from '../json/secret-references';
import { placeOf } from '../ui/change-list';
import { Icon } from '../ui/icons';
import { Written } from '../ui/written-text';

/** Warns a user who is about to publish a secret reference in place of a plaintext value. */
export function ReplacedTexts({ changes }: { changes: readonly Change[] }) {
  const places = replacedTexts(changes);
  if (places.length === 0) return null;
  return (
    <Alert color="orange" icon={<Icon name="alert" />} title="The old value remains in the history">
      Anyone with access can still read the old value of <Written>{places.map(placeOf).join(', ')}</Written>. Change
      that password or key at its source, then rotate the secret.
    </Alert>
  );
}
