import { Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { useAction } from '../../api/actions';
import { Dialog } from '../../ui/dialog';
import { checkAgainstSchema } from '../../api/content-check';
import { useSubject } from '../../api/subject';
import { useDryRun } from '../../api/dry-run';
import { type EditSession, toBaseVersion } from '../../editing/document/edit-session';
import { DiffView } from '../../editing/document/diff-view';
import { describeIncomplete } from '../../editing/document/incomplete-input';
import { PublishActions } from '../../editing/publishing/publish-actions';
import type { WriteIntent } from '../../editing/publishing/use-publish-form';
import { useIsPlainData } from '../../ui/plain-data-context';
import { QueryView } from '../../ui/query-view';
import { formatPointer } from '../../json/pointer-labels';
import { NoteInput } from '../../ui/note-input';
import { ErrorAlert } from '../../ui/error-alert';
import { SchemaChoice } from '../new-config/schema-choice';
import { publishText, buildPublishRequest } from './publish-config';
import { notifyPublished } from './published-version';
import { TextList } from '../../ui/text-list';
import { ChangedElsewhere, LatestVersion } from '../../ui/changed-elsewhere';
import { usePinned } from '../../ui/use-pinned';
import { UserText } from '../../ui/user-text';
import { OpenButton } from '../../ui/dialog-buttons';

interface ChangeSchemaProps {
  readonly current: ApiSchemas['ConfigDto'];
  readonly editSession: EditSession;
}

export const ChangeSchema = (props: ChangeSchemaProps) => (
  <OpenButton label="Change schema">{(onClose) => <ChangeSchemaDialog {...props} onClose={onClose} />}</OpenButton>
);

/** Publishes the user's draft together with the new schema, because the new schema often requires different values. */
function ChangeSchemaDialog({ current, editSession, onClose }: ChangeSchemaProps & { readonly onClose: () => void }) {
  const { projectId } = current;
  // Without a draft, the base follows the server, and its version may have another schema.
  const pin = usePinned(current);
  const { text, parsed } = useSubject(editSession.document.view);
  const base = useSubject(editSession.base);
  const [schemaId, setSchemaId] = useState<string | null>(null);
  const [note, setNote] = useState('');
  const isPlainData = useIsPlainData();
  const validation = useQuery({
    queryKey: ['schema', schemaId, 'verdict', text, isPlainData],
    enabled: schemaId !== null && parsed.root !== undefined,
    queryFn: ({ signal }) => checkAgainstSchema(schemaId ?? '', isPlainData)(text, signal),
  });
  const publication = { text, note, ...(schemaId !== null && { schemaId }) };
  const request = buildPublishRequest(current, base.version, publication, `Change the schema of ${current.key}`);
  const dryRun = useDryRun(validation.data?.length === 0 ? request.items : []);
  const publish = useAction({
    mutationFn: (intent: WriteIntent) => publishText(current, base.version, { ...publication, ...intent }),
    onSuccess: (published) => {
      editSession.markPublished(toBaseVersion(published));
      onClose();
      notifyPublished(published, base);
    },
  });
  const incompleteReason = describeIncomplete(useSubject(editSession.document.incompleteFields));
  const findDisabledReason = (): string | undefined => {
    if (schemaId === null) return 'Select a schema';
    if (schemaId === current.schemaId) return 'The config already uses this schema';
    return current.version > base.version ? 'Merge the newer version first' : undefined;
  };
  const isValidated = !validation.isLoading;
  return (
    <Dialog onClose={onClose} title={`Change the schema of ${current.key}`} size="lg">
      <Stack>
        <SchemaChoice projectId={projectId} value={schemaId} onChange={setSchemaId} />
        {text !== base.text && (
          <>
            <Text>Your draft will be published with it:</Text>
            <DiffView
              configKey={current.key}
              before={base.text}
              after={text}
              labels={[`Version ${base.version}`, 'Your draft']}
            />
          </>
        )}
        {!parsed.root && <ErrorAlert error={new Error('Your draft is not valid JSON. Fix it first.')} />}
        {schemaId !== null && parsed.root && (
          <QueryView query={validation} height={24}>
            {(errors) =>
              errors.length === 0 ? (
                <Text role="status">The values match this schema.</Text>
              ) : (
                <div role="status">
                  <p className="error">The values do not match this schema. Fix them in the form or the JSON editor:</p>
                  <TextList items={errors.map(({ pointer, message }) => `${formatPointer(pointer)} ${message}`)} />
                </div>
              )
            }
          </QueryView>
        )}
        <NoteInput value={note} onChange={setNote} />
        <ChangedElsewhere pin={pin} mutation={publish}>
          <LatestVersion {...current} /> It uses the schema <UserText>{current.schemaName ?? '(deleted)'}</UserText>.
        </ChangedElsewhere>
        <PublishActions
          dryRun={dryRun}
          projectId={projectId}
          label="Publish"
          onPublish={publish.mutate}
          mutation={publish}
          disabledReason={incompleteReason ?? findDisabledReason()}
          disabled={validation.data?.length !== 0 || pin.isOutdated}
          isValidated={isValidated}
          changes={[{ projectId, operation: 'update', changesSchema: true }]}
          buildRequest={() => request}
          onRequested={() => {
            editSession.discard();
            onClose();
          }}
          onBack={onClose}
        />
      </Stack>
    </Dialog>
  );
}
