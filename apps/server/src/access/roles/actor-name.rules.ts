import type { Caller } from '../../common/caller';
import type { StateView } from '../../storage/consensus/state/state';
import type { UserEntity } from '../users/user.entity';
import { isAdministratorId } from '../users/administrator.rules';
import { localPartOf } from '../users/user.rules';
import { users } from '../users/users.table';
import { roleOf } from './roles.permissions';
import { roleIn } from './role.rules';

/**
 * Returns the display name of a user who made a change in these projects. This is the email address if the reader could
 * also find it in the member list or audit log of one of the projects, and otherwise the part before the `@`. Returns
 * null for the system and for deleted users.
 */
export function actorName(
  state: StateView,
  reader: Caller,
  actorId: string | null,
  projectIds: readonly string[],
): string | null {
  const actor = actorId === null ? undefined : state.of(users).get(actorId);
  if (!actor) return null;
  const showsEmail = actor.id === reader.actorId || canSeeEmail(state, reader, actor, projectIds);
  // Do not use the self-chosen name, which would allow impersonation.
  return showsEmail ? actor.email : localPartOf(actor.email);
}

function canSeeEmail(
  state: StateView,
  reader: Caller,
  { id: actorId }: UserEntity,
  projectIds: readonly string[],
): boolean {
  // Only manage tokens can read the member list and the audit log, and they find the addresses there.
  if (reader.actorId === null || reader.token) return false;
  if (isAdministratorId(state, reader.actorId)) return true;
  return projectIds.some((projectId) => {
    const role = roleOf(state, reader, projectId);
    return role === 'admin' || (role !== null && roleIn(state, projectId, actorId) !== null);
  });
}
