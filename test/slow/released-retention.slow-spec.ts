import { join } from 'node:path';
import { recordedUsers } from '../released/recorded-users';
import { Release } from '../released/release';
import { releaseNames } from '../released/release-names';
import { ApiClient } from '../support/api-client';
import { eventually } from '../support/eventually';
import { NodeProcess } from '../support/node-process';
import { temporaryDirectory } from '../support/postgres-directory';

const timeoutMs = 240_000;

interface Page<Item> {
  readonly items: readonly Item[];
}

describe.each(releaseNames)('release %s', (name) => {
  const release = new Release(name);
  const directory = temporaryDirectory();
  let node: NodeProcess | undefined;
  afterEach(() => node?.kill());
  afterAll(() => directory.remove());

  it.each(['data directory', 'backup'])(
    'has a %s that can be pruned',
    async (source) => {
      const dataDir = join(directory.path, source.replace(' ', '-'));
      if (source !== 'backup') release.unpackTo(dataDir);
      node = await NodeProcess.on(dataDir, release.variables);
      await node.start(timeoutMs);
      if (source === 'backup') await release.restoreInto(node.url);
      const admin = new ApiClient(node.url);
      await admin.logIn(recordedUsers.admin.email, recordedUsers.admin.password);
      const list = async <Item>(path: string) => (await admin.call<Page<Item>>('GET', path)).items;

      const projects = (await list<{ id: string }>('/v1/projects?limit=200')).map(({ id }) => `/v1/projects/${id}`);
      const configs: string[] = [];
      for (const project of projects)
        for (const { key, version } of await list<{ key: string; version: number }>(`${project}/configs?limit=200`))
          if (version > 1) configs.push(`${project}/configs/${key}`);
      const web = configs.find((path) => path.endsWith('/web')) ?? '';
      const before = await admin.call('GET', web);
      await admin.call('GET', `${web}/revisions/1`);

      // The first attempts may come before the cluster version is raised.
      for (const project of projects)
        await eventually(
          async () => (await admin.send('PUT', `${project}/retention`, { versions: 1, days: 0 })).status === 200,
        );
      await eventually(
        'version 1 is pruned',
        async () => (await admin.send('GET', `${web}/revisions/1`)).status === 410,
      );

      expect(await admin.call('GET', web)).toEqual(before);
      for (const config of configs)
        expect((await list(`${config}/revisions?changes=true`))[0]).not.toHaveProperty('contentRemoved');
      for (const { id } of await list<{ id: string }>('/v1/requests')) await admin.call('GET', `/v1/requests/${id}`);
      await admin.call('GET', '/v1/activity');
      expect(await admin.call('GET', '/v1/audit/verify')).toMatchObject({ valid: true });
    },
    2 * timeoutMs,
  );
});
