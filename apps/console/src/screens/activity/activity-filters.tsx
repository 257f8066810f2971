import { Button, Select } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import type { Activity } from '../../api/activity';
import { everyMember } from '../../api/queries';
import { useNames } from '../../ui/people';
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
  readonly found: readonly Activity[];
}

/** "Last hour" is always one tap away. The other filters are collapsed on a phone. */
export function ActivityFilters({ family, search, found }: ActivityFiltersProps) {
  const navigate = useNavigate();
  const { last, who, where } = search;
  const [isOpen, filters] = useDisclosure(who !== undefined || where !== undefined);
  const change = (next: { readonly [Name in keyof ActivitySearch]: string | null }): void =>
    void navigate({ to: '.', search: readActivitySearch({ ...search, ...withoutNull(next) }), replace: true });
  const id = family?.parent?.id ?? family?.here.id;
  const { data: members = [] } = useQuery({ ...everyMember(id ?? ''), enabled: id !== undefined });
  const seen = found.flatMap(({ actorId, actorName }): [string, string][] =>
    actorId !== null && actorName !== null ? [[actorId, actorName]] : [],
  );
  const people = new Map([...seen, ...members.map(({ userId, email }): [string, string] => [userId, email])]);
  const nameOf = useNames([...people.keys()]);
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
          data={[...people].map(([value, address]) => ({ value, label: nameOf(value) ?? address }))}
          searchable
          clearable
          nothingFoundMessage="No matching users"
          value={who ?? null}
          onChange={(next) => change({ who: next })}
        />
        {family?.isDivided && (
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

const withoutNull = (search: Readonly<Record<string, string | null>>): Readonly<Record<string, string | undefined>> =>
  Object.fromEntries(Object.entries(search).map(([name, value]) => [name, value ?? undefined]));
