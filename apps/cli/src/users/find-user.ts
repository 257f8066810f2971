import type { Api } from '../api/api';
import { isId } from '../api/api';
import { stop } from '../command-line/command-error';

export interface User {
  readonly id: string;
  readonly email: string;
  readonly name: string | null;
  readonly isAdmin: boolean;
}

/** Finds a user by email address or ID. Only system administrators can see all users. */
export async function findUser(api: Api, emailOrId: string): Promise<User> {
  if (isId(emailOrId)) return api.get<User>(`/v1/users/${emailOrId}`);
  const candidates = await api.list<User>('/v1/users', { q: emailOrId });
  const found = candidates.find(({ email }) => email.toLowerCase() === emailOrId.toLowerCase());
  return found ?? stop('failed', `User ${emailOrId} was not found. Run \`cg user list\` to see all users.`);
}
