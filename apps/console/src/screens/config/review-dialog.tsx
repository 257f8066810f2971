import { Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { useAction } from '../../api/actions';
import { Dialog } from '../../ui/dialog';
import { hasCode } from '../../api/problem';
import { schemaQuery } from '../../api/queries';
import { DiffView } from '../../editing/document/diff-view';
import { type EditSession, toBaseVersion } from '../../editing/document/edit-session';
import type { Change } from '../../json/json-changes';
import { patchBetween } from '../../api/json-patches';
import { useDryRun } from '../../api/dry-run';
import { JsonText } from '../../json/json-text';
import { formatSecretChange } from '../../json/secret-references';
import { PublishActions } from '../../editing/publishing/publish-actions';
import { OfferSecrets } from '../../editing/secret-inputs/offer-secrets';
import { truncateTitle } from '../../editing/publishing/request-notices';
import { formatChangePath, referenceSuffix } from '../../json/pointer-labels';
import { ChangeList, schemaOf } from '../../ui/change-list';
import { NoteInput } from '../../ui/note-input';
import { type Publication, publishText } from './publish-config';
import { notifyPublished } from './published-version';

const conflictError = new Error('A newer version has been published. Close this dialog and merge it with your draft.');

/** Publishes the draft. While the write is being retried, `retryReason` holds the reason. */
function usePublish({ projectId, key }: ApiSchemas['ConfigDto'], editSession: EditSession, onDone: () => void) {
  const [retryReason, setRetryReason] = useState<string>();
  const publish = useAction({
    mutationFn: ({ baseVersion, ...publication }: Publication & { readonly baseVersion: number }) =>
      publishText({ projectId, key }, baseVersion, publication, setRetryReason),
    onSettled: () => setRetryReason(undefined),
    onSuccess: (published) => {
      const previousVersion = editSession.base.get();
      editSession.markPublished(toBaseVersion(published));
      onDone();
      notifyPublished(published, previousVersion);
    },
  });
  return { publish, retryReason };
}

interface ReviewDialogProps {
  readonly current: ApiSchemas['ConfigDto'];
  readonly editSession: EditSession;
  readonly onClose: () => void;
}

const maxPaths = 3;

/** Builds a change request title from the changed paths, for example `checkout: pool › max, port`. */
function buildRequestTitle(key: string, changes: readonly Change[]): string {
  if (changes.every(({ pointer }) => pointer.replace(referenceSuffix, '') === '')) return `Update ${key}`;
  const paths = changes.slice(0, maxPaths).map((change) => formatChangePath(formatSecretChange(change)));
  const more = changes.length - paths.length;
  return `${key}: ${paths.join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}

/** Shows the diff, asks for a reason, and publishes. */
export function ReviewDialog({ current, editSession, onClose }: ReviewDialogProps) {
  const { data: latestSchema } = useQuery(schemaQuery(current.schemaId));
  const currentSchema = schemaOf(current);
  const [note, setNote] = useState('');
  const captureDraft = () => ({
    text: editSession.document.text,
    base: editSession.base.get(),
    changes: editSession.changes() ?? [],
  });
  // Only an edit in this dialog captures the draft again, so that exactly what the user saw is published.
  const [{ text, base, changes }, setDraft] = useState(captureDraft);
  const replace = (editedText: string): void => {
    editSession.document.reset(editedText);
    setDraft(captureDraft());
  };
  const { publish, retryReason } = usePublish(current, editSession, onClose);
  const { projectId, key } = current;
  const item = {
    projectId,
    key,
    operation: 'update' as const,
    expectedVersion: base.version,
    content: new JsonText(text),
  };
  const dryRun = useDryRun([item]);
  const isConflict = hasCode(publish.error, 'version-conflict') || (current.version > base.version && publish.isIdle);
  return (
    <Dialog onClose={onClose} size="xl" title={`Publish ${current.key}`}>
      <Stack>
        <ChangeList
          configKey={key}
          changes={changes}
          schemas={latestSchema && [currentSchema, { ...currentSchema, version: latestSchema.version }]}
        />
        <DiffView
          configKey={key}
          areChangesListed
          before={base.text}
          after={text}
          labels={[`Version ${base.version}`, 'Your draft']}
        />
        <NoteInput value={note} onChange={setNote} autoFocus />
        {retryReason && <Text role="status">{retryReason} Retrying…</Text>}
        <OfferSecrets contentOf={() => ({ text, replace })} />
        <PublishActions
          dryRun={dryRun}
          projectId={current.projectId}
          label="Publish"
          canRollOut
          rolloutKeys={[key]}
          onPublish={(intent) => publish.mutate({ baseVersion: base.version, text, note, ...intent })}
          mutation={isConflict ? { isPending: false, error: conflictError } : publish}
          disabled={isConflict}
          buildRequest={() => ({
            title: truncateTitle(buildRequestTitle(key, changes)),
            note: note || null,
            items: [{ ...item, patch: [...patchBetween(base.text, text)] }],
          })}
          onRequested={() => {
            // The draft now lives in the change request, where it can still be edited.
            editSession.discard();
            onClose();
          }}
          onBack={onClose}
        />
      </Stack>
    </Dialog>
  );
}
