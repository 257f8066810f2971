// Turns the names on the command line into projects. A user often has a role at only one end of a link.
import type { ApiSchemas } from '../../api/api-schemas';
import { type Project, findProject, labelOf, listVisibleProjects, qualifiedName } from '../../api/find-project';
import { selectByPattern } from '../../api/project-pattern';
import type { Context } from '../shared/command';
import { type ConfigSource, ownerOf } from '../shared/linked-configs';
import { environmentsBelow } from '../shared/sibling-environments';
import { type Party, type Side, sideOf } from './pairs';

/** The other end of a share, as the server lists it. */
export type ListedProject = Omit<ConfigSource, 'version'>;

export const toParty = (listed: ListedProject): Party => ({
  id: listed.projectId,
  label: ownerOf(listed),
  environment: listed.environment,
});

/** `name` is an ID, the name of an environment, or the name of a project, which includes its environments. */
export const isNamedBy = (name: string, listed: ListedProject): boolean =>
  name === listed.projectId || name === listed.projectName || name === ownerOf(listed);

export interface Family {
  readonly project: Party;
  readonly environments: readonly Party[];
}

export async function loadFamily(context: Context, project: Project): Promise<Family> {
  const label = await qualifiedName(context.api, project);
  return toFamily(project, label, await environmentsBelow(context, project, {}));
}

function toFamily(project: Project, label: string, environments: readonly Project[]): Family {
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

export const membersOf = ({ project, environments }: Family): readonly Party[] => [project, ...environments];

/** Services read the environments of a project that has any, so its base is not paired. */
export const toSide = ({ project, environments }: Family): Side =>
  environments.length === 0 ? sideOf(project) : { parties: environments, hasEnvironments: true };

/** Looks up any number of names in one list of the user's projects. */
export class PartyFinder {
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

  static async load(context: Context): Promise<PartyFinder> {
    const { isAdmin } = await context.api.get<ApiSchemas['MeDto']>('/v1/auth/me');
    return new PartyFinder(context, await listVisibleProjects(context.api), isAdmin);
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
  findById(id: string): Party {
    const [project] = this.#projectsByName.get(id) ?? [];
    if (!project) return { id, label: id, environment: null };
    return { id, label: labelOf(project), environment: project.environment, isProtected: project.isProtected };
  }

  /** The admin of a base project can also see its environments in which they have no role. Only a request lists those. */
  async familyOf(project: Project): Promise<Family> {
    const mayHaveUnlisted = project.hasEnvironments && project.myRole === 'admin' && !this.seesAllProjects;
    if (mayHaveUnlisted) return loadFamily(this.context, project);
    return toFamily(project, labelOf(project), this.#environmentsByBaseId.get(project.id) ?? []);
  }
}
