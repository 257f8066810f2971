import { Alert, Button } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { schemaQuery } from '../../api/queries';
import { applyEdits, setValue } from '../../json/json-edits';
import { JsonText } from '../../json/json-text';
import { useChange } from '../../ui/use-change';
import { UserText } from '../../ui/user-text';
import { useSchemaPermissions } from '../schemas/owners';
import type { ImportedFile } from './read-file';
import { updateSchema } from '../../api/schemas';

export interface TypedFile {
  readonly file: ImportedFile;
  readonly config: { readonly key: string; readonly schemaId: string };
}

/**
 * Finds the strings of a file for which an inferred schema has another type. Such a schema is named PROJECT.KEY, and a
 * field that nobody has edited since has only a type.
 */
function findMismatches({ file, config }: TypedFile, schemaName: string, schemaText: string) {
  if (!schemaName.replace(/~\d+$/, '').endsWith(`.${config.key}`)) return [];
  const { properties = {} } = JSON.parse(schemaText) as { readonly properties?: Record<string, unknown> };
  return file.stringFields.flatMap((name) => {
    const rule = JSON.stringify(properties[name]);
    const type = ['number', 'boolean'].find((each) => rule === JSON.stringify({ type: each }));
    return type ? { name, type } : [];
  });
}

/** Offers to allow strings for values such as `01067` and `1.10`, which an inferred type would reject or change. */
export function InferredTypes({ onChanged, ...typedFile }: TypedFile & { readonly onChanged?: () => void }) {
  const { schemaId } = typedFile.config;
  const { data: schema } = useQuery(schemaQuery(schemaId));
  const canEdit = useSchemaPermissions().canEdit(schema?.projectId);
  const mismatches = schema ? findMismatches(typedFile, schema.name, schema.content.text) : [];
  const allowStrings = useChange(
    ({ content, version }: NonNullable<typeof schema>, header) => {
      // The inferred type remains allowed, because the published values have it.
      let { text } = content;
      for (const { name, type } of mismatches)
        text = applyEdits(text, setValue(text, ['properties', name, 'type'], JSON.stringify([type, 'string'])));
      const body = { content: new JsonText(text), expectedVersion: version };
      return updateSchema(schemaId, body, header);
    },
    {
      successMessage: ({ name, version }) => `Published version ${version} of the schema ${name}.`,
      onDone: () => onChanged?.(),
    },
  );
  if (!schema || mismatches.length === 0) return null;
  return (
    <Alert color="orange" role="status" mb="sm" title="Some values do not fit their inferred type">
      <p>
        The schema <UserText isCode>{schema.name}</UserText> was inferred from earlier values, and has{' '}
        <UserText>{mismatches.map(({ name, type }) => `${name} as a ${type}`).join(', ')}</UserText>. The new values
        would be rejected or converted, as 1.10 is to 1.1.{' '}
        {!canEdit && 'To keep them as written, ask an admin to allow strings in the schema.'}
      </p>
      {canEdit && (
        <Button
          mt="xs"
          size="xs"
          variant="default"
          loading={allowStrings.isPending}
          onClick={() => allowStrings.mutate(schema)}
        >
          Allow strings{onChanged ? ' and read the file again' : ' in the schema'}
        </Button>
      )}
    </Alert>
  );
}
