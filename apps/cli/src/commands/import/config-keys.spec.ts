import { withStableKeys } from './config-keys';
import { cutTree } from './consul/cut-tree';
import { keysInReport, reportName, toFolderFiles } from './folder-files';

it('keeps the key of a source when a colliding name appears or goes', () => {
  let report = '';
  const importFolders = (...folders: readonly string[]) => {
    const pairs = folders.map((name) => ({ key: `${name}/x`, value: Buffer.from('1'), flags: '0', isLock: false }));
    const result = withStableKeys(keysInReport(report), (keys) => cutTree(pairs, { depth: 1 }, keys));
    report = String(toFolderFiles('consul', result).files.get(reportName));
    return Object.fromEntries(result.map.map(({ path, config }) => [path, config]));
  };

  expect(importFolders('a-b')).toEqual({ 'a-b/': 'a-b' });
  expect(importFolders('a-b', 'a"b')).toEqual({ 'a-b/': 'a-b', 'a"b/': 'a-b-2' });
  expect(importFolders('a"b')).toEqual({ 'a"b/': 'a-b-2' });
});
