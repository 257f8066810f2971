import { useDebouncedValue } from '@mantine/hooks';
import { useInfiniteQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { projectsQuery } from '../../api/queries';
import { SearchSelect } from '../../ui/search-select';
import { type Owner, useOwnerName, useSchemaPermissions } from './owners';

interface OwnerChoiceProps {
  /** Undefined until the user selects one. */
  readonly value: Owner | undefined;
  readonly onChange: (owner: Owner | undefined) => void;
}

const systemOption = { value: 'system', label: 'System administrators' };

/** Selects the project whose admins can edit a schema. Hidden if the user has only one option. */
export function OwnerChoice({ value, onChange }: OwnerChoiceProps) {
  const { isAdmin, adminProjects } = useSchemaPermissions();
  const name = useOwnerName(value);
  const [search, setSearch] = useState('');
  const [query] = useDebouncedValue(search, 200);
  const { data: matchingProjects = [] } = useInfiniteQuery({ ...projectsQuery(query), enabled: isAdmin });
  if (!isAdmin && adminProjects.length < 2) return null;
  const options = isAdmin
    ? [systemOption, ...matchingProjects.map(({ id, name: label }) => ({ value: id, label }))]
    : adminProjects.map(({ projectId, projectName }) => ({ value: projectId, label: projectName }));
  const isListed = !value || !name || options.some((option) => option.value === value);
  return (
    <SearchSelect
      label="Owner"
      description="Its admins can edit the schema. Anyone can use it."
      inputWrapperOrder={['label', 'input', 'description']}
      className="grow"
      placeholder="Select an owner"
      nothingFoundMessage="No matching projects"
      data={isListed ? options : [...options, { value, label: name }]}
      onQueryChange={setSearch}
      value={value === null ? systemOption.value : (value ?? null)}
      onChange={(selected) => onChange(selected === systemOption.value ? null : (selected ?? undefined))}
    />
  );
}
