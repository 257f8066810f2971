import { Select } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { useInfiniteQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { projectsQuery } from '../../api/queries';
import type { Owner } from './owners';
import { useOwnerName, useSchemaPermissions } from './owners';

interface OwnerChoiceProps {
  /** Undefined until the user selects one. */
  readonly value: Owner | undefined;
  readonly onChange: (owner: Owner) => void;
}

const systemOption = { value: 'system', label: 'System administrators' };

/** Selects the project whose admins can edit a schema. Hidden if the user has only one option. */
export function OwnerChoice({ value, onChange }: OwnerChoiceProps) {
  const { isAdmin, adminProjects } = useSchemaPermissions();
  const name = useOwnerName(value);
  const [search, setSearch] = useState('');
  // The input also displays the selected option, which is not a search query.
  const [query] = useDebouncedValue(search === name || search === systemOption.label ? '' : search, 200);
  const { data: matchingProjects = [] } = useInfiniteQuery({ ...projectsQuery(query), enabled: isAdmin });
  if (!isAdmin && adminProjects.length < 2) return null;
  const options = isAdmin
    ? [systemOption, ...matchingProjects.map(({ id, name: label }) => ({ value: id, label }))]
    : adminProjects.map(({ projectId, projectName }) => ({ value: projectId, label: projectName }));
  const isListed = !value || !name || options.some((option) => option.value === value);
  return (
    <Select
      label="Owner"
      description="Its admins can edit the schema. Anyone can use it."
      inputWrapperOrder={['label', 'input', 'description']}
      className="grow"
      placeholder="Select an owner"
      searchable
      allowDeselect={false}
      nothingFoundMessage="No matching projects"
      data={isListed ? options : [...options, { value, label: name }]}
      searchValue={search}
      onSearchChange={setSearch}
      value={value === null ? systemOption.value : (value ?? null)}
      onChange={(selectedValue) =>
        selectedValue !== null && onChange(selectedValue === systemOption.value ? null : selectedValue)
      }
    />
  );
}
