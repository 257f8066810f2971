import { ActionIcon, Button, Group, Select, Skeleton } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { Navigate, useNavigate, useParams, useSearch } from '@tanstack/react-router';
import { useState } from 'react';
import { allProjectsQuery } from '../../api/queries';
import { type ProjectFamily, useProjectFamily } from '../../ui/project-family';
import { useProjectInfos } from '../../editing/publishing/project-info';
import { DateTimeInput } from '../../ui/date-time-input';
import { listedNameOf } from '../../ui/environment';
import { Icon } from '../../ui/icons';
import { BackLink } from '../../ui/links';
import { validateDateTimeField, fromDateTimeField, incompleteDateTime, toDateTimeField } from '../../ui/local-time';
import { Screen } from '../../ui/screen';
import { type CompareSearch, hoursAgo, resolveSides, timePresets } from './compare-sides';
import { Differences } from './differences';
import './compare.css';

/** Compares a project or environment with an earlier point in time, or with another project. */
export function CompareScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/compare' });
  const search = useSearch({ from: '/projects/$projectId/compare' });
  const navigate = useNavigate();
  const family = useProjectFamily(projectId);
  const [yesterday] = useState(() => hoursAgo(24));
  const { left, right } = family ? resolveSides(family, search) : { left: '', right: '' };
  const at = left === right ? (search.at ?? yesterday) : undefined;
  const { timeInputValue, setTimeInput, isValid, isFuture } = useTimeInput(at);
  const projectInfos = useProjectInfos(family ? [left, right] : []);
  if (!family) return <Skeleton h={240} />;
  const areSiblings = (...ids: readonly string[]): boolean =>
    family.accessible.filter(({ id }) => ids.includes(id)).length === 2;
  if (areSiblings(left, right))
    return (
      <Navigate
        to="/projects/$projectId/configs"
        params={{ projectId }}
        search={{ differing: 'true', environments: `${left},${right}` }}
        replace
      />
    );
  const updateSearch = (next: CompareSearch): void =>
    void navigate({
      to: '/projects/$projectId/compare',
      params: { projectId },
      search: { left, right, ...(at !== undefined && { at }), ...next },
      replace: true,
    });
  const [leftInfo, rightInfo] = [projectInfos.get(left), projectInfos.get(right)];
  return (
    <Screen
      title="Compare"
      back={<BackLink to="/projects/$projectId/configs" params={{ projectId }} label="Configs" />}
      subtitle="Compare an environment with an earlier point in time, or select another project on one side."
    >
      <div className="compared-sides">
        <ProjectSelect
          label="Left"
          family={family}
          value={left}
          onChange={(id) => updateSearch({ left: id, ...(areSiblings(id, right) && { right: id }) })}
        />
        <ActionIcon
          variant="default"
          size={36}
          aria-label="Swap sides"
          title="Swap sides"
          disabled={left === right}
          onClick={() => updateSearch({ left: right, right: left })}
        >
          <Icon name="swap" />
        </ActionIcon>
        <ProjectSelect
          label="Right"
          family={family}
          value={right}
          onChange={(id) => updateSearch({ right: id, ...(areSiblings(id, left) && { left: id }) })}
        />
      </div>
      {at !== undefined && (
        <Group align="flex-end" gap="xs">
          <DateTimeInput
            label="Left side as of"
            // oxlint-disable-next-line react/purity -- The upper limit must follow the current time.
            max={toDateTimeField(new Date().toISOString())}
            isClearable={false}
            error={isFuture}
            instant={at}
            value={timeInputValue}
            onChange={(value) => {
              const next = fromDateTimeField(value);
              setTimeInput({ value: value || incompleteDateTime, urlTimes: [at, next ?? at] });
              if (next !== undefined) updateSearch({ at: next });
            }}
          />
          {timePresets.map(([hours, name]) => (
            <Button key={name} variant="default" onClick={() => updateSearch({ at: hoursAgo(hours) })}>
              {name}
            </Button>
          ))}
        </Group>
      )}
      {isFuture && (
        <p className="error" role="alert">
          This time is in the future.
        </p>
      )}
      {leftInfo && rightInfo && isValid && !isFuture && (
        <Differences key={`${left} ${right} ${at}`} left={leftInfo} right={rightInfo} at={at} />
      )}
    </Screen>
  );
}

function useTimeInput(at: string | undefined) {
  const [timeInput, setTimeInput] = useState<{
    readonly value: string;
    readonly urlTimes: readonly (string | undefined)[];
  }>();
  // The URL is updated after the input, so keep the typed text while the URL has the time from before or after the
  // last edit. Any other time in the URL, e.g. from a preset button, replaces the typed text.
  const timeInputValue = timeInput?.urlTimes.includes(at) ? timeInput.value : toDateTimeField(at ?? null);
  const isValid = validateDateTimeField(timeInputValue) === undefined;
  // oxlint-disable-next-line react/purity -- Each render must compare with the current time.
  const isFuture = at !== undefined && Date.parse(at) > Date.now();
  return { timeInputValue, setTimeInput, isValid, isFuture };
}

interface ProjectSelectProps {
  readonly label: string;
  readonly family: ProjectFamily;
  readonly value: string;
  readonly onChange: (projectId: string) => void;
}

/** Lists this project's environments first, then other projects and their environments. */
function ProjectSelect({ label, family: { name: familyName, accessible }, value, onChange }: ProjectSelectProps) {
  const { data: allProjects = [] } = useQuery(allProjectsQuery());
  const familyOptions = accessible.map(({ id, name, environment }) => ({
    value: id,
    label: environment ?? `${name} (base)`,
  }));
  const otherOptions = allProjects
    .filter(({ id }) => !accessible.some((each) => each.id === id))
    .map((project) => ({ value: project.id, label: listedNameOf(project) }));
  return (
    <Select
      label={label}
      searchable
      limit={100}
      allowDeselect={false}
      nothingFoundMessage="No matching projects"
      data={[
        { group: familyName, items: familyOptions },
        ...(otherOptions.length > 0 ? [{ group: 'Other projects', items: otherOptions }] : []),
      ]}
      value={value}
      onChange={(next) => next && onChange(next)}
    />
  );
}
