import { Button, Modal, Stack, Text } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useMutation, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { Shapes } from '../../api/client';
import { checkBySchema } from '../../api/content-check';
import { useSubject } from '../../api/subject';
import type { ConfigEditing } from '../../document/config-editing';
import { baseOf } from '../../document/config-editing';
import { Difference } from '../../document/difference';
import { PublishWays } from '../../publishing/publish-ways';
import { Awaited } from '../../ui/awaited';
import { placeOf } from '../../ui/change-list';
import { NoteInput } from '../../ui/note-input';
import { Trouble } from '../../ui/trouble';
import { Written } from '../../ui/written-text';
import { SchemaChoice } from '../new-config/schema-choice';
import { publishText, requestedText } from './publication';
import { tellPublished } from './published-version';

interface ChangeSchemaProps {
  readonly current: Shapes['ConfigDto'];
  readonly editing: ConfigEditing;
}

export function ChangeSchema(props: ChangeSchemaProps) {
  const [isOpen, dialog] = useDisclosure();
  return (
    <>
      <Button variant="default" onClick={dialog.open}>
        Change schema
      </Button>
      {isOpen && <Dialog {...props} onClose={dialog.close} />}
    </>
  );
}

/** Publishes the draft together with the new schema, because often neither is valid without the other. */
function Dialog({ current, editing, onClose }: ChangeSchemaProps & { readonly onClose: () => void }) {
  const { projectId } = current;
  const { text, parsed } = useSubject(editing.document.view);
  const base = useSubject(editing.base);
  const [schemaId, setSchemaId] = useState<string | null>(null);
  const [note, setNote] = useState('');
  const verdict = useQuery({
    queryKey: ['schema', schemaId, 'verdict', text],
    enabled: schemaId !== null && parsed.root !== undefined,
    queryFn: ({ signal }) => checkBySchema(schemaId ?? '')(text, signal),
  });
  const wanted = { text, note, ...(schemaId !== null && { schemaId }) };
  const publish = useMutation({
    mutationFn: (emergency?: string) => publishText(current, base.version, { ...wanted, emergency }),
    onSuccess: (written) => {
      editing.published(baseOf(written));
      onClose();
      tellPublished(written, base);
    },
  });
  const hindrance =
    schemaId === null
      ? 'Select a schema'
      : schemaId === current.schemaId
        ? 'The config already uses this schema'
        : undefined;
  const isChecked = verdict.fetchStatus === 'idle';
  return (
    <Modal opened onClose={onClose} title={`Change the schema of ${current.key}`} size="lg">
      <Stack>
        <SchemaChoice projectId={projectId} value={schemaId} onChange={setSchemaId} />
        {text !== base.text && (
          <>
            <Text>Your draft will be published with it:</Text>
            <Difference before={base.text} after={text} labels={[`Version ${base.version}`, 'Your draft']} />
          </>
        )}
        {!parsed.root && <Trouble error={new Error('Your draft is not valid JSON. Fix it first.')} />}
        {schemaId !== null && parsed.root && (
          <Awaited answer={verdict} height={24}>
            {(errors) =>
              errors.length === 0 ? (
                <Text role="status">The values match this schema.</Text>
              ) : (
                <div role="status">
                  <p className="error">The values do not match this schema. Fix them in the form or the JSON editor:</p>
                  <ul className="changes">
                    {errors.map(({ pointer, message }) => (
                      <li key={pointer + message}>
                        <Written>{`${placeOf(pointer)} ${message}`}</Written>
                      </li>
                    ))}
                  </ul>
                </div>
              )
            }
          </Awaited>
        )}
        <NoteInput value={note} onChange={setNote} />
        <PublishWays
          projectId={projectId}
          label="Publish"
          onPublish={(emergency) => publish.mutate(emergency)}
          isPublishing={publish.isPending}
          error={publish.error}
          hindrance={hindrance}
          disabled={verdict.data?.length !== 0}
          isChecked={isChecked}
          wanted={() => requestedText(current, base.version, wanted, `Change the schema of ${current.key}`)}
          onAsked={() => {
            editing.discard();
            onClose();
          }}
          onBack={onClose}
        />
      </Stack>
    </Modal>
  );
}
