import type { ApiSchemas } from '../../api/api-schemas';
import { type Api, isId } from '../../api/api';
import { abortCommand } from '../../terminal/command-error';

export type User = ApiSchemas['UserDto'];

/** Finds a user by email address or ID. Only system administrators can see all users. */
export async function findUser(api: Api, emailOrId: string): Promise<User> {
  if (isId(emailOrId)) return api.get<User>(`/v1/users/${emailOrId}`);
  const candidates = await api.list<User>('/v1/users', { q: emailOrId });
  const user = candidates.find(({ email }) => email.toLowerCase() === emailOrId.toLowerCase());
  return user ?? abortCommand('failed', `User ${emailOrId} was not found. Run \`cg user list\` to see all users.`);
}

/** A few searches are faster than listing all users. */
const maxSearches = 5;

/** Finds all users before the caller changes anything, so that a mistyped address has no effect. */
export async function findUsers(api: Api, emailsOrIds: readonly string[]): Promise<readonly User[]> {
  const listed = emailsOrIds.length > maxSearches ? await api.list<User>('/v1/users') : [];
  const usersByName = new Map(
    listed.flatMap((user) => [[user.id, user] as const, [user.email.toLowerCase(), user] as const]),
  );
  const users: User[] = [];
  for (const name of emailsOrIds) users.push(usersByName.get(name.toLowerCase()) ?? (await findUser(api, name)));
  return users;
}
