import { Anchor, Group, Select } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { useInfiniteQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { schemas } from '../../api/queries';
import { TextLink } from '../../ui/links';
import { useOwnerFor, useSchemaRights } from '../schemas/owners';
import { useWithoutRules } from './without-rules';

interface SchemaChoiceProps {
  /** The config's project. */
  readonly projectId: string;
  readonly value: string | null;
  readonly onChange: (schemaId: string | null) => void;
}

/** Selects a config's schema. */
export function SchemaChoice({ projectId, value, onChange }: SchemaChoiceProps) {
  const [search, setSearch] = useState('');
  const [chosen, setChosen] = useState<string>();
  const wanted = search === chosen ? '' : search;
  const [asked] = useDebouncedValue(wanted, 200);
  const { data: found = [], isPlaceholderData } = useInfiniteQuery(schemas(asked));
  // The node also searches descriptions. Until it responds, filter the list by name, so that Enter cannot pick a stale
  // result.
  const isAnswered = wanted === asked && !isPlaceholderData;
  const mayCreate = useSchemaRights().mayChange(useOwnerFor(projectId));
  const withoutRules = useWithoutRules(projectId, onChange);
  return (
    <div>
      <Select
        label="Schema"
        description="Every change to the config is validated against it"
        placeholder="Select a schema"
        searchable
        clearable
        clearButtonProps={{ 'aria-label': 'Clear schema' }}
        nothingFoundMessage={wanted ? 'No matching schemas' : 'No schemas yet'}
        data={found.map(({ id, name }) => ({ value: id, label: name }))}
        filter={isAnswered ? ({ options }) => options : undefined}
        searchValue={search}
        onSearchChange={setSearch}
        value={value}
        onChange={(schemaId, option) => {
          setChosen(option?.label);
          onChange(schemaId);
        }}
      />
      {value === null && (mayCreate || withoutRules.isPossible) && (
        <Group gap="md" mt={6}>
          {mayCreate && (
            <TextLink to="/new-schema" search={{ project: projectId }} size="sm">
              Create a schema
            </TextLink>
          )}
          {withoutRules.isPossible && (
            <Anchor component="button" type="button" size="sm" onClick={withoutRules.choose}>
              Continue without a schema
            </Anchor>
          )}
        </Group>
      )}
    </div>
  );
}
