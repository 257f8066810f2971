import { existsSync } from 'node:fs';
import { Release, withoutStops } from '../released/release';
import { releaseNames } from '../released/release-names';
import { EmbeddedServer } from '../support/postgres/embedded-server';
import { itUnless } from '../support/runner/skip-reasons';
import { NodeProcess } from '../support/node/node-process';
import { temporaryDirectory } from '../support/postgres/postgres-directory';

/** Where `.ci/install` puts conda-forge's PostgreSQL, if available. */
const condaForge = '/opt/config-guardian-tests/postgresql-18';
const withoutCondaForge = existsSync(condaForge)
  ? undefined
  : `conda-forge's PostgreSQL 18 is not installed in ${condaForge}`;

describe('POSTGRES_DIR', () => {
  const directory = temporaryDirectory();
  let node: NodeProcess | undefined;
  afterEach(() => node?.kill());
  afterAll(() => directory.remove());

  itUnless(
    withoutCondaForge,
    "opens a release's data from the npm build, and leaves it usable by that build",
    async () => {
      const release = new Release(releaseNames.at(-1) ?? '');
      release.unpackTo(directory.path);
      for (const postgresDir of [condaForge, '']) {
        node = await NodeProcess.on(directory.path, {
          ...release.variables,
          POSTGRES_DIR: postgresDir,
          LOG_LEVEL: 'info',
        });
        await node.start();
        const [row] = await new EmbeddedServer(directory.path).query('SELECT version()');
        expect(String(row?.['version']).includes('conda')).toBe(postgresDir !== '');
        const exchanges = postgresDir === condaForge ? release.answers : withoutStops(release.answers);
        expect(await release.changedResponses(node.url, exchanges)).toEqual({});
        await node.stop();
      }
    },
  );
});
