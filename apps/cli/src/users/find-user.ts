import type { Api } from '../api/api';
import { isId } from '../api/api';
import { stop } from '../command-line/stopped';

export interface User {
  readonly id: string;
  readonly email: string;
  readonly name: string | null;
  readonly isAdmin: boolean;
}

/** Finds a user by email address or ID. Only system administrators can see all users. */
export async function findUser(api: Api, given: string): Promise<User> {
  if (isId(given)) return api.get<User>(`/v1/users/${given}`);
  const alike = await api.list<User>('/v1/users', { q: given });
  const found = alike.find(({ email }) => email.toLowerCase() === given.toLowerCase());
  return found ?? stop('failed', `User ${given} was not found. Run \`cg user list\` to see all users.`);
}
