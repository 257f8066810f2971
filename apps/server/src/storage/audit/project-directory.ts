import { isProductionName } from '@config-guardian/values';
import { reject } from '../../common/problems/rejected';
import type { KnownProject } from '../consensus/command.registry';
import type { AuditQuery } from './audit.dto';

/** The projects and environments that exist or have existed. A name can belong to several, one after another. */
export class ProjectDirectory {
  readonly #projects: ReadonlyMap<string, KnownProject>;

  constructor(
    projects: readonly KnownProject[],
    /** These environments count as production whatever their name is now. */
    private readonly formerProductionIds: ReadonlySet<string> = new Set(),
  ) {
    this.#projects = new Map(projects.map((project) => [project.id, project]));
  }

  /** Returns `PROJECT` or `PROJECT/ENVIRONMENT` if the project is deleted. */
  formerNameOf(projectId: string): string | undefined {
    const project = this.#projects.get(projectId);
    return project?.isDeleted ? this.#fullNameOf(project) : undefined;
  }

  /** Returns undefined unless the project is an environment. */
  parentIdOf(projectId: string): string | undefined {
    return this.#projects.get(projectId)?.parentId ?? undefined;
  }

  /** Returns the IDs that the filters select. Rejects an unknown name, which would look like an empty result. */
  select({ project: name, production }: Pick<AuditQuery, 'project' | 'production'>): readonly string[] {
    const named = [...this.#projects.values()].filter((project) => name === undefined || this.#isIn(project, name));
    if (name !== undefined && named.length === 0)
      reject('project-not-found', `The project ${JSON.stringify(name)} was not found. Check its name.`);
    const isProduction = (project: KnownProject): boolean =>
      project.parentId !== null && (isProductionName(project.name) || this.formerProductionIds.has(project.id));
    return (production ? named.filter(isProduction) : named).map(({ id }) => id);
  }

  /** A project's name or ID also selects its environments. */
  #isIn(project: KnownProject, nameOrId: string): boolean {
    const parent = this.#parentOf(project);
    return [project.id, this.#fullNameOf(project), parent?.id, parent?.name].includes(nameOrId);
  }

  #fullNameOf(project: KnownProject): string {
    const parent = this.#parentOf(project);
    return parent ? `${parent.name}/${project.name}` : project.name;
  }

  #parentOf({ parentId }: KnownProject): KnownProject | undefined {
    return parentId === null ? undefined : this.#projects.get(parentId);
  }
}
