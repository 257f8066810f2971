import type { Caller } from '../../common/caller';
import type { StateView } from '../../storage/consensus/state/state';
import { ssoNameOf } from '../users/accounts.table';
import { projectsWithRole, visibleProjectIds } from './roles.permissions';

interface Person {
  readonly id: string;
  readonly name: string;
}

/**
 * Returns the SSO display names of these users. The reader sees only users who have a role in one of the reader's
 * projects. System administrators see all users.
 */
export function findDisplayNames(state: StateView, reader: Caller, userIds: readonly string[]): readonly Person[] {
  const namedUsers = userIds.flatMap((id) => {
    const name = ssoNameOf(state, id);
    return name === undefined ? [] : { id, name };
  });
  if (namedUsers.length === 0) return [];
  const visibleIds = visibleProjectIds(state, reader);
  if (visibleIds === null) return namedUsers;
  const readerProjects = new Set(visibleIds);
  const sharesProject = (userId: string): boolean => {
    for (const projectId of projectsWithRole(state, userId)) if (readerProjects.has(projectId)) return true;
    return false;
  };
  return namedUsers.filter(({ id }) => id === reader.actorId || sharesProject(id));
}
