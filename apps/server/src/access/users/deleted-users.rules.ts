import type { Caller } from '../../common/caller';
import { deletedRows, findDeleted } from '../../storage/consensus/deletions/deletion.rules';
import type { StateView } from '../../storage/consensus/state/state';
import { localPartOf } from './user.rules';
import { requireActor } from './users.permissions';
import { formerUsers, users } from './users.table';

/** Returns undefined unless the user is deleted and not erased. */
export const formerEmailOf = (state: StateView, userId: string): string | undefined =>
  findDeleted(state, users, userId)?.deletion.name ?? state.of(formerUsers).get(userId)?.email;

/** A deleted user is in no member list, so only system administrators see the whole email address. */
export function nameDeletedUsers(state: StateView, reader: Caller, userIds: readonly string[]) {
  const showsEmail = !reader.token && requireActor(state, reader).isAdmin;
  return userIds.flatMap((id) => {
    const email = formerEmailOf(state, id);
    return email === undefined ? [] : { id, name: showsEmail ? email : localPartOf(email) };
  });
}

/** An address is free after a deletion, so several deleted users may have had it. */
export function* deletedUserIdsOf(state: StateView, email: string): Generator<string> {
  for (const { deletion } of deletedRows(state, users)) if (deletion.name === email) yield deletion.id;
  for (const user of state.of(formerUsers).all()) if (user.email === email) yield user.id;
}
