import { shorten } from '@config-guardian/values';
import {
  listedApproversOf,
  protectionOf,
  groupOf,
  teamIdOf,
  userIdOf,
} from '../../../access/projects/protection.rules';
import { teams } from '../../../access/roles/teams.table';
import { users } from '../../../access/users/users.table';
import { visibleCharacter } from '../../../common/http/validation/is-name';
import type { StateView } from '../../../storage/consensus/state/state';
import { rejectField } from '../../changesets/body-fields';

const groupNamePattern = /^\P{Cc}{1,250}$/u;

/** Validates a protection's `approvers`, and returns them as they are stored: `user:ID`, `team:ID` or `group:NAME`. */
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
  const team = teamIdOf(entry);
  if (team !== undefined) return parseTeam(state, team, pointer);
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
    `${JSON.stringify(shorten(entry, 100))} is not a user. Give the email address of an account, user:ID, team:NAME or group:NAME`,
  );
}

function parseTeam(state: StateView, idOrName: string, pointer: string): string {
  const team = state.of(teams).get(idOrName) ?? state.of(teams).find('name', idOrName);
  if (team) return `team:${team.id}`;
  return rejectField(pointer, `${JSON.stringify(shorten(idOrName, 100))} is not a team. Give its exact name or its ID`);
}
