import { isProductionName } from '@config-guardian/values';
import type { EntityManager } from 'typeorm';
import { reject } from '../../common/problems/rejected';
import { purgedProjectNameIn } from '../../common/problems/released-messages';
import type { KnownProject } from '../consensus/command.registry';
import type { AuditQuery } from './audit.dto';

const purgesSql = `SELECT subject_id AS id, project_id AS "loggedIn", summary FROM audit_records
  WHERE command = 'project.remove@1' AND outcome = 'applied'`;

/** The name of a purged project remains only in the audit log. */
export async function loadPurgedProjects(transaction: EntityManager): Promise<readonly KnownProject[]> {
  const purges = await transaction.query<{ id: string; loggedIn: string; summary: string }[]>(purgesSql);
  return purges.map(({ id, loggedIn, summary }) => ({
    id,
    parentId: loggedIn === id ? null : loggedIn,
    name: purgedProjectNameIn(summary) ?? id,
    isDeleted: true,
  }));
}

/** The projects and environments that exist or have existed. A name can belong to several, one after another. */
export class ProjectDirectory {
  readonly #projects: ReadonlyMap<string, KnownProject>;

  constructor(projects: readonly KnownProject[]) {
    this.#projects = new Map(projects.map((project) => [project.id, project]));
  }

  /** Returns `PROJECT` or `PROJECT/ENVIRONMENT` if the project is deleted. */
  formerNameOf(projectId: string): string | undefined {
    const project = this.#projects.get(projectId);
    return project?.isDeleted ? this.#fullNameOf(project) : undefined;
  }

  /** Returns the IDs that the filters select. Rejects an unknown name, which would look like an empty result. */
  select({ project: name, production }: Pick<AuditQuery, 'project' | 'production'>): readonly string[] {
    const named = [...this.#projects.values()].filter((project) => name === undefined || this.#isIn(project, name));
    if (name !== undefined && named.length === 0)
      reject('project-not-found', `The project ${JSON.stringify(name)} was not found. Check its name.`);
    const isProduction = (project: KnownProject): boolean =>
      project.parentId !== null && isProductionName(project.name);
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
