import { Anchor, Group, Select } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { useInfiniteQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { schemas } from '../../api/queries';
import { TextLink } from '../../ui/links';
import { useOwnerFor, useSchemaRights } from '../schemas/owners';
import { usePermissiveSchema } from './use-permissive-schema';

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
