import { ActionIcon, Button, Group, Select, Skeleton } from '@mantine/core';
import { useInfiniteQuery } from '@tanstack/react-query';
import { useNavigate, useParams, useSearch } from '@tanstack/react-router';
import { useState } from 'react';
import { projects } from '../../api/queries';
import type { Family } from '../../shell/family';
import { useFamily } from '../../shell/family';
import { nameOfPlace, usePlaces } from '../../shell/places';
import { DateTimeInput } from '../../ui/date-time-input';
import { Icon } from '../../ui/icons';
import { fieldError, fromField, incomplete, toField } from '../../ui/local-time';
import { Screen } from '../../ui/screen';
import type { CompareSearch } from './compare-sides';
import { hoursAgo, sidesOf, usualMoments } from './compare-sides';
import { Differences } from './differences';
import './compare.css';

/** Compares two environments or projects, or one of them with an earlier point in time. */
export function CompareScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/compare' });
  const search = useSearch({ from: '/projects/$projectId/compare' });
  const navigate = useNavigate();
  const family = useFamily(projectId);
  const [yesterday] = useState(() => hoursAgo(24));
  const [typed, setTyped] = useState<{ readonly value: string; readonly urlTimes: readonly (string | undefined)[] }>();
  const { left, right } = family ? sidesOf(family, search) : { left: '', right: '' };
  const places = usePlaces(family ? [left, right] : []);
  if (!family) return <Skeleton h={240} />;
  const at = left === right ? (search.at ?? yesterday) : undefined;
  // The URL lags behind the input. Any other time in the URL, e.g. from a preset button, replaces the typed text.
  const field = typed?.urlTimes.includes(at) ? typed.value : toField(at ?? null);
  const isValid = fieldError(field) === undefined;
  const isAhead = at !== undefined && Date.parse(at) > Date.now();
  const go = (next: CompareSearch): void =>
    void navigate({
      to: '/projects/$projectId/compare',
      params: { projectId },
      search: { left, right, ...(at !== undefined && { at }), ...next },
      replace: true,
    });
  const [one, other] = [places.get(left), places.get(right)];
  return (
    <Screen
      title="Compare"
      about="Shows only the differences. Select the same environment on both sides to compare it with an earlier point in time."
    >
      <div className="compared-sides">
        <PlaceChoice label="Left" family={family} value={left} onChange={(id) => go({ left: id })} />
        <ActionIcon
          variant="default"
          size={36}
          aria-label="Swap sides"
          title="Swap sides"
          disabled={left === right}
          onClick={() => go({ left: right, right: left })}
        >
          <Icon name="swap" />
        </ActionIcon>
        <PlaceChoice label="Right" family={family} value={right} onChange={(id) => go({ right: id })} />
      </div>
      {at !== undefined && (
        <Group align="flex-end" gap="xs">
          <DateTimeInput
            label="Left side as of"
            max={toField(new Date().toISOString())}
            isClearable={false}
            error={isAhead}
            instant={at}
            value={field}
            onChange={(value) => {
              const next = fromField(value);
              setTyped({ value: value || incomplete, urlTimes: [at, next ?? at] });
              if (next !== undefined) go({ at: next });
            }}
          />
          {usualMoments.map(([hours, name]) => (
            <Button key={name} variant="default" onClick={() => go({ at: hoursAgo(hours) })}>
              {name}
            </Button>
          ))}
        </Group>
      )}
      {isAhead && (
        <p className="error" role="alert">
          This time is in the future.
        </p>
      )}
      {one && other && isValid && !isAhead && (
        <Differences key={`${left} ${right} ${at}`} family={family} left={one} right={other} at={at} />
      )}
    </Screen>
  );
}

interface PlaceChoiceProps {
  readonly label: string;
  readonly family: Family;
  readonly value: string;
  readonly onChange: (projectId: string) => void;
}

/** Lists this project's environments first, then other projects. */
function PlaceChoice({ label, family: { here, parent, all }, value, onChange }: PlaceChoiceProps) {
  const { data: every = [] } = useInfiniteQuery(projects());
  const own = all.map(({ id, name, environment }) => ({ value: id, label: environment ?? `${name} (base)` }));
  const others = every.filter(({ id }) => !all.some((each) => each.id === id));
  const known = [...own, ...others.map(({ id, name }) => ({ value: id, label: name }))];
  const isKnown = known.some((each) => each.value === value);
  const place = usePlaces(isKnown ? [] : [value]).get(value);
  const elsewhere = [
    ...(place ? [{ value, label: nameOfPlace(place) }] : []),
    ...others.map(({ id, name }) => ({ value: id, label: name })),
  ];
  return (
    <Select
      label={label}
      searchable
      allowDeselect={false}
      nothingFoundMessage="No matching projects"
      data={[
        { group: (parent ?? here).name, items: own },
        ...(elsewhere.length > 0 ? [{ group: 'Other projects', items: elsewhere }] : []),
      ]}
      value={value}
      onChange={(next) => next && onChange(next)}
    />
  );
}
