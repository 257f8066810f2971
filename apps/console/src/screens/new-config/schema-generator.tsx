import { inferSchema, jsonText, parseStored } from '@config-guardian/values';
import { Group, Stack, TextInput } from '@mantine/core';
import { type ReactNode, useEffect, useState } from 'react';
import { EditSession } from '../../editing/document/edit-session';
import { JsonText } from '../../json/json-text';
import { type JsonNode, textOf } from '../../json/json-tree';
import { withSecretPlaceholders } from '../../json/secret-references';
import { SchemaEditor } from '../../editing/schema-table/schema-editor';
import type { SchemaSearch } from '../../editing/schema-table/schema-search';
import { useIsPlainData } from '../../ui/plain-data-context';
import { Screen } from '../../ui/screen';
import '../config/config.css';
import { OwnerChoice } from '../schemas/owner-choice';
import { type Owner, useNewOwner, useProposedSchemaName } from '../schemas/owners';
import { useSchemaDraft, validateNewSchema } from '../schemas/use-schema-draft';

/** A generated schema, including the user's edits. */
export interface GeneratedSchema {
  readonly name: string;
  /** As JSON. */
  readonly text: string;
  readonly owner: Owner | undefined;
  /** The reason why the schema cannot be saved yet, if any. */
  readonly disabledReason: string | undefined;
}

interface SchemaGeneratorProps {
  /** The config's project. */
  readonly projectId: string;
  readonly configKey: string;
  readonly values: JsonNode;
  readonly subtitle: string;
  /** Renders the actions for the schema. */
  readonly children: (schema: GeneratedSchema) => ReactNode;
}

/** Generates a schema from a config's values, and lets the user edit it before it is saved. */
export function SchemaGenerator(props: SchemaGeneratorProps) {
  const { projectId, configKey, values, subtitle, children } = props;
  const proposedName = useProposedSchemaName(projectId, configKey);
  const [editedName, setEditedName] = useState<string>();
  const name = editedName ?? proposedName;
  const [owner, setOwner] = useNewOwner(projectId);
  const [search, setSearch] = useState<SchemaSearch>({});
  const isPlainData = useIsPlainData();
  const [{ editSession, previewValues }] = useState(() => {
    const inferred = jsonText(inferSchema(parseStored(textOf(values)), { isPlainData }));
    return {
      editSession: new EditSession(undefined, { version: 0, content: new JsonText(inferred) }),
      previewValues: withSecretPlaceholders(textOf(values), isPlainData),
    };
  });
  const draft = useSchemaDraft(editSession);
  // This screen replaces a form that may have been scrolled to its end.
  useEffect(() => void (document.documentElement.scrollTop = 0), []);
  const disabledReason = validateNewSchema(name, draft, owner);
  return (
    <Screen title="Generated schema" subtitle={subtitle}>
      <Stack>
        <Group align="flex-start">
          <TextInput
            label="Schema name"
            className="grow"
            value={name}
            onChange={({ currentTarget }) => setEditedName(currentTarget.value)}
          />
          <OwnerChoice value={owner} onChange={setOwner} />
        </Group>
        <SchemaEditor
          {...search}
          document={editSession.document}
          label="Schema as JSON"
          diagnostics={draft.diagnostics}
          values={previewValues}
          onTabChange={setSearch}
        />
        {children({ name, text: draft.text, owner, disabledReason })}
      </Stack>
    </Screen>
  );
}
