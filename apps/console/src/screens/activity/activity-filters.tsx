import { Button, Select } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import type { Activity } from '../../api/activity';
import { allMembersQuery } from '../../api/queries';
import { useDisplayNames } from '../../ui/people';
import type { ProjectFamily } from '../../shell/project-family';
import { environmentNameOf } from '../../ui/environment';
import type { ActivitySearch } from './activity-search';
import { readActivitySearch } from './activity-search';

/** The options of the time range menu. "Last hour" is omitted because it has its own button. */
const timeRangeOptions = [
  { value: 'day', label: 'Last day' },
  { value: 'week', label: 'Last week' },
];

interface ActivityFiltersProps {
  /** The base project and its environments. Undefined for the feed of all projects. */
  readonly family: ProjectFamily | undefined;
  readonly search: ActivitySearch;
  readonly entries: readonly Activity[];
}

/** The filters of the activity feed. On a phone, all of them except "Last hour" are collapsed. */
export function ActivityFilters({ family, search, entries }: ActivityFiltersProps) {
  const navigate = useNavigate();
  const { last, who, where } = search;
  const [isOpen, filterPanel] = useDisclosure(who !== undefined || where !== undefined);
  const updateFilters = (next: { readonly [Name in keyof ActivitySearch]: string | null }): void =>
    void navigate({ to: '.', search: readActivitySearch({ ...search, ...nullsToUndefined(next) }), replace: true });
  const baseProjectId = family?.parent?.id ?? family?.current.id;
  const { data: members = [] } = useQuery({
    ...allMembersQuery(baseProjectId ?? ''),
    enabled: baseProjectId !== undefined,
  });
  const authors = entries.flatMap(({ actorId, actorName }): [string, string][] =>
    actorId !== null && actorName !== null ? [[actorId, actorName]] : [],
  );
  const emailsByUserId = new Map([
    ...authors,
    ...members.map(({ userId, email }): [string, string] => [userId, email]),
  ]);
  const nameOf = useDisplayNames([...emailsByUserId.keys()]);
  return (
    <div className="feed-filters" role="search" aria-label="Filter activity">
      <Button
        variant={last === 'hour' ? 'filled' : 'default'}
        aria-pressed={last === 'hour'}
        onClick={() => updateFilters({ last: last === 'hour' ? null : 'hour' })}
      >
        Last hour
      </Button>
      <Button variant="default" hiddenFrom="sm" aria-expanded={isOpen} onClick={filterPanel.toggle}>
        Filter
      </Button>
      <div className="feed-folded" data-open={isOpen || undefined}>
        <Select
          aria-label="Time range"
          placeholder="Any time"
          data={timeRangeOptions}
          clearable
          value={last === 'hour' ? null : (last ?? null)}
          onChange={(next) => updateFilters({ last: next })}
        />
        <Select
          aria-label="Author"
          comboboxProps={{ width: 'max-content', position: 'bottom-start' }}
          placeholder="All authors"
          data={[...emailsByUserId].map(([value, email]) => ({ value, label: nameOf(value) ?? email }))}
          searchable
          clearable
          nothingFoundMessage="No matching users"
          value={who ?? null}
          onChange={(next) => updateFilters({ who: next })}
        />
        {family?.hasEnvironments && (
          <Select
            aria-label="Environment"
            placeholder="All environments"
            data={family.accessible
              .filter(({ parentId }) => parentId !== null)
              .map((project) => ({ value: project.id, label: environmentNameOf(project) }))}
            clearable
            value={where ?? null}
            onChange={(next) => updateFilters({ where: next })}
          />
        )}
      </div>
    </div>
  );
}

const nullsToUndefined = (
  search: Readonly<Record<string, string | null>>,
): Readonly<Record<string, string | undefined>> =>
  Object.fromEntries(Object.entries(search).map(([name, value]) => [name, value ?? undefined]));
