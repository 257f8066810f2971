import { findNameProblem } from '@config-guardian/values';
import { reject } from '../../common/problems/rejected';
import type { StateView } from '../../storage/consensus/state/state';
import { environments, projects } from './projects.table';

interface RequestedName {
  /** The base project of an environment, or null for a project. */
  readonly parentId: string | null;
  readonly name: string;
}

/**
 * Earlier releases accepted any name, so `admit` calls this, and `apply` must not. A name in use passes: its owner may
 * keep it, and others get `name-taken`, on which repeatable scripts rely.
 */
export function requireUnambiguousName(state: StateView, { parentId, name }: RequestedName): void {
  const message = findNameProblem({ name, isEnvironment: parentId !== null });
  const owner =
    parentId === null ? state.of(projects).find('name', name) : state.of(environments).find('name', parentId, name);
  if (message !== undefined && !owner) reject('validation-failed', { errors: [{ pointer: '/name', message }] });
}
