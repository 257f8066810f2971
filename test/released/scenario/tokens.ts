import { ApiClient } from '../../support/http/api-client';
import { eventually } from '../../support/common/eventually';
import { logInAs } from '../recorded-users';
import type { SeededBasics } from './basics';
import type { Seeder } from './seeder';

interface CreatedToken {
  readonly id: string;
  readonly token: string;
}

const createToken = (client: ApiClient, userId: string, body: object): Promise<CreatedToken> =>
  client.call('POST', `/v1/users/${userId}/tokens`, body);

/** Sends a request with an API token. */
export async function sendWithToken<Body>(
  url: string,
  token: string,
  method: string,
  path: string,
  body?: unknown,
): Promise<Body> {
  const headers = { authorization: `Bearer ${token}`, 'if-match': '*' };
  const { status, body: responseBody } = await new ApiClient(url).send<Body>(method, path, body, headers);
  if (status >= 300) throw new Error(`${method} ${path} with a token: ${status} ${JSON.stringify(responseBody)}`);
  return responseBody;
}

/** Seeds an API token that expires after a day. Runs two days before the rest of the scenario. */
export async function seedOneDayToken({ admin }: Seeder): Promise<string> {
  const { id } = await admin.call<{ id: string }>('GET', '/v1/auth/me');
  const { token } = await createToken(admin, id, { name: 'only for a day', expiresInDays: 1 });
  await sendWithToken(admin.url, token, 'GET', '/v1/auth/me');
  await untilUsesAreRecorded(admin, id, 1);
  return token;
}

/** Seeds API tokens for two users: restricted, unrestricted, revoked, for backups and for audits. Returns their values. */
export async function seedTokens(
  seeder: Seeder,
  { admin: adminId, olga: olgaId }: SeededBasics,
  teaHouse: string,
): Promise<readonly string[]> {
  const { admin } = seeder;
  const { url } = admin;
  const pipeline = await createToken(admin, adminId, {
    name: 'deploy "from CI"',
    expiresInDays: 30,
    projectId: teaHouse,
    role: 'editor',
  });
  const reader = await createToken(admin, adminId, { name: 'читатель 📖', role: 'viewer' });
  const revoked = await createToken(admin, adminId, { name: 'revoked' });
  const backups = await createToken(admin, adminId, { name: 'backups', scope: 'backup' });
  const audits = await createToken(admin, adminId, { name: 'audits', scope: 'audit' });
  const olga = await logInAs(url, 'olga');
  const olgasToken = await createToken(olga, olgaId, { name: 'a script of Olga', expiresInDays: 365 });

  await sendWithToken(url, pipeline.token, 'PUT', `/v1/projects/${teaHouse}/configs/menu`, {
    content: 'by a pipeline',
  });
  const { version } = await admin.call<{ version: number }>('GET', `/v1/projects/${teaHouse}/configs/menu`);
  seeder.recordVersions([{ projectId: teaHouse, key: 'menu', version }]);
  for (const { token } of [reader, revoked, olgasToken]) await sendWithToken(url, token, 'GET', '/v1/projects');
  await sendWithToken(url, audits.token, 'GET', '/v1/access-review');
  await untilUsesAreRecorded(admin, adminId, 5);
  await untilUsesAreRecorded(admin, olgaId, 1);
  await seeder.change('DELETE', `/v1/users/${adminId}/tokens/${revoked.id}`);
  return [pipeline, reader, revoked, backups, audits, olgasToken].map(({ token }) => token);
}

/** The node records a token's last-used date after a short delay. */
export const untilUsesAreRecorded = (admin: ApiClient, userId: string, tokens: number): Promise<true> =>
  eventually('the use of each token is recorded', async () => {
    const path = `/v1/users/${userId}/tokens`;
    const { items } = await admin.call<{ items: readonly { lastUsedOn: string | null }[] }>('GET', path);
    return items.filter(({ lastUsedOn }) => lastUsedOn !== null).length === tokens;
  });
