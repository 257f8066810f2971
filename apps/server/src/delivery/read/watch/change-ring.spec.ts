import * as fc from 'fast-check';
import type { Published } from '../../../storage/consensus/domain-event';
import { DomainEvents } from '../../../storage/consensus/domain-events';
import { projectDeleted } from '../../../access/projects/project.events';
import { ChangeRing } from './change-ring';

const aChange = (key: string, version = 1, content: string | null = '1') => ({ key, version, content });

/** Returns all changes in the project after the index. */
function changesAfter(ring: ChangeRing, projectId: string, index: number) {
  const entries = [];
  for (let next = ring.after(projectId, index); next; next = ring.after(projectId, next.index)) entries.push(next);
  return entries;
}

describe('ChangeRing', () => {
  it('returns the changes after an index, per project', () => {
    const ring = new ChangeRing();
    ring.add(3, 'p', aChange('a'));
    ring.add(5, 'other', aChange('a'));
    ring.add(8, 'p', aChange('b', 2, null));
    expect(changesAfter(ring, 'p', 0)).toMatchObject([
      { index: 3, changes: [aChange('a')] },
      { index: 8, changes: [aChange('b', 2, null)] },
    ]);
    expect(changesAfter(ring, 'p', 3)).toMatchObject([{ index: 8 }]);
    expect(changesAfter(ring, 'p', 7)).toMatchObject([{ index: 8 }]);
    expect(changesAfter(ring, 'p', 8)).toEqual([]);
    expect(changesAfter(ring, 'nobody', 0)).toEqual([]);
  });

  it('groups the changes of one index', () => {
    const ring = new ChangeRing();
    for (const key of ['a', 'b', 'c']) ring.add(4, 'p', aChange(key));
    ring.add(5, 'p', aChange('d'));
    expect(changesAfter(ring, 'p', 0).map(({ changes }) => changes.length)).toEqual([3, 1]);
  });

  it.each([
    ['changes', { changes: 3, bytes: 1e9 }],
    ['bytes', { changes: 1e9, bytes: 1_000 }],
  ])('evicts the oldest changes when there are too many %s, and raises the floor', (_label, bounds) => {
    const ring = new ChangeRing(bounds);
    for (let index = 1; index <= 5; index += 1) ring.add(index, `p${index % 2}`, aChange('a'));
    expect([ring.floorOf('p1'), ring.floorOf('p0'), ring.floorOf('p2')]).toEqual([1, 2, 0]);
    expect(changesAfter(ring, 'p1', ring.floorOf('p1')).map(({ index }) => index)).toEqual([3, 5]);
    expect(changesAfter(ring, 'p0', ring.floorOf('p0')).map(({ index }) => index)).toEqual([4]);
  });

  it('drops a change that is larger than the ring', () => {
    const ring = new ChangeRing({ changes: 10, bytes: 1_000 });
    ring.add(1, 'p', aChange('a'));
    ring.add(2, 'p', aChange('a', 2, 'x'.repeat(1_000)));
    expect([ring.floorOf('p'), changesAfter(ring, 'p', 0)]).toEqual([2, []]);
  });

  it('resets when the state is replaced', () => {
    const events = new DomainEvents();
    const ring = ChangeRing.from(events);
    ring.add(4, 'p', aChange('a'));
    events.emitReplaced(1_000_000_004);
    expect([ring.floorOf('p'), changesAfter(ring, 'p', 0)]).toEqual([1_000_000_004, []]);
  });

  it('does not raise the floor of a quiet project when others are busy', () => {
    const ring = new ChangeRing({ changes: 3, bytes: 1e9 });
    ring.restart(10);
    for (let index = 11; index <= 20; index += 1) ring.add(index, 'busy', aChange('a'));
    expect([ring.floorOf('busy'), ring.floorOf('quiet')]).toEqual([17, 10]);
  });

  it('forgets a deleted project, including its floor', () => {
    const events = new DomainEvents();
    const ring = ChangeRing.from(events, { changes: 2, bytes: 1e9 });
    for (let index = 1; index <= 4; index += 1) ring.add(index, 'deleted', aChange('a'));
    events.publish([{ ...projectDeleted({ projectId: 'deleted' }), index: 5 } as Published]);
    for (let index = 6; index <= 8; index += 1) ring.add(index, 'p', aChange('a'));
    expect([ring.floorOf('deleted'), ring.floorOf('p')]).toEqual([0, 6]);
    expect(changesAfter(ring, 'p', 6).map(({ index }) => index)).toEqual([7, 8]);
  });

  it('returns every change above the floor exactly once and in order', async () => {
    const step = fc.record({ project: fc.integer({ min: 0, max: 3 }), skip: fc.integer({ min: 0, max: 2 }) });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 200 }), fc.integer({ min: 1, max: 40 }), (steps, bound) => {
        const ring = new ChangeRing({ changes: bound, bytes: 1e9 });
        const added: [number, string, number][] = [];
        let index = 1;
        for (const [version, { project, skip }] of steps.entries()) {
          index += skip;
          ring.add(index, `p${project}`, aChange('k', version));
          added.push([index, `p${project}`, version]);
        }
        for (const project of ['p0', 'p1', 'p2', 'p3'])
          for (const from of [ring.floorOf(project), ring.floorOf(project) + 3, index]) {
            const returned = changesAfter(ring, project, from).flatMap(({ index, changes }) =>
              changes.map(({ version }) => [index, project, version]),
            );
            expect(returned).toEqual(added.filter(([at, projectId]) => projectId === project && at > from));
          }
        const retained = added.filter(([at, projectId]) => at > ring.floorOf(projectId));
        expect(retained.length).toBeLessThanOrEqual(bound);
      }),
    );
  });
});
