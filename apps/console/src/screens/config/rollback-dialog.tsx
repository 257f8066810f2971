import { holdsPlainData } from '@config-guardian/values';
import { Stack, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { useAction } from '../../api/actions';
import { Dialog } from '../../ui/dialog';
import { projectPermissionsQuery, revisionQuery, schemaQuery } from '../../api/queries';
import { useSubject } from '../../api/subject';
import { useRollbackDryRun } from '../../api/dry-run';
import { DiffView } from '../../editing/document/diff-view';
import { type EditSession, toBaseVersion } from '../../editing/document/edit-session';
import { changesBetween } from '../../json/json-changes';
import { PublishActions } from '../../editing/publishing/publish-actions';
import type { WriteIntent } from '../../editing/publishing/use-publish-form';
import { PlainDataContext } from '../../ui/plain-data-context';
import { ChangeList, isSchemaChanged, schemaOf } from '../../ui/change-list';
import { NoteInput } from '../../ui/note-input';
import { QueryView } from '../../ui/query-view';
import { UserText } from '../../ui/user-text';
import { RevisionSecretsWarning } from './changed-secrets-warning';
import { rollBack, buildPublishRequest } from './publish-config';
import { notifyPublished } from './published-version';
import { ChangedElsewhere, LatestVersion } from '../../ui/changed-elsewhere';
import { usePinned } from '../../ui/use-pinned';

interface RollbackDialogProps {
  readonly current: ApiSchemas['ConfigDto'];
  readonly editSession: EditSession;
  readonly version: number;
  readonly onClose: () => void;
}

/** Previews and publishes a rollback to an earlier version. The user's draft is not affected. */
export function RollbackDialog({ current, editSession, version, onClose }: RollbackDialogProps) {
  const { projectId, key } = current;
  const targetQuery = useQuery(revisionQuery(projectId, key, version));
  return (
    <Dialog onClose={onClose} size="xl" title={`Roll back ${key} to version ${version}`}>
      <QueryView query={targetQuery}>
        {(targetRevision) => (
          <Preview current={current} editSession={editSession} targetRevision={targetRevision} onClose={onClose} />
        )}
      </QueryView>
    </Dialog>
  );
}

type PreviewProps = Omit<RollbackDialogProps, 'version'> & { readonly targetRevision: ApiSchemas['RevisionDto'] };

function Preview({ current: latest, editSession, targetRevision, onClose }: PreviewProps) {
  const pin = usePinned(latest);
  const current = pin.record;
  const { projectId, key } = current;
  const [note, setNote] = useState('');
  const { data: access } = useQuery(projectPermissionsQuery(projectId));
  const { data: earlierSchema } = useQuery(schemaQuery(targetRevision.schemaId));
  const hasDraft = useSubject(editSession.document.view).text !== useSubject(editSession.base).text;
  const [before, after] = [toBaseVersion(current), toBaseVersion(targetRevision)];
  const currentSchema = schemaOf(current);
  // A rollback to an earlier schema uses that schema's latest version.
  const pastSchema = { ...schemaOf(targetRevision), version: earlierSchema?.version ?? targetRevision.schemaVersion };
  const canRollBackSchema = access?.permissions.includes('config.rollback') ?? false;
  const changes = changesBetween(before.root, after.root);
  const isIdentical = changes.length === 0 && !(canRollBackSchema && isSchemaChanged(currentSchema, pastSchema));
  const schemaId = canRollBackSchema && currentSchema.id !== pastSchema.id ? pastSchema.id : null;
  const publication = { text: after.text, note, ...(schemaId !== null && { schemaId }) };
  const request = buildPublishRequest(
    current,
    current.version,
    publication,
    `Roll back ${key} to version ${after.version}`,
  );
  // The dry run prefers a `rollback` item, because only that gets the server's warning about rotated secrets. Such an
  // item needs the admin role and cannot change the schema, so the fallback is an update, with a local warning.
  const isCheckedAsUpdate = !canRollBackSchema || schemaId !== null;
  const rollback = { operation: 'rollback', targetVersion: after.version, expectedVersion: current.version } as const;
  const items = isCheckedAsUpdate ? request.items : [{ projectId, key, ...rollback }];
  const dryRun = useRollbackDryRun(access && !isIdentical ? items : []);
  const publish = useAction({
    mutationFn: async (intent: WriteIntent) => {
      const published = await rollBack(current, after, note, intent);
      // A later version belongs to another user.
      if (published.version === before.version + 1) notifyPublished(published, before);
    },
    onSuccess: onClose,
  });
  return (
    <Stack>
      {(isCheckedAsUpdate || isIdentical) && (
        <RevisionSecretsWarning config={current} at={targetRevision.createdAt} text={after.text} />
      )}
      {isIdentical ? (
        <Text>This version has the same content as the current one.</Text>
      ) : (
        <PlainDataContext value={[current, targetRevision].some(holdsPlainData)}>
          <ChangeList
            configKey={key}
            changes={changes}
            schemas={canRollBackSchema ? [currentSchema, pastSchema] : undefined}
          />
          <DiffView
            configKey={key}
            areChangesListed
            before={before.text}
            after={after.text}
            labels={[`Version ${before.version}`, `Version ${after.version}`]}
          />
        </PlainDataContext>
      )}
      {!canRollBackSchema && currentSchema.id !== pastSchema.id && (
        <Text>
          This version used the schema <UserText>{pastSchema.name ?? '(deleted)'}</UserText>. Only administrators can
          roll back the schema, so the values are validated against the current one.
        </Text>
      )}
      {hasDraft && <Text>Your unpublished draft is not affected.</Text>}
      {!isIdentical && <NoteInput value={note} onChange={setNote} autoFocus />}
      <ChangedElsewhere pin={pin} mutation={publish}>
        <LatestVersion {...latest} /> Continue to see what the rollback changes now.
      </ChangedElsewhere>
      <PublishActions
        dryRun={dryRun}
        projectId={projectId}
        label="Roll back"
        isRecovery
        canRollOut
        rolloutKeys={[key]}
        // A rollback needs no stages within the undo window. Only the server can tell, so none are required up front.
        previewErrors={[]}
        onPublish={publish.mutate}
        mutation={publish}
        disabled={isIdentical || access === undefined || pin.isOutdated}
        changes={[{ projectId, operation: 'update', changesSchema: schemaId !== null }]}
        buildRequest={() => ({ ...request, isRollback: true })}
        onRequested={onClose}
        onBack={onClose}
      />
    </Stack>
  );
}
