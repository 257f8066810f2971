import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { NodeProcess } from '../support/node/node-process';
import { temporaryDirectory } from '../support/postgres/postgres-directory';
import { Release } from './release';
import { newestRelease } from './release-names';
import { expectStoredDataServed } from './stored-data';

it(`the data directory of release ${newestRelease} loads, and clients' ETags and indexes stay valid`, async () => {
  const release = new Release(newestRelease);
  const directory = temporaryDirectory();
  const dataDir = join(directory.path, 'data');
  const node = await NodeProcess.on(dataDir, release.variables);
  try {
    release.unpackTo(dataDir);
    await node.start();
    // The slow tests replay every request.
    const sample = release.answers.filter((_exchange, index) => index % 7 === 0);
    await expectStoredDataServed(release, node.url, sample);
  } finally {
    await node.kill();
    directory.remove();
  }
});

it.each(['main', 'backup-command', 'restore', 'recover'])('%s.js is still at its released path', (program) => {
  expect(existsSync(join('dist', 'apps', 'server', 'src', `${program}.js`))).toBe(true);
});
