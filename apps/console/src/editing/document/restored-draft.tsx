import { Text } from '@mantine/core';
import { useSubject } from '../../api/subject';
import type { EditSession } from './edit-session';

/** Tells the user that a form did not open with the published or the initial values. */
export const RestoredDraft = ({ editSession }: { readonly editSession: EditSession }) =>
  useSubject(editSession.isRestored) && (
    <Text size="sm" fw={500} role="status">
      Restored the draft that you started earlier.
    </Text>
  );
