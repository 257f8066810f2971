import { Button, Select } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import type { Activity } from '../../api/activity';
import { allMembers } from '../../api/queries';
import { useDisplayNames } from '../../ui/people';
import type { Family } from '../../shell/family';
import { environmentOf } from '../../ui/environment';
import type { ActivitySearch } from './activity-search';
import { readActivitySearch } from './activity-search';

/** "Last hour" has its own button. */
const spans = [
  { value: 'day', label: 'Last day' },
  { value: 'week', label: 'Last week' },
];

interface ActivityFiltersProps {
  /** Undefined for the feed of all projects. */
  readonly family: Family | undefined;
  readonly search: ActivitySearch;
  readonly entries: readonly Activity[];
}

/** "Last hour" is always one tap away. The other filters are collapsed on a phone. */
export function ActivityFilters({ family, search, entries }: ActivityFiltersProps) {
  const navigate = useNavigate();
  const { last, who, where } = search;
  const [isOpen, filters] = useDisclosure(who !== undefined || where !== undefined);
  const change = (next: { readonly [Name in keyof ActivitySearch]: string | null }): void =>
    void navigate({ to: '.', search: readActivitySearch({ ...search, ...nullsToUndefined(next) }), replace: true });
  const id = family?.parent?.id ?? family?.current.id;
  const { data: members = [] } = useQuery({ ...allMembers(id ?? ''), enabled: id !== undefined });
  const authors = entries.flatMap(({ actorId, actorName }): [string, string][] =>
    actorId !== null && actorName !== null ? [[actorId, actorName]] : [],
  );
  const users = new Map([...authors, ...members.map(({ userId, email }): [string, string] => [userId, email])]);
  const nameOf = useDisplayNames([...users.keys()]);
  return (
    <div className="feed-filters" role="search" aria-label="Filter activity">
      <Button
        variant={last === 'hour' ? 'filled' : 'default'}
        aria-pressed={last === 'hour'}
        onClick={() => change({ last: last === 'hour' ? null : 'hour' })}
      >
        Last hour
      </Button>
      <Button variant="default" hiddenFrom="sm" aria-expanded={isOpen} onClick={filters.toggle}>
        Filter
      </Button>
      <div className="feed-folded" data-open={isOpen || undefined}>
        <Select
          aria-label="Time range"
          placeholder="Any time"
          data={spans}
          clearable
          value={last === 'hour' ? null : (last ?? null)}
          onChange={(next) => change({ last: next })}
        />
        <Select
          aria-label="Author"
          comboboxProps={{ width: 'max-content', position: 'bottom-start' }}
          placeholder="All authors"
          data={[...users].map(([value, email]) => ({ value, label: nameOf(value) ?? email }))}
          searchable
          clearable
          nothingFoundMessage="No matching users"
          value={who ?? null}
          onChange={(next) => change({ who: next })}
        />
        {family?.hasEnvironments && (
          <Select
            aria-label="Environment"
            placeholder="All environments"
            data={family.all
              .filter(({ parentId }) => parentId !== null)
              .map((project) => ({ value: project.id, label: environmentOf(project) }))}
            clearable
            value={where ?? null}
            onChange={(next) => change({ where: next })}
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
