import { join } from 'node:path';
import { recordedUsers } from '../released/recorded-users';
import { Release } from '../released/release';
import { releaseNames } from '../released/release-names';
import { restoreOwnBackup } from '../released/scenario';
import { ApiClient } from '../support/api-client';
import { NodeProcess } from '../support/node-process';
import type { TestDatabase } from '../support/postgres';
import { createTestDatabase } from '../support/postgres';
import { temporaryDirectory } from '../support/postgres-directory';

/** Enough for startup and all recorded requests on a busy machine. */
const timeoutMs = 240_000;

describe.each(releaseNames)('the backup of release %s', (name) => {
  const release = new Release(name);
  const directory = temporaryDirectory();
  let node: NodeProcess | undefined;
  let database: TestDatabase | undefined;
  afterAll(async () => {
    await node?.kill();
    await database?.drop();
    directory.remove();
  });

  it(
    'restores completely into a node whose log index is already far higher',
    async () => {
      database = await createTestDatabase();
      const variables = { ...release.variables, DATABASE_URL: database.url };
      node = await NodeProcess.on(join(directory.path, 'restored'), variables);
      await node.start(timeoutMs);
      const admin = new ApiClient(node.url);
      await admin.logIn(recordedUsers.admin.email, recordedUsers.admin.password);
      await restoreOwnBackup(admin);
      await release.restoreInto(node.url);
      expect(await release.changedResponses(node.url, release.exchangesAfterRestore)).toEqual({});
    },
    2 * timeoutMs,
  );
});
