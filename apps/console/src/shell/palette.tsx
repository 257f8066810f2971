import { useDebouncedValue, useHotkeys } from '@mantine/hooks';
import { keepPreviousData, useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useNavigate, useParams } from '@tanstack/react-router';
import { type KeyboardEvent, type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { currentUserQuery, reachableProjectsQuery, schemasQuery, usersQuery } from '../api/queries';
import { configSearchQuery } from '../api/search';
import { Subject, useSubject } from '../api/subject';
import { listedNameOf } from '../ui/environment';
import { Icon, type IconName } from '../ui/icons';
import { UserText } from '../ui/user-text';
import { type Destination, useDestinations } from './destinations';
import { useLastEnvironments } from './last-environment';
import { SearchMatches, searchTermsOf } from './search-matches';
import { isInProduction, QualifiedName, useProjectInfos } from '../editing/publishing/project-info';

const debounceMs = 200;
const maxConfigs = 12;
/** The maximum number of results of each other kind. */
const maxPerKind = 5;

export const isPaletteOpen = new Subject(false);
export const openPalette = (): void => isPaletteOpen.set(true);
export const closePalette = (): void => isPaletteOpen.set(false);

/**
 * The Ctrl+K command palette. Finds configs by key and content in all the user's projects, and everything else by name.
 */
export function Palette() {
  // Also active in inputs and the JSON editor, where the browser would otherwise start its own search.
  useHotkeys([['mod+K', openPalette]], [], true);
  return useSubject(isPaletteOpen) && <PaletteDialog />;
}

/** A native dialog in the entry bundle, because users keep typing right after Ctrl+K and a download would lose keys. */
function PaletteDialog() {
  const dialogRef = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const dialog = dialogRef.current;
    dialog?.showModal();
    // Closing the dialog before it is removed returns the focus.
    return () => dialog?.close();
  }, []);
  return (
    <dialog
      ref={dialogRef}
      className="palette"
      aria-label="Search"
      onCancel={closePalette}
      onClick={({ target, currentTarget }) => target === currentTarget && closePalette()}
    >
      <Search />
    </dialog>
  );
}

const resultElementId = (position: number): string => `found-${position}`;

/** The search input and its results. The focus stays in the input while the arrow keys move through the results. */
function Search() {
  const [query, setQuery] = useState('');
  const [term] = useDebouncedValue(query.trim(), debounceMs);
  const { results, isLoading } = useResults(term);
  // Track the selected result by ID, because later responses can change its position in the list.
  const [selectedId, setSelectedId] = useState('');
  const selectedIndex = Math.max(
    results.findIndex(({ id }) => id === selectedId),
    0,
  );
  /** True from Enter until the results for the typed query have loaded. */
  const [isSubmitted, setIsSubmitted] = useState(false);
  const isSettled = term === query.trim() && !isLoading;
  const openResult = (result: Result | undefined): void => {
    if (!result) return;
    closePalette();
    void result.open();
  };
  useEffect(() => {
    if (!isSubmitted || !isSettled) return;
    setIsSubmitted(false);
    openResult(results[selectedIndex]);
    // oxlint-disable-next-line react/exhaustive-deps -- Navigate once, when the submitted search settles.
  }, [isSubmitted, isSettled]);
  useEffect(
    () => void document.getElementById(resultElementId(selectedIndex))?.scrollIntoView({ block: 'nearest' }),
    [selectedIndex],
  );
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) setSelectedId(results.at((selectedIndex + step) % results.length)?.id ?? '');
    else if (event.key === 'Enter') {
      setIsSubmitted(true);
      // Keep the selected result when more arrive.
      if (term === query.trim()) setSelectedId(results[selectedIndex]?.id ?? '');
    } else return;
    event.preventDefault();
  };
  return (
    <>
      <div className="palette-input">
        <Icon name="search" />
        <input
          aria-label="Search configs, projects, schemas and screens"
          placeholder="Search configs, projects, schemas, screens"
          autoComplete="off"
          maxLength={200}
          value={query}
          onChange={(event) => {
            setQuery(event.currentTarget.value);
            setSelectedId('');
            setIsSubmitted(false);
          }}
          onKeyDown={onKeyDown}
          role="combobox"
          aria-expanded
          aria-controls="found"
          aria-activedescendant={results.length > 0 ? resultElementId(selectedIndex) : undefined}
        />
        <button type="button" className="switch" aria-label="Close" onClick={closePalette}>
          <Icon name="remove" size={16} />
        </button>
      </div>
      <div id="found" role="listbox" aria-label="Results" className="found">
        {results.map((result, index) => (
          <div
            key={result.id}
            id={resultElementId(index)}
            role="option"
            aria-selected={index === selectedIndex}
            onClick={() => openResult(result)}
            // Browsers also fire mousemove when the list appears under a stationary pointer. That must not select a
            // result.
            onMouseMove={({ movementX, movementY }) => {
              if (movementX !== 0 || movementY !== 0) setSelectedId(result.id);
            }}
          >
            <Icon name={result.icon} size={16} /> {result.text}{' '}
            {result.context && <span className="mark">{result.context}</span>}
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
  readonly context?: ReactNode;
  /** The matching values, if the match is not in the name. */
  readonly values?: ReactNode;
  readonly open: () => Promise<void>;
}

function useResults(term: string): { readonly results: readonly Result[]; readonly isLoading: boolean } {
  const { projectId: currentProjectId } = useParams({ strict: false });
  const navigate = useNavigate();
  const hasQuery = term !== '';
  const { data: currentUser } = useQuery(currentUserQuery());
  const byKey = useQuery({ ...configSearchQuery(term, 'key'), enabled: hasQuery, placeholderData: keepPreviousData });
  const byText = useQuery({ ...configSearchQuery(term), enabled: hasQuery, placeholderData: keepPreviousData });
  const projectResults = useInfiniteQuery(reachableProjectsQuery(term));
  const projects = (projectResults.data ?? []).slice(0, maxPerKind);
  const lastEnvironments = useLastEnvironments(projects);
  const schemaResults = useInfiniteQuery({ ...schemasQuery(term), enabled: hasQuery });
  const userResults = useInfiniteQuery({ ...usersQuery(term), enabled: hasQuery && currentUser?.isAdmin === true });
  const { projectScreens, globalScreens } = useDestinations(currentProjectId);
  const configMatches = hasQuery ? [byKey, byText].flatMap(({ data }) => data?.items ?? []) : [];
  const configs = [...new Map(configMatches.map((config) => [`${config.projectId} ${config.key}`, config])).values()];
  const projectInfos = useProjectInfos(configs.map(({ projectId }) => projectId));
  const words = searchTermsOf(term);
  const countMatchingWords = (key: string): number =>
    words.filter((word) => key.toLowerCase().includes(word.toLowerCase())).length;
  /**
   * Exact key matches rank first, then keys that contain the most search terms. Ties go to production, then to the
   * current project. A lower rank comes first, and each weight (4, 2, 1) exceeds the sum of the smaller ones.
   */
  const rank = ({ projectId, key }: { readonly projectId: string; readonly key: string }): number =>
    (key === term ? 0 : 4 * (1 + words.length - countMatchingWords(key))) +
    (isInProduction(projectInfos.get(projectId)) ? 0 : 2) +
    Number(projectId !== currentProjectId);
  const matchesQuery = ({ label, keywords }: Destination): boolean =>
    label.toLowerCase().includes(term.toLowerCase()) ||
    // A keyword must not displace the configs that the user is looking for.
    (configs.length === 0 && keywords?.includes(term.toLowerCase()) === true);
  const screens = [
    ...projectScreens.filter(matchesQuery).map(({ icon, label, to }): Result => ({
      id: to,
      icon,
      text: label,
      context: 'in this project',
      open: () => navigate({ to, params: { projectId: currentProjectId ?? '' } }),
    })),
    ...globalScreens
      .filter(matchesQuery)
      .map(({ icon, label, to }): Result => ({ id: to, icon, text: label, open: () => navigate({ to }) })),
  ];
  const resources = [
    ...configs
      .toSorted((a, b) => rank(a) - rank(b))
      .slice(0, maxConfigs)
      .map(({ projectId, key, matches = [], moreMatches }): Result => {
        const projectInfo = projectInfos.get(projectId);
        return {
          id: `${projectId} ${key}`,
          icon: 'configs',
          text: <UserText isCode>{key}</UserText>,
          context: projectInfo && <QualifiedName info={projectInfo} />,
          values: matches.length > 0 && <SearchMatches values={matches} moreCount={moreMatches} words={words} />,
          open: () => navigate({ to: '/projects/$projectId/configs/$key', params: { projectId, key } }),
        };
      }),
    ...projects.map(({ id, ...project }): Result => ({
      id,
      icon: 'projects',
      text: <UserText>{listedNameOf(project)}</UserText>,
      open: () =>
        navigate({ to: '/projects/$projectId/configs', params: { projectId: lastEnvironments.projectIdToOpen(id) } }),
    })),
    ...((hasQuery && schemaResults.data) || []).slice(0, maxPerKind).map(({ id, name }): Result => ({
      id,
      icon: 'schemas',
      text: <UserText>{name}</UserText>,
      context: 'schema',
      open: () => navigate({ to: '/schemas/$schemaId', params: { schemaId: id } }),
    })),
    ...((hasQuery && userResults.data) || []).slice(0, maxPerKind).map(({ id, email }): Result => ({
      id,
      icon: 'account',
      text: <UserText>{email}</UserText>,
      context: 'user',
      open: () => navigate({ to: '/users/$userId', params: { userId: id } }),
    })),
  ];
  const allResultsLink: Result = {
    id: 'all',
    icon: 'search',
    text: 'All results',
    open: () => navigate({ to: '/search', search: { q: term } }),
  };
  return {
    // Screens come first, because few of them match a query while many configs do.
    results: hasQuery
      ? [...screens, ...resources, ...(configs.length > 0 ? [allResultsLink] : [])]
      : [...resources, ...screens],
    isLoading:
      lastEnvironments.isLoading ||
      [byKey, byText, projectResults, schemaResults, userResults].some(({ isFetching }) => isFetching),
  };
}
