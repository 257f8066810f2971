import { join } from 'node:path';
import { writeNextRelease } from '../cluster/builds/next-release';
import { Release } from '../released/release';
import { releaseNames } from '../released/release-names';
import { eventually } from '../support/common/eventually';
import { NodeProcess } from '../support/node/node-process';
import { createTestDatabase, type TestDatabase } from '../support/postgres/postgres';
import { temporaryDirectory } from '../support/postgres/postgres-directory';

/** The timeout for startup and all requests, allowing for a busy machine. */
const timeoutMs = 240_000;

const releases = releaseNames.filter((name, index) => index === 0 || name === releaseNames.at(-1));

describe.each(releases)('a build with extra columns, on data from release %s', (name) => {
  const release = new Release(name);
  const directory = temporaryDirectory();
  let database: TestDatabase | undefined;
  let node: NodeProcess | undefined;
  afterEach(() => node?.kill());
  afterAll(async () => {
    await database?.drop();
    directory.remove();
  });

  async function startNode(dataDir: string, overrides: Readonly<Record<string, string>>): Promise<string> {
    const entry = writeNextRelease(directory.path);
    node = await NodeProcess.on(dataDir, { ...release.variables, ...overrides }, entry);
    await node.start(timeoutMs);
    return node.url;
  }

  it(
    'opens the data directory with a matching state hash, and populates a read worker',
    async () => {
      const dataDir = join(directory.path, 'data');
      release.unpackTo(dataDir);
      const url = await startNode(dataDir, { READ_WORKERS: '1' });
      expect(await release.changedResponses(url)).toEqual({});
      // Workers report their counts periodically.
      await eventually('the worker has served a read', async () => {
        const metrics = await (await fetch(`${url}/metrics`)).text();
        return /^config_guardian_read_worker_answers_total [1-9]/m.test(metrics);
      });
    },
    2 * timeoutMs,
  );

  it(
    'restores the backup to its original state',
    async () => {
      database = await createTestDatabase();
      const url = await startNode(join(directory.path, 'restored'), { DATABASE_URL: database.url });
      await release.restoreInto(url);
      expect(await release.changedResponses(url, release.exchangesAfterRestore)).toEqual({});
    },
    2 * timeoutMs,
  );
});
