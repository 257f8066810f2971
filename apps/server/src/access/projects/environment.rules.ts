import { reject } from '../../common/problems/rejected';
import type { StateView } from '../../storage/consensus/state/state';
import type { EnvironmentEntity } from './environment.entity';
import { environments } from './projects.table';

/**
 * Environments per project are limited, because each has a copy of the base project's roles, and revoking a role must
 * visit all of them.
 */
export const maxEnvironments = 50;

/** Returns undefined if the project is not an environment. */
export const environmentOf = (state: StateView, projectId: string): EnvironmentEntity | undefined =>
  state.of(environments).get(projectId);

export const environmentsOf = (state: StateView, parentId: string): Iterable<EnvironmentEntity> =>
  state.of(environments).list('byParent', [parentId]);

/**
 * In the `projects` table, an environment's name starts with a space. Project names are trimmed, so the two cannot
 * collide.
 */
export const toStoredEnvironmentName = (parentId: string, name: string): string => ` ${parentId} ${name}`;

const storedNamePattern = /^ ([^ ]+) (.*)$/su;

/**
 * A project's name and base project. They are derived from the project's row alone, because the project may already be
 * deleted when the server responds to a retried request.
 */
export interface ProjectIdentity {
  readonly name: string;
  readonly parentId: string | null;
  readonly environment: string | null;
}

export function parseProjectName({ name }: { readonly name: string }): ProjectIdentity {
  const [, parentId, environment] = storedNamePattern.exec(name) ?? [];
  if (parentId === undefined || environment === undefined) return { name, parentId: null, environment: null };
  return { name: environment, parentId, environment };
}

/** Environment names are unique within their base project. */
export function requireFreeEnvironmentName(
  state: StateView,
  parentId: string,
  name: string,
  exceptProjectId?: string,
): void {
  const existing = state.of(environments).find('name', parentId, name);
  if (existing && existing.projectId !== exceptProjectId)
    reject('name-taken', 'The project already has an environment with this name.');
}
