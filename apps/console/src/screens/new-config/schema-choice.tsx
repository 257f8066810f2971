import { Anchor, Group, Select } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { useInfiniteQuery, useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { api, dataOf } from '../../api/client';
import { schemas, queryClient } from '../../api/queries';
import { retryWrite } from '../../api/retry-write';
import { JsonText } from '../../json/json-text';
import { TextLink } from '../../ui/links';
import { notifyError } from '../../ui/notices';
import { useOwnerFor, useSchemaRights, ownedBy, useOwnerName } from '../schemas/owners';

const permissiveName = 'Anything';
const description = 'Accepts any value. For configs that have no schema yet.';

/** Selects the schema that accepts any value, creating it first if there is none and the user is allowed to. */
function usePermissiveSchema(projectId: string, onChoose: (schemaId: string) => void) {
  const { isAdmin, canEdit } = useSchemaRights();
  const base = useOwnerFor(projectId);
  const baseName = useOwnerName(base);
  const { data: found = [] } = useInfiniteQuery(schemas(permissiveName));
  const permissive = found.filter(({ name, content }) => name.startsWith(permissiveName) && content.text === 'true');
  // Ignore those of other projects, which may add constraints to them later.
  const existing =
    permissive.find((each) => each.projectId === null) ?? permissive.find((each) => each.projectId === base);
  const create = useMutation({
    mutationFn: () => {
      const owned = isAdmin ? { name: permissiveName } : { name: `${permissiveName} in ${baseName}`, ...ownedBy(base) };
      const body = { ...owned, description, content: new JsonText('true') };
      return retryWrite((header) => dataOf(api.POST('/v1/schemas', { params: { header }, body })));
    },
    onSuccess: ({ id }) => {
      void queryClient.invalidateQueries({ queryKey: ['schemas'] });
      onChoose(id);
    },
    onError: notifyError,
  });
  return {
    isPossible: existing !== undefined || canEdit(base),
    choose: () => (existing ? onChoose(existing.id) : create.mutate()),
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
  const [search, setSearch] = useState('');
  const [selectedLabel, setSelectedLabel] = useState<string>();
  const query = search === selectedLabel ? '' : search;
  const [debouncedQuery] = useDebouncedValue(query, 200);
  const { data: found = [], isPlaceholderData } = useInfiniteQuery(schemas(debouncedQuery));
  // The node also searches descriptions. Until it responds, filter the list by name, so that Enter cannot pick a stale
  // result.
  const isFresh = query === debouncedQuery && !isPlaceholderData;
  const canCreate = useSchemaRights().canEdit(useOwnerFor(projectId));
  const noSchema = usePermissiveSchema(projectId, onChange);
  return (
    <div>
      <Select
        label="Schema"
        description="Every change to the config is validated against it"
        placeholder="Select a schema"
        searchable
        clearable
        clearButtonProps={{ 'aria-label': 'Clear schema' }}
        nothingFoundMessage={query ? 'No matching schemas' : 'No schemas yet'}
        data={found.map(({ id, name }) => ({ value: id, label: name }))}
        filter={isFresh ? ({ options }) => options : undefined}
        searchValue={search}
        onSearchChange={setSearch}
        value={value}
        onChange={(schemaId, option) => {
          setSelectedLabel(option?.label);
          onChange(schemaId);
        }}
      />
      {value === null && (canCreate || noSchema.isPossible) && (
        <Group gap="md" mt={6}>
          {canCreate && (
            <TextLink to="/new-schema" search={{ project: projectId }} size="sm">
              Create a schema
            </TextLink>
          )}
          {noSchema.isPossible && (
            <Anchor component="button" type="button" size="sm" onClick={noSchema.choose}>
              Continue without a schema
            </Anchor>
          )}
        </Group>
      )}
    </div>
  );
}
