import { Text } from '@mantine/core';
import { useSubject } from '../../api/subject';
import type { EditSession } from './edit-session';

/** Tells the user that a form did not open with the published or the initial values. */
export function RestoredDraft({ editSession }: { readonly editSession: EditSession }) {
  const { origin } = useSubject(editSession.fields);
  if (!useSubject(editSession.isRestored)) return null;
  return (
    <Text size="sm" fw={500} role="status">
      {origin ? `This draft started from ${origin}.` : 'Restored the draft that you started earlier.'}
    </Text>
  );
}
