import { join } from 'node:path';
import { recordedUsers } from '../released/recorded-users';
import { Release, variablesAt } from '../released/release';
import { releaseNames } from '../released/release-names';
import { ApiClient } from '../support/api-client';
import { eventually } from '../support/eventually';
import { NodeProcess } from '../support/node-process';
import { temporaryDirectory } from '../support/postgres-directory';
import { SharedReplicas } from '../support/shared-replicas';

const releases = releaseNames
  .map((name) => new Release(name))
  .filter(({ pendingChanges }) => pendingChanges.length > 0);

describe.each(releases)('scheduled and temporary changes stored by release $name', (release) => {
  const lastDueAt = Math.max(...release.pendingChanges.map(({ dueAt }) => Date.parse(dueAt)));
  const variables = variablesAt(new Date(lastDueAt).toISOString(), release.secretsKeys);
  const directory = temporaryDirectory();
  let node: NodeProcess | undefined;
  let replicas: SharedReplicas | undefined;
  afterAll(async () => {
    await node?.kill();
    await replicas?.close();
    directory.remove();
  });

  async function expectChangesMade(url: string): Promise<void> {
    const admin = new ApiClient(url);
    await admin.logIn(recordedUsers.admin.email, recordedUsers.admin.password);
    for (const { requestId, projectId, key, state, content } of release.pendingChanges) {
      await eventually(
        `the change request for ${key} is ${state}`,
        async () => (await admin.call('GET', `/v1/requests/${requestId}`))['state'] === state,
      );
      expect((await admin.call('GET', `/v1/projects/${projectId}/configs/${key}`))['content']).toEqual(content);
    }
  }

  it('are published and expire when they are due', async () => {
    const dataDir = join(directory.path, 'data');
    release.unpackTo(dataDir);
    node = await NodeProcess.on(dataDir, variables);
    await node.start();
    await expectChangesMade(node.url);
  });

  it('are published and expire after a restore into a shared database', async () => {
    replicas = await SharedReplicas.start(1, variables);
    const url = replicas.nodes[0]?.url ?? '';
    await release.restoreInto(url);
    await expectChangesMade(url);
  });
});
