import { useQueries, useQuery } from '@tanstack/react-query';
import { me, project } from '../api/queries';
import { EnvironmentBadge, isProduction } from '../ui/environment';
import { Written } from '../ui/written-text';
import type { Project } from './family';

/** A project or an environment. */
export interface Place {
  readonly project: Project;
  /** An environment's base project, if the user has access to it. */
  readonly parent: Project | undefined;
}

type Places = ReadonlyMap<string, Place>;

/** Loads projects by ID, for lists that span several. */
export function usePlaces(projectIds: readonly string[]): Places {
  const read = (ids: readonly string[]) => ({
    queries: ids.map((projectId) => ({ ...project(projectId), retry: false })),
    combine: (answers: readonly { readonly data?: Project }[]) => answers.flatMap(({ data }) => data ?? []),
  });
  const { data: self } = useQuery(me());
  const found = useQueries(read([...new Set(projectIds)]));
  const isSeen = (id: string | null): id is string =>
    id !== null && (self?.isAdmin === true || self?.roles.some(({ projectId }) => projectId === id) === true);
  const parents = useQueries(read([...new Set(found.map(({ parentId }) => parentId).filter(isSeen))]));
  return new Map(
    found.map((each) => [each.id, { project: each, parent: parents.find(({ id }) => id === each.parentId) }]),
  );
}

/** An environment's name is ambiguous alone, so it is prefixed with the project's name. */
export const nameOfPlace = ({ project: { name }, parent }: Place): string =>
  parent ? `${parent.name} › ${name}` : name;

export const isInProduction = (place: Place | undefined): boolean => place !== undefined && isProduction(place.project);

/** An environment's badge with the name of its project. */
export const PlaceName = ({ place: { project: here, parent } }: { place: Place }) => (
  <span className="place-name">
    {here.environment !== null && <EnvironmentBadge project={here} />}
    {(here.environment === null || parent) && <Written>{(parent ?? here).name}</Written>}
  </span>
);
