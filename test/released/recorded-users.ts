import { ApiClient } from '../support/http/api-client';

/** The users in the recorded data. The recorded requests are sent as them. */
export const recordedUsers = {
  admin: { email: 'admin@example.com', password: 'the first administrator' },
  olga: { email: 'olga@example.com', password: 'Пароль Ольги, длинный' },
} as const;
export type RecordedUser = keyof typeof recordedUsers;

/** Logs in and returns the Authorization header value. */
export async function logIn(url: string, person: RecordedUser): Promise<string> {
  const response = await fetch(`${url}/v1/auth/login`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(recordedUsers[person]),
  });
  if (!response.ok) throw new Error(`${person} cannot log in: ${await response.text()}`);
  return `Bearer ${((await response.json()) as { accessToken: string }).accessToken}`;
}

export async function logInAs(url: string, user: RecordedUser): Promise<ApiClient> {
  const client = new ApiClient(url);
  await client.logIn(recordedUsers[user].email, recordedUsers[user].password);
  return client;
}
