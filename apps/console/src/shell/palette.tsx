import { Modal, TextInput } from '@mantine/core';
import { useDebouncedValue, useHotkeys } from '@mantine/hooks';
import { keepPreviousData, useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useNavigate, useParams } from '@tanstack/react-router';
import type { KeyboardEvent, ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { me, projects, schemas, users } from '../api/queries';
import { found } from '../api/search';
import { Subject, useSubject } from '../api/subject';
import type { IconName } from '../ui/icons';
import { Icon } from '../ui/icons';
import { Written } from '../ui/written-text';
import { useDestinations } from './destinations';
import { FoundValues, wordsOf } from './found-values';
import { isInProduction, PlaceName, usePlaces } from './places';

const settleMs = 200;
const mostConfigs = 12;
/** The maximum number of results of each other kind. */
const most = 5;

const isOpen = new Subject(false);
export const openPalette = (): void => isOpen.set(true);
const close = (): void => isOpen.set(false);

/**
 * The Ctrl+K command palette. Finds configs by key and content in all the user's projects, and everything else by name.
 */
export function Palette() {
  // Also active in inputs and the JSON editor, where the browser would otherwise start its own search.
  useHotkeys([['mod+K', openPalette]], [], true);
  return (
    <Modal
      opened={useSubject(isOpen)}
      onClose={close}
      title="Search"
      size="lg"
      centered={false}
      // No fade-out: if reopened while fading, it would still contain the previous query.
      transitionProps={{ duration: 0 }}
    >
      <Search />
    </Modal>
  );
}

const idOf = (place: number): string => `found-${place}`;

/** The focus stays in the input while the arrow keys move through the results. */
function Search() {
  const [query, setQuery] = useState('');
  const [asked] = useDebouncedValue(query.trim(), settleMs);
  const { results, isReading } = useResults(asked);
  // Tracked by ID, because later responses can move it in the list.
  const [chosenId, setChosenId] = useState('');
  const chosen = Math.max(
    results.findIndex(({ id }) => id === chosenId),
    0,
  );
  /** True from Enter until the results for the typed query have loaded. */
  const [isDecided, setIsDecided] = useState(false);
  const isSettled = asked === query.trim() && !isReading;
  const go = (result: Result | undefined): void => {
    if (!result) return;
    close();
    void result.go();
  };
  useEffect(() => {
    if (!isDecided || !isSettled) return;
    setIsDecided(false);
    go(results[chosen]);
  }, [isDecided, isSettled]);
  useEffect(() => void document.getElementById(idOf(chosen))?.scrollIntoView({ block: 'nearest' }), [chosen]);
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) setChosenId(results.at((chosen + step) % results.length)?.id ?? '');
    else if (event.key === 'Enter') {
      setIsDecided(true);
      // Keep the selected result when more arrive.
      if (asked === query.trim()) setChosenId(results[chosen]?.id ?? '');
    } else return;
    event.preventDefault();
  };
  return (
    <>
      <TextInput
        aria-label="Search configs, projects, schemas and screens"
        placeholder="Search configs, projects, schemas, screens"
        leftSection={<Icon name="search" />}
        // Focus immediately, because users keep typing right after Ctrl+K.
        autoFocus
        data-autofocus
        maxLength={200}
        value={query}
        onChange={(event) => {
          setQuery(event.currentTarget.value);
          setChosenId('');
          setIsDecided(false);
        }}
        onKeyDown={onKeyDown}
        role="combobox"
        aria-expanded
        aria-controls="found"
        aria-activedescendant={results.length > 0 ? idOf(chosen) : undefined}
      />
      <div id="found" role="listbox" aria-label="Results" className="found">
        {results.map((result, at) => (
          <div
            key={result.id}
            id={idOf(at)}
            role="option"
            aria-selected={at === chosen}
            onClick={() => go(result)}
            // Browsers also fire mousemove when the list appears under a stationary pointer. That must not select a
            // result.
            onMouseMove={({ movementX, movementY }) => {
              if (movementX !== 0 || movementY !== 0) setChosenId(result.id);
            }}
          >
            <Icon name={result.icon} /> {result.text} {result.about && <span className="mark">{result.about}</span>}
            {result.values}
          </div>
        ))}
      </div>
      {results.length === 0 && <p role="status">{isSettled ? 'No results' : 'Searching…'}</p>}
    </>
  );
}

interface Result {
  readonly id: string;
  readonly icon: IconName;
  readonly text: ReactNode;
  /** The result's project or kind. */
  readonly about?: ReactNode;
  /** The matching values, if the match is not in the name. */
  readonly values?: ReactNode;
  readonly go: () => Promise<void>;
}

function useResults(asked: string): { readonly results: readonly Result[]; readonly isReading: boolean } {
  const { projectId: here } = useParams({ strict: false });
  const navigate = useNavigate();
  const isAsked = asked !== '';
  const { data: self } = useQuery(me());
  const byKey = useQuery({ ...found(asked, 'key'), enabled: isAsked, placeholderData: keepPreviousData });
  const byText = useQuery({ ...found(asked), enabled: isAsked, placeholderData: keepPreviousData });
  const itsProjects = useInfiniteQuery(projects(asked));
  const itsSchemas = useInfiniteQuery({ ...schemas(asked), enabled: isAsked });
  const itsUsers = useInfiniteQuery({ ...users(asked), enabled: isAsked && self?.isAdmin === true });
  const { ofProject, ofAll } = useDestinations(here);
  const configs = isAsked ? [byKey, byText].flatMap(({ data }) => data?.items ?? []) : [];
  const items = [...new Map(configs.map((config) => [`${config.projectId} ${config.key}`, config])).values()];
  const places = usePlaces(items.map(({ projectId }) => projectId));
  const words = wordsOf(asked);
  const countIn = (key: string): number =>
    words.filter((word) => key.toLowerCase().includes(word.toLowerCase())).length;
  /**
   * Exact key matches rank first, then keys that contain the most search terms. Ties go to production, then to the
   * current project.
   */
  const distance = ({ projectId, key }: { readonly projectId: string; readonly key: string }): number =>
    (key === asked ? 0 : 4 * (1 + words.length - countIn(key))) +
    (isInProduction(places.get(projectId)) ? 0 : 2) +
    Number(projectId !== here);
  const isMeant = ({ label }: { readonly label: string }): boolean => label.toLowerCase().includes(asked.toLowerCase());
  const screens = [
    ...ofProject.filter(isMeant).map(({ icon, label, to }): Result => ({
      ...{ id: to, icon, text: label, about: 'in this project' },
      go: () => navigate({ to, params: { projectId: here ?? '' } }),
    })),
    ...[...ofAll, { icon: 'account', label: 'Sessions and tokens', to: '/account' } as const]
      .filter(isMeant)
      .map(({ icon, label, to }): Result => ({ id: to, icon, text: label, go: () => navigate({ to }) })),
  ];
  const things = [
    ...items
      .toSorted((a, b) => distance(a) - distance(b))
      .slice(0, mostConfigs)
      .map(({ projectId, key, matches = [] }): Result => {
        const place = places.get(projectId);
        return {
          ...{ id: `${projectId} ${key}`, icon: 'configs', text: <Written isCode>{key}</Written> },
          about: place && <PlaceName place={place} />,
          values: matches.length > 0 && <FoundValues values={matches} words={words} />,
          go: () => navigate({ to: '/projects/$projectId/configs/$key', params: { projectId, key } }),
        };
      }),
    ...(itsProjects.data ?? []).slice(0, most).map(({ id, name }): Result => ({
      ...{ id, icon: 'projects', text: <Written>{name}</Written> },
      go: () => navigate({ to: '/projects/$projectId/configs', params: { projectId: id } }),
    })),
    ...((isAsked && itsSchemas.data) || []).slice(0, most).map(({ id, name }): Result => ({
      ...{ id, icon: 'schemas', text: <Written>{name}</Written>, about: 'schema' },
      go: () => navigate({ to: '/schemas/$schemaId', params: { schemaId: id } }),
    })),
    ...((isAsked && itsUsers.data) || []).slice(0, most).map(({ id, email }): Result => ({
      ...{ id, icon: 'account', text: <Written>{email}</Written>, about: 'user' },
      go: () => navigate({ to: '/users', search: { q: email } }),
    })),
  ];
  const all: Result = {
    ...{ id: 'all', icon: 'search', text: 'All results' },
    go: () => navigate({ to: '/search', search: { q: asked } }),
  };
  return {
    // Screens come first, because few of them match a query while many configs do.
    results: isAsked ? [...screens, ...things, ...(items.length > 0 ? [all] : [])] : [...things, ...screens],
    isReading: [byKey, byText, itsProjects, itsSchemas, itsUsers].some(({ isFetching }) => isFetching),
  };
}
