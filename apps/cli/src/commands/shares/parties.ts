// Turns the names on the command line into projects. A user often has a role at only one end of a link.
import { type Project, findProject, labelOf, listVisibleProjects, qualifiedName } from '../../api/find-project';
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
  const environments = await environmentsBelow(context, project, {});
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

/** Returns undefined unless the user has a role in a project with this name or ID. */
export async function findVisibleProject({ api }: Context, name: string): Promise<Project | undefined> {
  const isVisible = (await listVisibleProjects(api)).some(
    (project) => project.id === name || labelOf(project) === name,
  );
  // `findProject` rejects a name that is ambiguous.
  return isVisible ? findProject(api, name) : undefined;
}

/** An ID needs no role in the project. */
export async function findPartyById(context: Context, id: string): Promise<Party> {
  const project = await findVisibleProject(context, id);
  if (!project) return { id, label: id, environment: null };
  return {
    id,
    label: await qualifiedName(context.api, project),
    environment: project.environment,
    isProtected: project.isProtected,
  };
}
