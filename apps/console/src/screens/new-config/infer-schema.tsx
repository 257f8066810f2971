import { chooseSchemaName } from '@config-guardian/values';
import { Button, Group, Text } from '@mantine/core';
import { searchSchemas, createSchema } from '../../api/schemas';
import { useChange } from '../../ui/use-change';
import type { ImportedFile } from '../import/read-file';
import { JsonText } from '../../json/json-text';
import { ErrorAlert } from '../../ui/error-alert';
import { UserText } from '../../ui/user-text';
import { toOwnerField, useOwnerName } from '../schemas/owners';

interface InferSchemaProps {
  readonly file: ImportedFile;
  readonly configKey: string;
  /** The project that will own the schema. */
  readonly baseProjectId: string | undefined;
  readonly onCreated: (schemaId: string) => void;
}

/** Creates the schema `PROJECT.KEY` from an imported file, as `cg set --infer-schema` does. */
export function InferSchema({ file, configKey, baseProjectId, onCreated }: InferSchemaProps) {
  const projectName = useOwnerName(baseProjectId);
  const name = projectName && configKey && `${projectName}.${configKey}`;
  const create = useChange(
    async (preferredName: string, header): Promise<{ readonly id: string }> => {
      const schemas = await searchSchemas(preferredName);
      const schema = chooseSchemaName(preferredName, schemas, ({ projectId }) => projectId === baseProjectId);
      if (schema.existingId !== undefined) return { id: schema.existingId };
      const { inferSchemaOf } = await import('../import/read-file');
      const content = new JsonText(inferSchemaOf(file));
      const body = { name: schema.name, ...toOwnerField(baseProjectId), content, note: `Inferred from ${configKey}` };
      return await createSchema(body, header);
    },
    { onDone: ({ id }) => onCreated(id), showsErrorsInline: true },
  );
  return (
    <>
      <Group gap="sm">
        <Button variant="light" disabled={!name} loading={create.isPending} onClick={() => name && create.mutate(name)}>
          Infer a schema
        </Button>
        <Text size="sm" c="dimmed" className="grow">
          Creates the schema {name && <UserText isCode>{name}</UserText>} with the types in the file, unless the project
          has it. No field is required.
        </Text>
      </Group>
      {create.error && <ErrorAlert error={create.error} />}
    </>
  );
}
