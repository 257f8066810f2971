import { Stack, Text } from '@mantine/core';
import { useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { useAction } from '../../api/actions';
import { retryWrite } from '../../api/retry-write';
import { hasCode } from '../../api/problem';
import { useDryRun } from '../../api/dry-run';
import { type BaseVersion, type EditSession, toBaseVersion } from '../../editing/document/edit-session';
import { DiffView } from '../../editing/document/diff-view';
import { JsonText } from '../../json/json-text';
import { PublishActions } from '../../editing/publishing/publish-actions';
import type { WriteIntent } from '../../editing/publishing/use-publish-form';
import { UserText } from '../../ui/user-text';
import type { GeneratedSchema } from '../new-config/schema-generator';
import { toOwnerField } from '../schemas/owners';
import { publishText, buildPublishRequest } from './publish-config';
import { notifyPublished } from './published-version';
import { createSchema, updateSchema } from '../../api/schemas';

const conflictError = new Error('A newer version has been published. Go back and review it first.');

interface PublishWithSchemaProps {
  readonly current: ApiSchemas['ConfigDto'];
  readonly editSession: EditSession;
  readonly generated: GeneratedSchema;
  /** The config content to publish. */
  readonly text: string;
  /** The version that the content is based on. */
  readonly base: BaseVersion;
  readonly onClose: () => void;
}

type SavedSchema = Pick<ApiSchemas['SchemaDto'], 'id' | 'version'> & Pick<GeneratedSchema, 'name' | 'text' | 'owner'>;

/** Creates the schema, or updates it if it has changed since it was saved. */
async function saveSchema(
  { name, text, owner }: GeneratedSchema,
  previous: SavedSchema | undefined,
): Promise<SavedSchema> {
  if (previous?.name === name && previous.text === text && previous.owner === owner) return previous;
  const content = { name, content: new JsonText(text) };
  const result = await retryWrite((header) => {
    if (!previous) return createSchema({ ...content, ...toOwnerField(owner) }, header);
    const body = { ...content, projectId: owner ?? null, expectedVersion: previous.version };
    return updateSchema(previous.id, body, header);
  });
  return { id: result.id, version: result.version, name, text, owner };
}

/**
 * Publishes a config with a new schema. This takes two HTTP requests: one saves the schema, and one publishes the
 * config. Saving the schema alone affects no config, so if publishing fails, the next attempt reuses the saved schema.
 */
export function PublishWithSchema({ current, editSession, generated, text, base, onClose }: PublishWithSchemaProps) {
  const { projectId, key } = current;
  const [savedSchema, setSavedSchema] = useState<SavedSchema>();
  const draft = { operation: 'update', expectedVersion: base.version, content: new JsonText(text) } as const;
  const dryRun = useDryRun(text === base.text ? [] : [{ projectId, key, ...draft }]);
  const preparePublication = async () => {
    const saved = await saveSchema(generated, savedSchema);
    setSavedSchema(saved);
    return { text, note: '', schemaId: saved.id };
  };
  const publish = useAction({
    mutationFn: async (intent: WriteIntent) =>
      publishText(current, base.version, { ...(await preparePublication()), ...intent }),
    onSuccess: (result) => {
      editSession.markPublished(toBaseVersion(result));
      onClose();
      notifyPublished(result, base);
    },
  });
  const isConflict = hasCode(publish.error, 'version-conflict');
  return (
    <Stack>
      {text !== base.text && (
        <>
          <Text>Your draft will be published with it:</Text>
          <DiffView
            configKey={key}
            before={base.text}
            after={text}
            labels={[`Version ${base.version}`, 'Your draft']}
          />
        </>
      )}
      {savedSchema && !publish.isPending && (
        <Text role="status">
          The schema was saved as <UserText>{savedSchema.name}</UserText>, but <UserText isCode>{key}</UserText> does
          not use it yet.
        </Text>
      )}
      <PublishActions
        dryRun={dryRun}
        projectId={projectId}
        label="Publish with this schema"
        onPublish={publish.mutate}
        mutation={isConflict ? { isPending: false, error: conflictError } : publish}
        disabledReason={generated.disabledReason}
        disabled={isConflict}
        changes={[{ projectId, operation: 'update', changesSchema: true }]}
        buildRequest={async () =>
          buildPublishRequest(current, base.version, await preparePublication(), `Add a schema to ${key}`)
        }
        onRequested={() => {
          editSession.discard();
          onClose();
        }}
        onBack={onClose}
        backLabel="Back to values"
      />
    </Stack>
  );
}
