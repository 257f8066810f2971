import { Button, Group, Stack, Text, TextInput } from '@mantine/core';
import { useNavigate, useSearch } from '@tanstack/react-router';
import { useCallback, useState } from 'react';
import { useSubject } from '../../api/subject';
import { useChange } from '../../ui/use-change';
import { EditSession } from '../../editing/document/edit-session';
import { RestoredDraft } from '../../editing/document/restored-draft';
import { JsonText } from '../../json/json-text';
import { pretty } from '../../json/json-tree';
import type { SchemaSearch } from '../../editing/schema-table/schema-search';
import { SchemaEditor } from '../../editing/schema-table/schema-editor';
import { Screen } from '../../ui/screen';
import { ErrorAlert } from '../../ui/error-alert';
import '../config/config.css';
import { OwnerChoice } from './owner-choice';
import { toOwnerField, useNewOwner, useProposedSchemaName } from './owners';
import { useSchemaDraft, validateNewSchema } from './use-schema-draft';
import { createSchema } from '../../api/schemas';

const exampleSchema = pretty(
  JSON.stringify({
    type: 'object',
    properties: {
      port: {
        type: 'integer',
        minimum: 1,
        maximum: 65535,
        default: 8080,
        title: 'Port',
        description: 'The port that the service listens on',
      },
    },
    required: ['port'],
  }),
);

export function NewSchemaScreen() {
  const [editSession] = useState(
    () => new EditSession({ kind: 'new-schema' }, { version: 0, content: new JsonText(exampleSchema) }),
  );
  const { name = '', description = '' } = useSubject(editSession.fields);
  const draft = useSchemaDraft(editSession);
  const { project, ...search } = useSearch({ from: '/new-schema' });
  const [owner, setOwner] = useNewOwner(project);
  const exampleName = useProposedSchemaName(project, 'limits');
  const navigate = useNavigate();
  const selectTab = useCallback(
    (next: SchemaSearch): void =>
      void navigate({ to: '/new-schema', search: { ...next, ...(project && { project }) }, replace: true }),
    [navigate, project],
  );
  const create = useChange(
    (_input: undefined, header) => {
      const content = new JsonText(draft.text);
      const body = { name, ...(description && { description }), ...toOwnerField(owner), content };
      return createSchema(body, header);
    },
    { successMessage: () => 'Schema created.', onDone: () => editSession.markCreated(), showsErrorsInline: true },
  );
  // This callback is passed to `mutate`, which skips it if this screen has unmounted. A late response therefore cannot
  // navigate the user away from another screen.
  const onSuccess = ({ id: schemaId }: { readonly id: string }): void =>
    void navigate({ to: '/schemas/$schemaId', params: { schemaId }, replace: true });
  const disabledReason = validateNewSchema(name, draft, owner);
  return (
    <Screen
      title="Create schema"
      subtitle="A schema validates configs, and provides the labels and help text for their form."
    >
      <RestoredDraft editSession={editSession} />
      <Stack>
        <Group align="flex-start">
          <TextInput
            label="Name"
            placeholder={`For example, ${exampleName}`}
            className="grow"
            autoFocus
            value={name}
            onChange={(event) => editSession.setFields({ name: event.currentTarget.value })}
          />
          <TextInput
            label="Description"
            placeholder="Optional"
            className="grow"
            value={description}
            onChange={(event) => editSession.setFields({ description: event.currentTarget.value })}
          />
          <OwnerChoice value={owner} onChange={setOwner} />
        </Group>
        <SchemaEditor
          {...search}
          document={editSession.document}
          label="Schema as JSON"
          diagnostics={draft.diagnostics}
          onTabChange={selectTab}
        />
        {create.error && <ErrorAlert error={create.error} />}
        <Group>
          <Button
            onClick={() => create.mutate(undefined, { onSuccess })}
            loading={create.isPending}
            disabled={disabledReason !== undefined}
          >
            Create schema
          </Button>
          {(name || description || draft.text !== exampleSchema) && (
            <Button variant="subtle" color="gray" onClick={() => editSession.discard()}>
              Discard
            </Button>
          )}
          {disabledReason && (
            <Text size="sm" c="dimmed">
              {disabledReason}
            </Text>
          )}
        </Group>
      </Stack>
    </Screen>
  );
}
