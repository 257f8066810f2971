import { ApiClient } from '../../support/api-client';
import { eventually } from '../../support/eventually';
import { people } from '../people';
import type { ToldFirst } from './first-routes';
import type { Storyteller } from './storyteller';

interface MadeToken {
  readonly id: string;
  readonly token: string;
}

const makeToken = (client: ApiClient, userId: string, body: object): Promise<MadeToken> =>
  client.ask('POST', `/v1/users/${userId}/tokens`, body);

/** Sends a request with an API token. */
async function useToken(url: string, token: string, method: string, path: string, body?: unknown): Promise<void> {
  const headers = { authorization: `Bearer ${token}`, 'if-match': '*' };
  const { status, body: answer } = await new ApiClient(url).send(method, path, body, headers);
  if (status >= 300) throw new Error(`${method} ${path} with a token: ${status} ${JSON.stringify(answer)}`);
}

/** Seeds an API token that expires after a day. Runs two days before the rest of the scenario. */
export async function tellTokenOfOneDay({ admin }: Storyteller): Promise<string> {
  const { id } = await admin.ask<{ id: string }>('GET', '/v1/auth/me');
  const { token } = await makeToken(admin, id, { name: 'only for a day', expiresInDays: 1 });
  await useToken(admin.url, token, 'GET', '/v1/auth/me');
  await untilUsesAreNoted(admin, id, 1);
  return token;
}

/** Seeds API tokens for two users: restricted, unrestricted and revoked. Returns the token values. */
export async function tellTokens(
  teller: Storyteller,
  { admin: adminId, olga: olgaId }: ToldFirst,
  teaHouse: string,
): Promise<readonly string[]> {
  const { admin } = teller;
  const { url } = admin;
  const pipeline = await makeToken(admin, adminId, {
    ...{ name: 'deploy "from CI"', expiresInDays: 30, projectId: teaHouse, role: 'editor' },
  });
  const reader = await makeToken(admin, adminId, { name: 'читатель 📖', role: 'viewer' });
  const revoked = await makeToken(admin, adminId, { name: 'revoked' });
  const olga = new ApiClient(url);
  await olga.logIn(people.olga.email, people.olga.password);
  const hers = await makeToken(olga, olgaId, { name: 'a script of Olga', expiresInDays: 365 });

  await useToken(url, pipeline.token, 'PUT', `/v1/projects/${teaHouse}/configs/menu`, { content: 'by a pipeline' });
  const { version } = await admin.ask<{ version: number }>('GET', `/v1/projects/${teaHouse}/configs/menu`);
  teller.note([{ projectId: teaHouse, key: 'menu', version }]);
  for (const { token } of [reader, revoked, hers]) await useToken(url, token, 'GET', '/v1/projects');
  await untilUsesAreNoted(admin, adminId, 4);
  await untilUsesAreNoted(admin, olgaId, 1);
  await teller.change('DELETE', `/v1/users/${adminId}/tokens/${revoked.id}`);
  return [pipeline, reader, revoked, hers].map(({ token }) => token);
}

/** The node records a token's last-used date after a short delay. */
const untilUsesAreNoted = (admin: ApiClient, userId: string, tokens: number): Promise<true> =>
  eventually('the use of each token is recorded', async () => {
    const path = `/v1/users/${userId}/tokens`;
    const { items } = await admin.ask<{ items: readonly { lastUsedOn: string | null }[] }>('GET', path);
    return items.filter(({ lastUsedOn }) => lastUsedOn !== null).length === tokens;
  });
