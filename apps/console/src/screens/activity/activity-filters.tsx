import { Select } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import type { Activity } from '../../api/activity';
import { allMembersQuery, allProjectsQuery } from '../../api/queries';
import type { ProjectFamily } from '../../ui/project-family';
import { FilterBar } from '../../ui/timeline/filter-bar';
import { ConfigFilter, ProjectFilter } from '../../ui/timeline/filter-inputs';
import { useDisplayNames } from '../../ui/people';
import { type ActivitySearch, readActivitySearch } from './activity-search';

interface ActivityFiltersProps {
  /** The base project and its environments. Undefined for the feed of all projects. */
  readonly family: ProjectFamily | undefined;
  readonly search: ActivitySearch;
  readonly entries: readonly Activity[];
}

export function ActivityFilters({ family, search, entries }: ActivityFiltersProps) {
  const navigate = useNavigate();
  const { who, where, environment, production = false, key } = search;
  const update = (changes: Partial<Record<keyof ActivitySearch, unknown>>): void =>
    void navigate({ to: '.', search: readActivitySearch({ ...search, ...changes }), replace: true });
  // Inside a project, `where` selects an environment.
  const anyEnvironment = { production: null, environment: null, ...(family && { where: null }) };
  const projectId = family ? (family.parent ?? family.current).id : where;
  const hasEnvironments = family?.hasEnvironments ?? true;
  return (
    <FilterBar
      label="Filter activity"
      search={search}
      onChange={update}
      isInitiallyOpen={Boolean(who ?? where ?? environment ?? key)}
      production={
        hasEnvironments && { isOn: production, toggle: () => update({ ...anyEnvironment, production: !production }) }
      }
    >
      {hasEnvironments && (
        <EnvironmentFilter
          family={family}
          value={environment ?? family?.accessible.find(({ id }) => id === where)?.environment ?? null}
          onChange={(name) => update({ ...anyEnvironment, environment: name })}
        />
      )}
      {!family && <ProjectFilter value={where ?? null} onChange={(id) => update({ where: id })} />}
      <ConfigFilter projectId={projectId} value={key ?? ''} onChange={(text) => update({ key: text.trim() })} />
      <AuthorFilter
        projectId={projectId}
        entries={entries}
        value={who ?? null}
        onChange={(id) => update({ who: id })}
      />
    </FilterBar>
  );
}

interface ChoiceProps {
  readonly value: string | null;
  readonly onChange: (value: string | null) => void;
}

function EnvironmentFilter({ family, ...props }: ChoiceProps & Pick<ActivityFiltersProps, 'family'>) {
  const [wasOpened, setWasOpened] = useState(false);
  const {
    data: allProjects = [],
    isLoading,
    isError,
  } = useQuery({ ...allProjectsQuery(), enabled: wasOpened && !family });
  const names = new Set([props.value, ...(family?.accessible ?? allProjects).map(({ environment }) => environment)]);
  return (
    <Select
      {...props}
      aria-label="Environment"
      placeholder="Environment"
      data={[...names].filter((name) => name !== null).sort()}
      searchable
      clearable
      clearButtonProps={{ 'aria-label': 'Show all environments' }}
      nothingFoundMessage={
        isLoading ? 'Loading…' : isError ? 'Could not load environments' : 'No matching environments'
      }
      onDropdownOpen={() => setWasOpened(true)}
    />
  );
}

interface AuthorFilterProps extends ChoiceProps, Pick<ActivityFiltersProps, 'entries'> {
  readonly projectId: string | undefined;
}

function AuthorFilter({ projectId, entries, ...props }: AuthorFilterProps) {
  const { data: members = [] } = useQuery({ ...allMembersQuery(projectId ?? ''), enabled: projectId !== undefined });
  // The selected user may have no change that matches the other filters.
  const labels = new Map<string, string>(props.value === null ? [] : [[props.value, 'One user']]);
  for (const { actorId, actorName } of entries)
    if (actorId !== null && actorName !== null) labels.set(actorId, actorName);
  for (const { userId, email } of members) labels.set(userId, email);
  const nameOf = useDisplayNames([...labels.keys()]);
  return (
    <Select
      {...props}
      aria-label="Published by"
      comboboxProps={{ width: 'max-content', position: 'bottom-start' }}
      placeholder="Published by"
      data={Array.from(labels, ([value, label]) => ({ value, label: nameOf(value) ?? label }))}
      searchable
      clearable
      clearButtonProps={{ 'aria-label': 'Show changes by all users' }}
      nothingFoundMessage="No matching users"
    />
  );
}
