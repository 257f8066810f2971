import { TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useState } from 'react';
import { api, dataOf } from '../../api/client';
import type { Link } from '../../api/shares';
import { useProtection } from '../../editing/publishing/use-protection';
import { ProjectName } from '../../ui/environment';
import { FormDialog } from '../../ui/form-dialog';
import { RadioList } from '../../ui/radio-list';
import { useChange } from '../../ui/use-change';
import { CopyReaders, useCopyReaders } from './copy-readers';

interface UnlinkDialogProps {
  readonly projectId: string;
  readonly link: Link;
  readonly onClose: () => void;
}

const choices = [
  { value: 'keep', label: 'Keep it as this project’s own config' },
  { value: 'delete', label: 'Delete it' },
] as const;

/** Keeping is the default, because deleting a copy breaks the services that read it. */
export function UnlinkDialog({ projectId, link: { key, source, until }, onClose }: UnlinkDialogProps) {
  const readers = useCopyReaders(projectId, projectId, key);
  const isProtected = useProtection(projectId).approvals > 0;
  const [choice, setChoice] = useState<'keep' | 'delete'>('keep');
  const keeps = choice === 'keep';
  const [reason, setReason] = useInputState('');
  const unlink = useChange(
    (_input: undefined, header) => {
      const query = { ...(keeps ? { keep: true } : { confirm: true }), ...(isProtected && { emergency: reason }) };
      const params = { path: { projectId, key }, query, header };
      return dataOf(api.DELETE('/v1/projects/{projectId}/links/{key}', { params }));
    },
    {
      showsErrorsInline: true,
      successMessage: () => (keeps ? `Unlinked ${key}. You can now change it here.` : `Unlinked and deleted ${key}.`),
      onDone: onClose,
    },
  );
  return (
    <FormDialog
      title={`Unlink ${key}?`}
      submitLabel={keeps ? 'Unlink and keep' : 'Unlink and delete'}
      canSubmit={keeps || readers.count !== undefined}
      mutation={unlink}
      onSubmit={() => unlink.mutate(undefined)}
      onClose={onClose}
    >
      <RadioList label="What happens to the copy?" options={choices} value={choice} onChange={setChoice} />
      {keeps ? (
        <p>
          Services get the same value, and its secrets are copied to this project. You can then change it or roll it
          back. Changes and rotations in <ProjectName {...source} /> no longer arrive. The owner’s schema no longer
          applies, so the config accepts any JSON until you choose another schema.
        </p>
      ) : (
        <CopyReaders {...readers} />
      )}
      {keeps && until && <p className="error">It holds a temporary value, which will no longer expire here.</p>}
      {isProtected && (
        <TextInput
          label="Emergency reason"
          description="In a protected project, unlinking is an emergency change, which a reviewer must acknowledge."
          required
          value={reason}
          onChange={setReason}
        />
      )}
    </FormDialog>
  );
}
