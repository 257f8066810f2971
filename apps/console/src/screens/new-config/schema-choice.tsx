import { anyJsonSchemaId, chooseSchemaName } from '@config-guardian/values';
import { Anchor, Group } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { useAction } from '../../api/actions';
import { delegationQuery } from '../../api/delegation';
import { projectPermissionsQuery, schemaQuery, schemasQuery } from '../../api/queries';
import { retryWrite } from '../../api/retry-write';
import { searchSchemas, createSchema } from '../../api/schemas';
import { JsonText } from '../../json/json-text';
import { TextLink } from '../../ui/links';
import { notifyError } from '../../ui/notices';
import { SearchSelect } from '../../ui/search-select';
import { useBaseProjectId, useSchemaPermissions, toOwnerField, useOwnerName } from '../schemas/owners';

const permissiveSchemaName = 'Anything';
const permissiveSchemaDescription = 'Accepts any value. For configs that have no schema yet.';

/** Selects the schema that accepts any value, creating it first if there is none and the user is allowed to. */
function usePermissiveSchema(projectId: string, onChoose: (schemaId: string) => void) {
  const { isAdmin, canEdit } = useSchemaPermissions();
  const baseProjectId = useBaseProjectId(projectId);
  const baseProjectName = useOwnerName(baseProjectId);
  const { data: matchingSchemas = [] } = useInfiniteQuery(schemasQuery(permissiveSchemaName));
  const permissiveSchemas = matchingSchemas.filter(
    ({ name, content }) => name.startsWith(permissiveSchemaName) && content.text === 'true',
  );
  // Ignore schemas that other projects own, because their admins may add constraints later.
  const existing =
    permissiveSchemas.find((schema) => schema.projectId === null) ??
    permissiveSchemas.find((schema) => schema.projectId === baseProjectId);
  const create = useAction({
    mutationFn: async () => {
      const preferredName = isAdmin ? permissiveSchemaName : `${permissiveSchemaName} in ${baseProjectName}`;
      const owner = isAdmin ? null : baseProjectId;
      const { name, existingId } = chooseSchemaName(
        preferredName,
        await searchSchemas(preferredName),
        (schema) => schema.projectId === owner && schema.content.text === 'true',
      );
      if (existingId !== undefined) return { id: existingId };
      const body = {
        name,
        ...toOwnerField(owner),
        description: permissiveSchemaDescription,
        content: new JsonText('true'),
      };
      return await retryWrite((header) => createSchema(body, header));
    },
    onSuccess: ({ id }) => onChoose(id),
    onError: notifyError,
  });
  // Editors cannot write schemas. Where they can create configs, the built-in schema exists.
  const canCreate = canEdit(baseProjectId);
  const { data: delegation } = useQuery({ ...delegationQuery(projectId), enabled: !canCreate });
  const usableId = !canCreate && delegation?.editorsCreateConfigs ? anyJsonSchemaId : existing?.id;
  return {
    isAvailable: usableId !== undefined || canCreate,
    choose: () => (usableId === undefined ? create.mutate() : onChoose(usableId)),
  };
}

interface SchemaChoiceProps {
  /** The config's project. */
  readonly projectId: string;
  readonly value: string | null;
  readonly onChange: (schemaId: string | null) => void;
}

/** Selects a config's schema. */
export function SchemaChoice({ projectId, value, onChange }: SchemaChoiceProps) {
  const [query, setQuery] = useState('');
  const [debouncedQuery] = useDebouncedValue(query, 200);
  const { data: matchingSchemas = [], isPlaceholderData } = useInfiniteQuery(schemasQuery(debouncedQuery));
  // The server also searches descriptions, so its results are shown unfiltered. Until it responds, filter the previous
  // results by name, so that Enter cannot pick a stale one.
  const isFresh = query === debouncedQuery && !isPlaceholderData;
  const baseProjectId = useBaseProjectId(projectId);
  const canCreate = useSchemaPermissions().canEdit(baseProjectId);
  const { data: access } = useQuery(projectPermissionsQuery(projectId));
  // The server refuses the schemas of other projects for an editor, so they are not offered.
  const isEditor = access?.role === 'editor' && !access.isAdmin;
  const offered = matchingSchemas.filter(
    (schema) => !isEditor || !schema.projectId || schema.projectId === baseProjectId,
  );
  const isListed = value === null || offered.some(({ id }) => id === value);
  const { data: selected } = useQuery({ ...schemaQuery(value ?? ''), enabled: !isListed });
  const options = isListed || !selected ? offered : [selected, ...offered];
  const permissiveSchema = usePermissiveSchema(projectId, onChange);
  return (
    <div>
      <SearchSelect
        label="Schema"
        description="Every change to the config is validated against it"
        placeholder="Select a schema"
        clearable
        clearButtonProps={{ 'aria-label': 'Clear schema' }}
        nothingFoundMessage={query ? 'No matching schemas' : 'No schemas yet'}
        data={options.map(({ id, name }) => ({ value: id, label: name }))}
        filter={isFresh ? (input) => input.options : undefined}
        onQueryChange={setQuery}
        value={value}
        onChange={onChange}
      />
      {value === null && (canCreate || permissiveSchema.isAvailable) && (
        <Group gap="md" mt={6}>
          {canCreate && (
            <TextLink to="/new-schema" search={{ project: projectId }} size="sm">
              Create a schema
            </TextLink>
          )}
          {permissiveSchema.isAvailable && (
            <Anchor component="button" type="button" size="sm" onClick={permissiveSchema.choose}>
              Continue without a schema
            </Anchor>
          )}
        </Group>
      )}
    </div>
  );
}
