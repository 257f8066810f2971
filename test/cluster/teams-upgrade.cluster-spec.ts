import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { newestClusterVersion } from '../../apps/server/src/common/release';
import { fastDirectory } from '../support/postgres/postgres-directory';
import { describeUnless } from '../support/runner/skip-reasons';
import { buildRelease, releasedBuilds, withoutRelease } from './builds/released-build';
import { withCluster } from './processes/cluster-of-processes';
import type { ClusterOfProcesses } from './processes/cluster-of-processes';
import { upgrade, waitForVersion } from './rollouts/mixed-builds';
import { hangTimeoutMs } from './timeout';

/** The last release without teams, `like`, delegation and manage tokens. */
const release = '0.7.0';

type Request = readonly [method: string, path: string, body?: object];

interface Ids {
  readonly userId: string;
  readonly projectId: string;
  readonly productionId: string;
}

const teamCreation: Request = ['POST', '/v1/teams', { name: 'sre' }];

/** Returns one request for each new feature, in an order in which all of them succeed. */
const newRequests = ({ userId, projectId, productionId }: Ids, teamId: string): readonly Request[] => [
  ['PUT', `/v1/teams/${teamId}/members/${userId}`],
  ['POST', `/v1/projects/${projectId}/team-roles`, { teamId, role: 'editor', allEnvironments: true }],
  ['PUT', `/v1/projects/${productionId}/protection`, { approvals: 1, approvers: [`team:${teamId}`] }],
  ['PUT', `/v1/projects/${projectId}/delegation`, { adminsCopyProject: true, editorsCreateConfigs: true }],
  ['POST', `/v1/projects/${projectId}/environments`, { name: 'production-eu', like: productionId }],
  ['POST', '/v1/projects', { name: 'checkout', like: projectId }],
  ['POST', `/v1/users/${userId}/tokens`, { name: 'pipeline', scope: 'manage' }],
];

async function upgradeAndUseTeams(cluster: ClusterOfProcesses): Promise<void> {
  const { admin, nodes } = cluster;
  const idOf = async (...[method, path, body]: Request): Promise<string> =>
    String((await admin.do(method, path, body))['id']);
  await waitForVersion(cluster, releasedBuilds[release].clusterVersion);
  const userId = await idOf('GET', '/v1/auth/me');
  const projectId = await idOf('POST', '/v1/projects', { name: 'template' });
  const productionId = await idOf('POST', `/v1/projects/${projectId}/environments`, { name: 'production' });
  const ids = { userId, projectId, productionId };

  const [oldNode, ...newNodes] = nodes;
  for (const node of newNodes) {
    await upgrade(node);
    await cluster.waitForConvergence();
  }
  // Released commands that now read the tables of teams must still give all nodes the same state.
  const staging = await admin.send(newNodes[0]!.url, 'POST', `/v1/projects/${projectId}/environments`, {
    body: { name: 'staging' },
    timeoutMs: hangTimeoutMs,
  });
  expect(staging).toMatchObject({ status: 201 });
  for (const [method, path, body] of [teamCreation, ...newRequests(ids, 'any-team')]) {
    const sendTo = async ({ url }: { readonly url: string }) => ({
      path,
      ...(await admin.send(url, method, path, { body, timeoutMs: hangTimeoutMs })),
    });
    for (const node of newNodes)
      expect(await sendTo(node)).toMatchObject({ path, status: 503, body: { code: 'cluster-upgrading' } });
    // The old node must not ignore a field that it does not know, and create something weaker instead.
    const code = expect.stringMatching(/^(route-not-found|validation-failed)$/);
    expect(await sendTo(oldNode!)).toMatchObject({ path, body: { code } });
  }
  await cluster.waitForConvergence();

  await upgrade(oldNode!);
  await waitForVersion(cluster, newestClusterVersion);
  const teamId = await idOf(...teamCreation);
  for (const [method, path, body] of newRequests(ids, teamId)) await admin.do(method, path, body);

  // The restarted node loads the new tables from its database.
  await cluster.waitForConvergence();
  await upgrade(oldNode!);
  await cluster.waitForConvergence();
  for (const { url } of nodes) {
    const reply = await admin.send(url, 'GET', `/v1/teams/${teamId}`, { timeoutMs: hangTimeoutMs });
    const roles = ['checkout', 'template'].flatMap((base) => [
      { projectName: base },
      ...['production', 'production-eu', 'staging'].map((projectName) => ({ projectName, parentName: base })),
    ]);
    expect(reply).toMatchObject({ status: 200, body: { members: [{ userId }], roles } });
  }
}

describeUnless(withoutRelease(release), `teams and self-service wait for the last node of ${release}`, () => {
  let directory: string;
  let releasedServer: string;
  beforeAll(() => {
    directory = mkdtempSync(join(fastDirectory(), 'config-guardian-builds-'));
    releasedServer = buildRelease(release, directory);
  });
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  it(
    'and work once it is upgraded',
    () => withCluster({ size: 3, entryOf: () => releasedServer }, upgradeAndUseTeams),
    2 * hangTimeoutMs,
  );
});
