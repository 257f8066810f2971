import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { htmlPage, jsonError, nodeProblem, setUpGateway } from '../../../../test/support/http/gateway';
import { Progress } from '../terminal/progress';
import { resolveAccess } from './access';
import { Api } from './api';
import { SessionStore } from './session-store';

const gateway = setUpGateway();
const folder = mkdtempSync(join(tmpdir(), 'sessions-'));
const sessions = new SessionStore({ XDG_CONFIG_HOME: folder });
const tokens = { accessToken: 'access', refreshToken: 'refresh' };
afterAll(() => rmSync(folder, { recursive: true }));

async function logIn(expiresAt = Number.MAX_SAFE_INTEGER): Promise<Api> {
  await sessions.update('default', async () => ({ url: gateway.url, email: 'ada@example.com', expiresAt, ...tokens }));
  return new Api(resolveAccess({}, sessions, 'default'), new Progress());
}

it.each([
  [htmlPage(200), 'whether the proxy requires its own sign-in'],
  [jsonError(200), 'whether the proxy requires its own sign-in'],
  [htmlPage(204), 'whether the proxy requires its own sign-in'],
  [htmlPage(401), 'A proxy denied access'],
  [jsonError(401), 'A proxy denied access'],
  [htmlPage(413), "Raise the proxy's limit"],
  [htmlPage(502), 'A proxy got no response'],
])('names the proxy and keeps the session after %j', async (response, advice) => {
  gateway.response = response;
  const api = await logIn();
  await expect(api.get('/v1/projects')).rejects.toThrow(advice);
  await expect(api.change('DELETE', '/v1/projects/shop')).rejects.toThrow(advice);
  await expect(api.open({ method: 'GET', path: '/v1/cluster/backup' })).rejects.toThrow(advice);
  expect(sessions.get('default')).toMatchObject(tokens);
});

it.each([htmlPage(200), jsonError(200), jsonError(401)])('keeps the session if a refresh gets %j', async (response) => {
  gateway.response = response;
  const api = await logIn(0);
  await expect(api.get('/v1/projects')).rejects.toThrow(/Could not refresh your session: .* A proxy/);
  expect(sessions.get('default')).toMatchObject(tokens);
});

it("does not report a proxy's 404 as a missing resource", async () => {
  gateway.response = htmlPage(404);
  const api = await logIn();
  await expect(api.get('/v1/projects/shop')).rejects.toMatchObject({ status: 0, code: '' });
});

it("says that a write may have been applied after a proxy's server error", async () => {
  gateway.response = htmlPage(502);
  const api = await logIn();
  await expect(api.change('DELETE', '/v1/projects/shop')).rejects.toThrow('may have been applied');
});

it('deletes a session that a node rejects', async () => {
  gateway.response = nodeProblem(401, 'unauthenticated');
  const api = await logIn();
  await expect(api.open({ method: 'GET', path: '/v1/projects' })).rejects.toThrow('Your session has ended');
  expect(sessions.get('default')).toBeUndefined();
});
