import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ReplacementFiles } from './replacement-files';

it('remembers the 16 most recently replaced clusters', () => {
  const directory = mkdtempDisposableSync(join(tmpdir(), 'replacement-'));
  try {
    const newestFirst = Array.from({ length: 17 }, (_, n) => `cluster-${n}`);
    new ReplacementFiles(directory.path).recordReplacedClusters('current', newestFirst);
    expect(new ReplacementFiles(directory.path).clustersReplacedBy('current')).toEqual(newestFirst.slice(0, 16));
  } finally {
    directory.remove();
  }
});
