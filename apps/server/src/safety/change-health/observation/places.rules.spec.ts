import { instanceKeyOf } from '../../instances/instance';
import { type Applicant, placeLimitsOf, selectReporters } from './places.rules';

const windowStartedAt = 1_000;

const aStream = (follower: Partial<Applicant['follower']>, fields: Partial<Applicant> = {}): Applicant => ({
  follower: { app: 'web', instance: 'pod', group: '', ...follower },
  grant: { name: 'default' },
  openedAt: 0,
  placedAt: null,
  ...fields,
});
const aFleet = (count: number, appCount: number, fields: Partial<Applicant> = {}): readonly Applicant[] =>
  Array.from({ length: count }, (_, n) => aStream({ app: `app-${n % appCount}`, instance: `pod-${n}` }, fields));
const select = (streams: readonly Applicant[], firstRestarts: readonly string[] = []): readonly Applicant[] =>
  selectReporters(streams, { windowStartedAt, firstRestarts: new Set(firstRestarts) }, placeLimitsOf(1, 0));

it('divides the places among the nodes, after those of rollouts', () => {
  expect(placeLimitsOf(1, 0)).toEqual({ perWindow: 200, total: 2_000 });
  expect(placeLimitsOf(3, 500)).toEqual({ perWindow: 66, total: 500 });
  expect(placeLimitsOf(1, 3_000).total).toBe(200);
});

it('watches all instances of a small app that are connected to one of three nodes', () => {
  const circumstances = { windowStartedAt, firstRestarts: new Set<string>() };
  expect(selectReporters(aFleet(20, 1), circumstances, placeLimitsOf(3, 0))).toHaveLength(20);
});

it('shares a full window equally among apps', () => {
  const selected = select(aFleet(1_000, 40));
  expect(selected).toHaveLength(200);
  expect(selected.filter(({ follower }) => follower.app === 'app-39')).toHaveLength(5);
});

it.each([1, 500])('makes room for another API key if one has filled the places with %i apps', (appCount) => {
  const other = aStream({ app: 'app-0' }, { grant: { name: 'other' } });
  expect(select([...aFleet(500, appCount, { placedAt: 1 }), other])).toContain(other);
});

it('includes a small group', () => {
  const remote = aStream({ app: 'app-0', group: 'remote' });
  expect(select([...aFleet(100, 1), remote])).toContain(remote);
});

it('keeps reporters, and gives a free place to a new process first', () => {
  const reporters = aFleet(19, 1, { placedAt: 1 });
  const successor = aStream({ app: 'app-0', instance: 'new' }, { openedAt: windowStartedAt + 1 });
  expect(select([aStream({ app: 'app-0' }), successor, ...reporters])).toEqual([...reporters, successor]);
});

it('gives the first instance that restarts the place of a reporter, even while it is still pending', () => {
  const first = aStream({ app: 'app-0', instance: 'first' }, { isPending: true });
  const selected = select([...aFleet(30, 1, { placedAt: 1 }), first], [instanceKeyOf(first.follower)]);
  expect([selected.includes(first), selected.length]).toEqual([true, 20]);
});

it('counts the workers of an instance as one instance', () => {
  expect(select([...aFleet(30, 1), ...aFleet(30, 1)])).toHaveLength(40);
});
