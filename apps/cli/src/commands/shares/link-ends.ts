// Turns the names on the command line into projects. A user often has a role at only one end of a link.
import type { ApiSchemas } from '../../api/api-schemas';
import { type Project, findProject, labelOf, listVisibleProjects, qualifiedName } from '../../api/find-project';
import { selectByPattern } from '../../api/project-pattern';
import type { Context } from '../shared/command';
import { type ConfigSource, ownerOf } from '../shared/linked-configs';
import { environmentsBelow } from '../shared/sibling-environments';
import { type LinkEnd, type Candidates, onlyCandidate } from './pairs';

/** The other end of a share, as the server lists it. */
export type ListedProject = Omit<ConfigSource, 'version'>;

export const toLinkEnd = (listed: ListedProject): LinkEnd => ({
  id: listed.projectId,
  label: ownerOf(listed),
  environment: listed.environment,
});

/** `name` is an ID, the name of an environment, or the name of a project, which includes its environments. */
export const isNamedBy = (name: string, listed: ListedProject): boolean =>
  name === listed.projectId || name === listed.projectName || name === ownerOf(listed);

/** A project with its environments. An environment has none. */
export interface ProjectTree {
  readonly project: LinkEnd;
  readonly environments: readonly LinkEnd[];
}

export async function loadProjectTree(context: Context, project: Project): Promise<ProjectTree> {
  const label = await qualifiedName(context.api, project);
  return toProjectTree(project, label, await environmentsBelow(context, project, {}));
}

function toProjectTree(project: Project, label: string, environments: readonly Project[]): ProjectTree {
  return {
    project: { id: project.id, label, environment: project.environment, isProtected: project.isProtected },
    environments: environments.map(({ id, name, isProtected }) => ({
      id,
      label: `${label}/${name}`,
      environment: name,
      isProtected,
    })),
  };
}

export const projectsOf = ({ project, environments }: ProjectTree): readonly LinkEnd[] => [project, ...environments];

/** Services read the environments of a project that has any, so its base is not paired. */
export const candidatesOf = ({ project, environments }: ProjectTree): Candidates =>
  environments.length === 0 ? onlyCandidate(project) : { ends: environments, hasEnvironments: true };

/** Looks up any number of names in one list of the user's projects. */
export class ProjectFinder {
  /** By ID and by name. A name is ambiguous if it belongs to both a project and an environment. */
  readonly #projectsByName: ReadonlyMap<string, readonly Project[]>;
  readonly #environmentsByBaseId: ReadonlyMap<string | null, readonly Project[]>;

  private constructor(
    private readonly context: Context,
    private readonly projects: readonly Project[],
    private readonly seesAllProjects: boolean,
  ) {
    this.#projectsByName = new Map([...Map.groupBy(projects, labelOf), ...Map.groupBy(projects, ({ id }) => id)]);
    const sorted = projects.toSorted((a, b) => (a.name < b.name ? -1 : 1));
    this.#environmentsByBaseId = Map.groupBy(sorted, ({ parentId }) => parentId);
  }

  static async load(context: Context): Promise<ProjectFinder> {
    const { isAdmin } = await context.api.get<ApiSchemas['MeDto']>('/v1/auth/me');
    return new ProjectFinder(context, await listVisibleProjects(context.api), isAdmin);
  }

  /** Returns undefined unless the user has a role in a project with this name or ID. */
  async findProject(name: string): Promise<Project | undefined> {
    const matches = this.#projectsByName.get(name) ?? [];
    // `findProject` reports the ambiguity.
    return matches.length > 1 ? findProject(this.context.api, name) : matches[0];
  }

  /** Returns undefined if the text is no pattern. */
  findByPattern(text: string | undefined): readonly Project[] | undefined {
    return selectByPattern(this.projects, text);
  }

  /** An ID needs no role in the project. */
  findById(id: string): LinkEnd {
    const [project] = this.#projectsByName.get(id) ?? [];
    if (!project) return { id, label: id, environment: null };
    return { id, label: labelOf(project), environment: project.environment, isProtected: project.isProtected };
  }

  /** The admin of a base project can also see its environments in which they have no role. Only a request lists those. */
  async treeOf(project: Project): Promise<ProjectTree> {
    const mayHaveUnlisted = project.hasEnvironments && project.myRole === 'admin' && !this.seesAllProjects;
    if (mayHaveUnlisted) return loadProjectTree(this.context, project);
    return toProjectTree(project, labelOf(project), this.#environmentsByBaseId.get(project.id) ?? []);
  }
}
