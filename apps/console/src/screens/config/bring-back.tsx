import { Modal, Stack, Text } from '@mantine/core';
import { useMutation, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { Shapes } from '../../api/client';
import { permissions, revision, schema } from '../../api/queries';
import { useSubject } from '../../api/subject';
import type { ConfigEditing } from '../../document/config-editing';
import { baseOf } from '../../document/config-editing';
import { Difference } from '../../document/difference';
import { changesBetween } from '../../json/json-changes';
import { PublishWays } from '../../publishing/publish-ways';
import { Awaited } from '../../ui/awaited';
import { ChangeList, isOtherSchema, schemaOf } from '../../ui/change-list';
import { NoteInput } from '../../ui/note-input';
import { Written } from '../../ui/written-text';
import { bringBack, requestedText } from './publication';
import { tellPublished } from './published-version';

interface BringBackProps {
  readonly current: Shapes['ConfigDto'];
  readonly editing: ConfigEditing;
  readonly version: number;
  readonly onClose: () => void;
}

/** Previews and publishes a rollback to an earlier version. The user's draft is not affected. */
export function BringBack({ current, editing, version, onClose }: BringBackProps) {
  const { projectId, key } = current;
  const wanted = useQuery(revision(projectId, key, version));
  return (
    <Modal opened onClose={onClose} size="xl" title={`Roll back ${key} to version ${version}`}>
      <Awaited answer={wanted}>
        {(earlier) => <Preview current={current} editing={editing} earlier={earlier} onClose={onClose} />}
      </Awaited>
    </Modal>
  );
}

type PreviewProps = Omit<BringBackProps, 'version'> & { readonly earlier: Shapes['RevisionDto'] };

function Preview({ current, editing, earlier, onClose }: PreviewProps) {
  const { projectId } = current;
  const [note, setNote] = useState('');
  const { data: may } = useQuery(permissions(projectId));
  const { data: rules } = useQuery(schema(earlier.schemaId));
  const isEdited = useSubject(editing.document.view).text !== useSubject(editing.base).text;
  const [before, after] = [baseOf(current), baseOf(earlier)];
  const present = schemaOf(current);
  // A rollback to an earlier schema uses that schema's latest version.
  const past = { ...schemaOf(earlier), version: rules?.version ?? earlier.schemaVersion };
  const bringsSchema = may?.permissions.includes('config.rollback') ?? false;
  const changes = changesBetween(before.root, after.root);
  const isSame = changes.length === 0 && !(bringsSchema && isOtherSchema(present, past));
  const schemaId = bringsSchema && present.id !== past.id ? past.id : null;
  const wanted = { text: after.text, note, ...(schemaId !== null && { schemaId }) };
  const publish = useMutation({
    mutationFn: (emergency?: string) => bringBack(current, after, note, emergency),
    onSuccess: (written) => {
      onClose();
      tellPublished(written, before);
    },
  });
  return (
    <Stack>
      {isSame ? (
        <Text>This version is identical to the current one.</Text>
      ) : (
        <>
          <ChangeList changes={changes} schemas={bringsSchema ? [present, past] : undefined} />
          <Difference
            before={before.text}
            after={after.text}
            labels={[`Version ${before.version}`, `Version ${after.version}`]}
          />
        </>
      )}
      {!bringsSchema && present.id !== past.id && (
        <Text>
          This version used the schema <Written>{past.name ?? '(deleted)'}</Written>. Only administrators can roll back
          the schema, so the values are validated against the current one.
        </Text>
      )}
      {isEdited && <Text>Your unpublished draft is not affected.</Text>}
      {!isSame && <NoteInput value={note} onChange={setNote} isFirst />}
      <PublishWays
        projectId={projectId}
        label="Publish"
        onPublish={(emergency) => publish.mutate(emergency)}
        isPublishing={publish.isPending}
        error={publish.error}
        disabled={isSame || may === undefined}
        wanted={() =>
          requestedText(current, current.version, wanted, `Roll back ${current.key} to version ${after.version}`)
        }
        onAsked={onClose}
        onBack={onClose}
      />
    </Stack>
  );
}
