import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { releasedBuilds } from '../cluster/builds/released-build';
import { itIsCompatibleWith } from './compatibility';
import { newestRelease, releaseNames } from './release-names';

describe(`compatibility with release ${newestRelease}`, () => itIsCompatibleWith(newestRelease));

it('the package still has the released programs and npm scripts', () => {
  const manifest = readFileSync(join(__dirname, '..', '..', 'package.json'), 'utf8');
  const { bin, scripts } = JSON.parse(manifest) as { bin: object; scripts: object };
  expect(Object.keys(bin)).toEqual(expect.arrayContaining(['config-guardian', 'cg']));
  const operators = ['build', 'start', 'cluster', 'backup', 'restore', 'recover', 'migration:revert'];
  expect(Object.keys(scripts)).toEqual(expect.arrayContaining(operators));
});

it('the cluster tests know the build of every release', () => {
  expect(Object.keys(releasedBuilds)).toEqual(releaseNames);
});
