import { mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type * as ApiTokens from '../../apps/server/src/access/auth/api-token';
import { mintApiToken } from '../../apps/server/src/access/auth/api-token';
import { newestClusterVersion } from '../../apps/server/src/common/release';
import { fastDirectory } from '../support/postgres/postgres-directory';
import { describeUnless } from '../support/runner/skip-reasons';
import { buildRelease, releasedBuilds, withoutRelease } from './builds/released-build';
import { withCluster } from './processes/cluster-of-processes';
import type { ClusterOfProcesses } from './processes/cluster-of-processes';
import { upgrade, waitForVersion } from './rollouts/mixed-builds';
import { hangTimeoutMs } from './timeout';

/** The last release that can neither keep a copy nor create an audit token. */
const release = '0.8.0';
const variables = { SECRETS_KEYS: `a:${'a'.repeat(32)}` };

type Request = readonly [method: string, path: string, body?: object];

/** Returns the ID of a project that has linked the config `kafka`, which uses a secret. */
async function aConsumer({ admin }: ClusterOfProcesses): Promise<string> {
  const idOf = async (path: string, body: object): Promise<string> =>
    String((await admin.do('POST', path, body))['id']);
  const ownerId = await idOf('/v1/projects', { name: 'platform' });
  const consumerId = await idOf('/v1/projects', { name: 'checkout' });
  const schemaId = await idOf('/v1/schemas', { name: 'kafka', content: {} });
  await admin.do('PUT', `/v1/projects/${ownerId}/secrets/login`, { value: 'hunter2' });
  await admin.do('POST', `/v1/projects/${ownerId}/configs`, { key: 'kafka', schemaId, content: { $secret: 'login' } });
  await admin.do('PUT', `/v1/projects/${ownerId}/shares/kafka/${consumerId}`);
  await admin.do('PUT', `/v1/projects/${consumerId}/links/kafka`, { sourceProjectId: ownerId });
  return consumerId;
}

/** Returns the audit token that it creates after the upgrade. */
async function upgradeAndKeep(cluster: ClusterOfProcesses): Promise<string> {
  const { admin, nodes } = cluster;
  await waitForVersion(cluster, releasedBuilds[release].clusterVersion);
  const consumerId = await aConsumer(cluster);
  const userId = String((await admin.do('GET', '/v1/auth/me'))['id']);
  const keeping: Request = ['DELETE', `/v1/projects/${consumerId}/links/kafka?keep=true&confirm=true`];
  const tokenCreation: Request = ['POST', `/v1/users/${userId}/tokens`, { name: 'auditor', scope: 'audit' }];
  const configPath = `/v1/projects/${consumerId}/configs/kafka`;
  const sendTo = ({ url }: { readonly url: string }, ...[method, path, body]: Request) =>
    admin.send(url, method, path, { body, timeoutMs: hangTimeoutMs });

  const [oldNode, ...newNodes] = nodes;
  for (const node of newNodes) {
    await upgrade(node);
    await cluster.waitForConvergence();
  }
  for (const request of [keeping, tokenCreation]) {
    for (const node of newNodes)
      expect(await sendTo(node, ...request)).toMatchObject({ status: 503, body: { code: 'cluster-upgrading' } });
    // The old node must not ignore what it does not know, and delete the copy or create an unrestricted token.
    expect(await sendTo(oldNode!, ...request)).toMatchObject({ status: 400, body: { code: 'validation-failed' } });
  }
  expect(await sendTo(oldNode!, 'GET', '/v1/access-review')).toMatchObject({ body: { code: 'route-not-found' } });
  expect(await sendTo(oldNode!, 'GET', '/v1/audit?production=true')).toMatchObject({ status: 400 });
  expect(await admin.do('GET', configPath)).toMatchObject({ version: 1, source: { version: 1 } });
  expect(await admin.do('GET', `/v1/users/${userId}/tokens`)).toMatchObject({ items: [] });
  await cluster.waitForConvergence();

  await upgrade(oldNode!);
  await waitForVersion(cluster, newestClusterVersion);
  await admin.do(...keeping);
  const token = String((await admin.do(...tokenCreation))['token']);
  // The restarted node loads the kept config and the token from its database.
  await cluster.waitForConvergence();
  await upgrade(oldNode!);
  await cluster.waitForConvergence();
  for (const node of nodes) {
    const kept = await sendTo(node, 'GET', configPath);
    expect(kept).toMatchObject({ body: { version: 2 } });
    expect(kept).not.toHaveProperty('body.source');
    const statusOf = async (path: string): Promise<number> =>
      (await fetch(node.url + path, { headers: { authorization: `Bearer ${token}` } })).status;
    expect([await statusOf('/v1/access-review'), await statusOf(configPath)]).toEqual([200, 403]);
  }
  return token;
}

describeUnless(withoutRelease(release), `keeping a copy and audit tokens wait for the last node of ${release}`, () => {
  let directory: string;
  let releasedServer: string;
  beforeAll(() => {
    directory = mkdtempSync(join(fastDirectory(), 'config-guardian-builds-'));
    releasedServer = buildRelease(release, directory);
  });
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  it(
    'and work once it is upgraded',
    () =>
      withCluster({ size: 3, variables, entryOf: () => releasedServer }, async (cluster) => {
        const auditToken = await upgradeAndKeep(cluster);
        // Even with the token's row in its database, the release would never look it up.
        const released = createRequire(releasedServer)('./access/auth/api-token') as typeof ApiTokens;
        expect([mintApiToken(), auditToken].map(released.isApiToken)).toEqual([true, false]);
      }),
    2 * hangTimeoutMs,
  );
});
