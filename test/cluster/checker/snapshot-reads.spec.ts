import {
  type AcknowledgedChangeset,
  type ChangedItem,
  checkSnapshotReads,
  type PossibleDeletion,
  type SnapshotRead,
} from './snapshot-reads';

const aChangeset = (a: ChangedItem['operation'], b: ChangedItem['operation']): AcknowledgedChangeset => ({
  client: 'writer',
  items: [
    { key: 'a', operation: a, version: 2 },
    { key: 'b', operation: b, version: 5 },
  ],
  called: 4,
  returned: 10,
});
const read = (versions: Readonly<Record<string, number>>, overrides: Partial<SnapshotRead> = {}): SnapshotRead => ({
  client: 'reader',
  node: 'node-1',
  isLocal: false,
  called: 5,
  returned: 12,
  versions: new Map(Object.entries(versions)),
  ...overrides,
});
const deletion: PossibleDeletion = { key: 'b', expectedVersion: 5, called: 11, returned: Infinity };
const partialViolation = [expect.stringContaining('part of a changeset')];

describe('snapshot reads of a project', () => {
  const updates = aChangeset('update', 'update');
  const violationsOf = (...reads: SnapshotRead[]) => checkSnapshotReads(reads, [updates], []);

  it('may see all of a changeset, none of it, or later changes', () => {
    expect(violationsOf(read({ a: 2, b: 5 }), read({ a: 1, b: 4 }), read({ a: 9, b: 5 }), read({}))).toEqual([]);
  });

  it('never see part of a changeset, even if they are local', () => {
    expect(violationsOf(read({ a: 2, b: 4 }))).toEqual(partialViolation);
    expect(violationsOf(read({ a: 1, b: 6 }, { isLocal: true }))).toEqual(partialViolation);
  });

  it('see an acknowledged changeset, unless they are local', () => {
    expect(violationsOf(read({ a: 1, b: 4 }, { called: 11 }))).toEqual([
      expect.stringContaining('acknowledged before'),
    ]);
    expect(violationsOf(read({ a: 1, b: 4 }, { called: 11, isLocal: true }))).toEqual([]);
  });

  it('see both created configs or neither, unless one may have been deleted since', () => {
    const after = (deletions: readonly PossibleDeletion[]) =>
      checkSnapshotReads([read({ a: 2 }), read({})], [aChangeset('create', 'create')], deletions);
    expect(after([])).toEqual(partialViolation);
    expect(after([deletion])).toEqual([]);
    expect(after([{ ...deletion, expectedVersion: null }])).toEqual([]);
    expect(after([{ ...deletion, expectedVersion: 3 }])).toEqual(partialViolation);
    expect(after([{ ...deletion, expectedVersion: null, called: 1, returned: 3 }])).toEqual(partialViolation);
    expect(after([{ ...deletion, called: 13 }])).toEqual(partialViolation);
  });

  it('see both deletions or neither', () => {
    const violations = (...reads: SnapshotRead[]) => checkSnapshotReads(reads, [aChangeset('delete', 'delete')], []);
    expect(violations(read({ a: 1 }))).toEqual(partialViolation);
    expect(violations(read({}), read({ a: 1, b: 4 }), read({ a: 3 }))).toEqual([]);
    // The other config may not have existed yet.
    expect(violations(read({ a: 1 }, { isLocal: true }), read({ a: 1 }, { called: 3 }))).toEqual([]);
  });
});
