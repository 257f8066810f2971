import { Select, TextInput } from '@mantine/core';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useEffect, useId, useState } from 'react';
import { configsQuery, projectQuery, projectsQuery } from '../../api/queries';
import { configSearchQuery } from '../../api/search';

export interface FilterInputProps {
  readonly value: string;
  readonly onChange: (text: string) => void;
}

/** Suggests the keys of one project, or of all projects. */
export function ConfigFilter({ projectId, ...props }: FilterInputProps & { readonly projectId: string | undefined }) {
  const [text, setText] = useSyncedText(props.value);
  const { data: inProject } = useInfiniteQuery({
    ...configsQuery(projectId ?? '', { prefix: text }),
    enabled: projectId !== undefined,
  });
  const { data: everywhere } = useQuery({
    ...configSearchQuery(text, 'key'),
    enabled: projectId === undefined && text.trim() !== '',
  });
  const suggestions = [...new Set((inProject ?? everywhere?.items ?? []).map(({ key }) => key))];
  return (
    <SuggestInput
      {...props}
      text={text}
      setText={setText}
      suggestions={suggestions}
      label="Config"
      placeholder="Config key"
    />
  );
}

/**
 * Holds an input's text, and resets it when `value` changes, as it does when a link or the back button changes the
 * URL.
 */
export function useSyncedText(value: string) {
  const [text, setText] = useState(value);
  useEffect(() => setText(value), [value]);
  return [text, setText] as const;
}

interface SuggestInputProps extends FilterInputProps {
  readonly label: string;
  readonly placeholder: string;
  readonly text: string;
  readonly setText: (text: string) => void;
  readonly suggestions: readonly string[];
}

/** An input with suggestions. The filter applies as soon as the text matches a suggestion, or on Enter or blur. */
export function SuggestInput({ label, text, setText, suggestions, value, onChange, ...props }: SuggestInputProps) {
  const id = useId();
  const isComplete = text === '' || suggestions.includes(text);
  const applyFilter = (): void => {
    if (text !== value) onChange(text);
  };
  useEffect(() => {
    if (isComplete) applyFilter();
    // oxlint-disable-next-line react/exhaustive-deps -- A new `value` from the URL must not reapply the old text.
  }, [text, isComplete]);
  return (
    <TextInput
      {...props}
      aria-label={label}
      list={id}
      data-filter
      autoComplete="off"
      value={text}
      onChange={(event) => setText(event.currentTarget.value)}
      onBlur={applyFilter}
      onKeyDown={({ key }) => key === 'Enter' && applyFilter()}
      inputContainer={(input) => (
        <>
          {input}
          <datalist id={id}>
            {suggestions.slice(0, 50).map((name) => (
              <option key={name} value={name} />
            ))}
          </datalist>
        </>
      )}
    />
  );
}

interface ProjectFilterProps {
  readonly value: string | null;
  readonly onChange: (projectId: string | null) => void;
}

export function ProjectFilter({ value, onChange }: ProjectFilterProps) {
  const [text, setText] = useState('');
  const { data: selectedProject } = useQuery({ ...projectQuery(value ?? ''), enabled: value !== null });
  const showsSelection = text === selectedProject?.name;
  const { data: matchingProjects = [] } = useInfiniteQuery(projectsQuery(showsSelection ? '' : text));
  const others = matchingProjects.filter(({ id }) => id !== selectedProject?.id);
  const projects = selectedProject ? [selectedProject, ...others] : others;
  return (
    <Select
      aria-label="Project"
      placeholder="Project"
      searchable
      clearable
      clearButtonProps={{ 'aria-label': 'Show all projects' }}
      nothingFoundMessage="No matching projects"
      data={projects.map(({ id, name }) => ({ value: id, label: name }))}
      searchValue={text}
      onSearchChange={setText}
      value={value}
      onChange={onChange}
    />
  );
}
