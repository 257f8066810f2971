import { Button, Group, Select, TextInput } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import type { HTMLInputTypeAttribute } from 'react';
import { useEffect, useId, useState } from 'react';
import { configs, allMembers, project, projects, users } from '../../api/queries';
import { DateTimeInput } from '../../ui/date-time-input';
import { fieldError } from '../../ui/local-time';
import type { AuditSearch } from './audit-search';
import { minuteOf, readAuditSearch } from './audit-search';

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
 * The audit log filters. They are in the URL, so that they can be linked to. On a phone they are collapsed until one is
 * set.
 */
export function AuditFilters({ projectId, search }: AuditFiltersProps) {
  const navigate = useNavigate();
  const change = (next: AuditSearch): void =>
    void navigate({ to: '.', search: readAuditSearch({ ...search, ...next }), replace: true });
  const filteredProjectId = projectId ?? search.project;
  const isFiltered = Object.values(search).some(Boolean);
  const [isOpen, filters] = useDisclosure(isFiltered);
  return (
    <>
      <Group hiddenFrom="sm">
        <Button variant="default" aria-expanded={isOpen} onClick={filters.toggle}>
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
        <ActorFilter projectId={projectId} value={search.who ?? ''} onChange={(who) => change({ who })} />
        <Select
          label="Category"
          placeholder="All categories"
          data={categories
            .filter(([value]) => projectId === undefined || !globalCategories.has(value))
            .map(([value, label]) => ({ value, label }))}
          clearable
          clearButtonProps={{ 'aria-label': 'Clear category' }}
          value={search.what ?? null}
          onChange={(what) => change({ what: what ?? '' })}
        />
        {projectId === undefined && (
          <ProjectFilter
            value={search.project ?? null}
            // The config filter is specific to a project.
            onChange={(id) => change({ project: id ?? '', config: '' })}
          />
        )}
        {filteredProjectId !== undefined && (
          <ConfigFilter
            projectId={filteredProjectId}
            value={search.config ?? ''}
            onChange={(config) => change({ config })}
          />
        )}
        <Group gap="sm" align="flex-start" className="minutes">
          {(['from', 'to'] as const).map((end) => (
            <TimeFilter
              key={end}
              label={end === 'from' ? 'From' : 'To'}
              value={minuteOf(search[end], end)}
              onChange={(minute) => change({ [end]: minute })}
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

interface ValueProps {
  readonly value: string;
  readonly onChange: (text: string) => void;
}

interface ConfigFilterProps extends ValueProps {
  readonly projectId: string;
}

function ActorFilter({ projectId, ...props }: ValueProps & { readonly projectId: string | undefined }) {
  const [text, setText] = useSyncedText(props.value);
  const { data: all = [] } = useInfiniteQuery({ ...users(text), enabled: projectId === undefined });
  const { data: members = [] } = useQuery({ ...allMembers(projectId ?? ''), enabled: projectId !== undefined });
  // Includes users that other screens have already cached.
  const suggestions = [...new Set([...all, ...members].map(({ email }) => email))];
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
  const { data: found = [] } = useInfiniteQuery(configs(projectId, { prefix: text }));
  const suggestions = found.map(({ key }) => key);
  return <SuggestInput {...{ ...props, text, setText, suggestions }} label="Config" placeholder="Key" type="text" />;
}

/** Input state that also follows the URL, which links and the back button can change. */
function useSyncedText(value: string) {
  const typed = useState(value);
  const [, setText] = typed;
  useEffect(() => setText(value), [value, setText]);
  return typed;
}

interface SuggestInputProps extends ValueProps {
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

function TimeFilter({ label, value, onChange }: ValueProps & { readonly label: string }) {
  const [text, setText] = useSyncedText(value);
  return (
    <DateTimeInput
      label={label}
      value={text}
      onChange={(next) => {
        setText(next);
        if (fieldError(next) === undefined) onChange(next);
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
  const { data: chosen } = useQuery({ ...project(value ?? ''), enabled: value !== null });
  const { data: found = [] } = useInfiniteQuery(projects(text === chosen?.name ? '' : text));
  const others = found.filter(({ id }) => id !== chosen?.id);
  return (
    <Select
      label="Project"
      placeholder="All"
      searchable
      clearable
      clearButtonProps={{ 'aria-label': 'Show all projects' }}
      nothingFoundMessage="No matching projects"
      data={[...(chosen ? [chosen] : []), ...others].map(({ id, name }) => ({ value: id, label: name }))}
      searchValue={text}
      onSearchChange={setText}
      value={value}
      onChange={onChange}
    />
  );
}
