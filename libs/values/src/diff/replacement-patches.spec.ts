import { patchesForReplacement } from './replacement-patches';

const changed = { pointer: '/host', kind: 'changed', after: 'new' };
const patch = [{ op: 'replace', path: '/host', value: 'new' }];

describe('patchesForReplacement', () => {
  it('keeps a base config pinned together with the environments that follow it', () => {
    const items = [
      { projectId: 'shop', key: 'a' },
      { projectId: 'staging', key: 'a', follows: 'shop' },
      { projectId: 'production', key: 'a' },
      { projectId: 'shop', key: 'b' },
      { projectId: 'staging', key: 'b', baseVersion: 2 },
    ];
    const previews = items.map(() => ({ changes: [changed] }));
    expect(patchesForReplacement(items, previews)).toEqual([undefined, undefined, patch, patch, undefined]);
  });

  it.each([
    ['is empty', []],
    ['moves list entries', [changed, { pointer: '/hosts/0', kind: 'added', after: 'new' }]],
    ['omits a value', [changed, { pointer: '/url', kind: 'changed' }]],
    ['is too long for a patch', Array.from({ length: 1_001 }, () => changed)],
  ])('keeps an item pinned if its diff %s', (_name, changes) => {
    expect(patchesForReplacement([{ projectId: 'shop', key: 'a' }], [{ changes }])).toEqual([undefined]);
  });
});
