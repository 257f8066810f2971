import { shorten } from '@config-guardian/values';
import { listedApproversOf, protectionOf, groupOf, userIdOf } from '../../../access/projects/protection.rules';
import { users } from '../../../access/users/users.table';
import { visibleCharacter } from '../../../common/http/validation/is-name';
import type { StateView } from '../../../storage/consensus/state/state';
import { rejectField } from '../input/body-fields';

const groupNamePattern = /^\P{Cc}{1,250}$/u;

/** Validates the `approvers` of a protection, and returns them as they are stored: `user:ID` or `group:NAME`. */
export function parseApprovers(state: StateView, projectId: string, input: readonly unknown[]): readonly string[] {
  const current = listedApproversOf(protectionOf(state, projectId));
  const approvers = input.map((entry, position) => {
    const pointer = `/approvers/${position}`;
    if (typeof entry !== 'string') return rejectField(pointer, 'must be a string');
    // Clients send back the list that they read, which may name a user who has since been deleted.
    return current.includes(entry) ? entry : parseApprover(state, entry, pointer);
  });
  return [...new Set(approvers)];
}

function parseApprover(state: StateView, entry: string, pointer: string): string {
  const group = groupOf(entry);
  if (group !== undefined) {
    const isValid = groupNamePattern.test(group) && visibleCharacter.test(group);
    return isValid ? entry : rejectField(pointer, 'must name a group with 1 to 250 printable characters');
  }
  const userId = userIdOf(entry);
  const user = userId === undefined ? state.of(users).find('email', entry.toLowerCase()) : state.of(users).get(userId);
  if (user) return `user:${user.id}`;
  return rejectField(
    pointer,
    `${JSON.stringify(shorten(entry, 100))} is not a user. Give the email address of an account, user:ID or group:NAME`,
  );
}
