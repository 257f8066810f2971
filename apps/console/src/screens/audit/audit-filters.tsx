import { Button, Group, Select, TextInput } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import type { HTMLInputTypeAttribute } from 'react';
import { useEffect, useId, useState } from 'react';
import { configsQuery, allMembersQuery, projectQuery, projectsQuery, usersQuery } from '../../api/queries';
import { DateTimeInput } from '../../ui/date-time-input';
import { validateDateTimeField } from '../../ui/local-time';
import type { AuditSearch } from './audit-search';
import { normalizeToMinute, readAuditSearch } from './audit-search';

/** Record categories, keyed by command name prefix. */
const categories = [
  ['config', 'Configs'],
  ['changeset', 'Changesets'],
  ['schema', 'Schemas'],
  ['project', 'Projects and environments'],
  ['role', 'Members'],
  ['webhook', 'Webhooks'],
  ['user', 'Users'],
  ['session', 'Sessions'],
  ['token', 'API tokens'],
] as const;
/** These categories do not belong to a project. */
const globalCategories: ReadonlySet<string> = new Set(['schema', 'user', 'session', 'token']);

interface AuditFiltersProps {
  /** The current project, or undefined in the system audit log. */
  readonly projectId: string | undefined;
  readonly search: AuditSearch;
}

/**
 * The audit log filters. Their values are stored in the URL, so that a filtered view can be shared. On a phone they
 * are collapsed unless a filter is set.
 */
export function AuditFilters({ projectId, search }: AuditFiltersProps) {
  const navigate = useNavigate();
  const updateFilters = (next: AuditSearch): void =>
    void navigate({ to: '.', search: readAuditSearch({ ...search, ...next }), replace: true });
  const filteredProjectId = projectId ?? search.project;
  const isFiltered = Object.values(search).some(Boolean);
  const [isOpen, filterPanel] = useDisclosure(isFiltered);
  return (
    <>
      <Group hiddenFrom="sm">
        <Button variant="default" aria-expanded={isOpen} onClick={filterPanel.toggle}>
          Filter
        </Button>
      </Group>
      <Group
        align="flex-start"
        gap="sm"
        className="filters"
        role="search"
        aria-label="Filter audit log"
        visibleFrom={isOpen ? undefined : 'sm'}
      >
        <ActorFilter projectId={projectId} value={search.who ?? ''} onChange={(who) => updateFilters({ who })} />
        <Select
          label="Category"
          placeholder="All categories"
          data={categories
            .filter(([value]) => projectId === undefined || !globalCategories.has(value))
            .map(([value, label]) => ({ value, label }))}
          clearable
          clearButtonProps={{ 'aria-label': 'Clear category' }}
          value={search.what ?? null}
          onChange={(what) => updateFilters({ what: what ?? '' })}
        />
        {projectId === undefined && (
          <ProjectFilter
            value={search.project ?? null}
            // The config filter is specific to a project.
            onChange={(id) => updateFilters({ project: id ?? '', config: '' })}
          />
        )}
        {filteredProjectId !== undefined && (
          <ConfigFilter
            projectId={filteredProjectId}
            value={search.config ?? ''}
            onChange={(config) => updateFilters({ config })}
          />
        )}
        <Group gap="sm" align="flex-start" className="minutes">
          {(['from', 'to'] as const).map((bound) => (
            <TimeFilter
              key={bound}
              label={bound === 'from' ? 'From' : 'To'}
              value={normalizeToMinute(search[bound], bound)}
              onChange={(minute) => updateFilters({ [bound]: minute })}
            />
          ))}
        </Group>
        {isFiltered && (
          <Button
            variant="subtle"
            color="gray"
            mt="auto"
            onClick={() => void navigate({ to: '.', search: {}, replace: true })}
          >
            Clear
          </Button>
        )}
      </Group>
    </>
  );
}

interface FilterInputProps {
  readonly value: string;
  readonly onChange: (text: string) => void;
}

interface ConfigFilterProps extends FilterInputProps {
  readonly projectId: string;
}

function ActorFilter({ projectId, ...props }: FilterInputProps & { readonly projectId: string | undefined }) {
  const [text, setText] = useSyncedText(props.value);
  const { data: matchingUsers = [] } = useInfiniteQuery({ ...usersQuery(text), enabled: projectId === undefined });
  const { data: members = [] } = useQuery({ ...allMembersQuery(projectId ?? ''), enabled: projectId !== undefined });
  // A disabled query still returns cached data, so this can include users that other screens have loaded.
  const suggestions = [...new Set([...matchingUsers, ...members].map(({ email }) => email))];
  return (
    <SuggestInput
      {...{ ...props, text, setText, suggestions }}
      label="Actor"
      placeholder="Email address"
      type="email"
    />
  );
}

function ConfigFilter({ projectId, ...props }: ConfigFilterProps) {
  const [text, setText] = useSyncedText(props.value);
  const { data: matchingConfigs = [] } = useInfiniteQuery(configsQuery(projectId, { prefix: text }));
  const suggestions = matchingConfigs.map(({ key }) => key);
  return <SuggestInput {...{ ...props, text, setText, suggestions }} label="Config" placeholder="Key" type="text" />;
}

/**
 * Holds an input's text, and resets it when `value` changes, as it does when a link or the back button changes the
 * URL.
 */
function useSyncedText(value: string) {
  const textState = useState(value);
  const [, setText] = textState;
  useEffect(() => setText(value), [value, setText]);
  return textState;
}

interface SuggestInputProps extends FilterInputProps {
  readonly label: string;
  readonly placeholder: string;
  readonly type: HTMLInputTypeAttribute;
  readonly text: string;
  readonly setText: (text: string) => void;
  readonly suggestions: readonly string[];
}

/** An input with suggestions. The filter applies as soon as the text matches a suggestion, or on Enter or blur. */
function SuggestInput({ text, setText, suggestions, value, onChange, ...props }: SuggestInputProps) {
  const id = useId();
  const isComplete = text === '' || suggestions.includes(text);
  const applyFilter = (): void => void (text !== value && onChange(text));
  // oxlint-disable-next-line react/exhaustive-deps -- A new `value` from the URL must not reapply the old text.
  useEffect(() => void (isComplete && applyFilter()), [text, isComplete]);
  return (
    <TextInput
      {...props}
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

function TimeFilter({ label, value, onChange }: FilterInputProps & { readonly label: string }) {
  const [text, setText] = useSyncedText(value);
  return (
    <DateTimeInput
      label={label}
      value={text}
      onChange={(next) => {
        setText(next);
        if (validateDateTimeField(next) === undefined) onChange(next);
      }}
    />
  );
}

interface ProjectFilterProps {
  readonly value: string | null;
  readonly onChange: (projectId: string | null) => void;
}

function ProjectFilter({ value, onChange }: ProjectFilterProps) {
  const [text, setText] = useState('');
  const { data: selectedProject } = useQuery({ ...projectQuery(value ?? ''), enabled: value !== null });
  const { data: matchingProjects = [] } = useInfiniteQuery(projectsQuery(text === selectedProject?.name ? '' : text));
  const others = matchingProjects.filter(({ id }) => id !== selectedProject?.id);
  return (
    <Select
      label="Project"
      placeholder="All"
      searchable
      clearable
      clearButtonProps={{ 'aria-label': 'Show all projects' }}
      nothingFoundMessage="No matching projects"
      data={[...(selectedProject ? [selectedProject] : []), ...others].map(({ id, name }) => ({
        value: id,
        label: name,
      }))}
      searchValue={text}
      onSearchChange={setText}
      value={value}
      onChange={onChange}
    />
  );
}
