import type { ApiSchemas } from '../../api/api-schemas';
import type { Api } from '../../api/api';
import { isId } from '../../api/api';
import { abortCommand } from '../../terminal/command-error';

export type User = ApiSchemas['UserDto'];

/** Finds a user by email address or ID. Only system administrators can see all users. */
export async function findUser(api: Api, emailOrId: string): Promise<User> {
  if (isId(emailOrId)) return api.get<User>(`/v1/users/${emailOrId}`);
  const candidates = await api.list<User>('/v1/users', { q: emailOrId });
  const user = candidates.find(({ email }) => email.toLowerCase() === emailOrId.toLowerCase());
  return user ?? abortCommand('failed', `User ${emailOrId} was not found. Run \`cg user list\` to see all users.`);
}
