import { Select } from '@mantine/core';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { allMembersQuery, usersQuery } from '../../api/queries';
import { FilterBar } from '../../ui/timeline/filter-bar';
import { ConfigFilter, ProjectFilter, SuggestInput, useSyncedText } from '../../ui/timeline/filter-inputs';
import type { FilterInputProps } from '../../ui/timeline/filter-inputs';
import type { AuditSearch } from './audit-search';
import { readAuditSearch } from './audit-search';

/** Record categories, keyed by command name prefix. */
const categories = [
  ['config', 'Configs'],
  ['changeset', 'Changesets'],
  ['request', 'Change requests'],
  ['rollout', 'Rollouts'],
  ['secret', 'Secrets'],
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
  const updateFilters = (next: Partial<Record<keyof AuditSearch, string | undefined>>): void =>
    void navigate({ to: '.', search: readAuditSearch({ ...search, ...next }), replace: true });
  const filteredProjectId = projectId ?? search.project;
  return (
    <FilterBar
      label="Filter audit log"
      search={search}
      onChange={updateFilters}
      isInitiallyOpen={Boolean(search.who ?? search.what ?? search.project ?? search.config)}
    >
      <ActorFilter projectId={projectId} value={search.who ?? ''} onChange={(who) => updateFilters({ who })} />
      <Select
        aria-label="Category"
        placeholder="Category"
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
    </FilterBar>
  );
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
      placeholder="Actor’s email address"
      type="text"
    />
  );
}
