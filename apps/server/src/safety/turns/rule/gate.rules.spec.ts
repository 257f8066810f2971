import { App, listed } from '../../../../../../test/support/safety/app-in-turns';
import { findFirstInstances, type Trouble } from './gate.rules';

let app: App;
beforeEach(() => {
  app = new App();
  app.work = { provenIndex: 0 };
});

const describeApp = () => app.describe([listed('a'), listed('b', ['env'])]);

function setTrouble(state: Trouble['state'], failing: string, affected = ''): void {
  const since = app.work.trouble?.since ?? ++app.now;
  const trouble = { state, since, affectedInstances: Array.from(affected) };
  app.work = { provenIndex: 0, failingInstances: Array.from(failing), trouble };
}

describe('the trial of new values', () => {
  it.each([
    ['they are unproven', 0, 29, 0],
    ['they are proven', 10, 0, 2],
    ['reports are missing', 0, 30, 2],
    ['change health has yet to watch the app', undefined, 29, 0],
    ['change health does not watch the app', undefined, 30, 2],
  ])('if %s (index %s), after %i s permits %i turns', (_name, provenIndex, seconds, count) => {
    app.prove();
    app.work = { provenIndex };
    app.now += seconds * 1_000;
    expect(app.askAll('bcd')).toHaveLength(count);
  });

  it.each([
    ['a', 119, 0],
    ['a', 120, 2],
    ['h', 30, 2],
  ])('if the latest requests of %s failed without a suspicion, after %i s permits %i turns', (name, seconds, count) => {
    app.prove();
    app.work = { provenIndex: 0, failingInstances: [name] };
    app.now += seconds * 1_000;
    expect(app.askAll('bcd')).toHaveLength(count);
  });

  it('lasts 90 s without proof if the leader has changed since the first turn began', () => {
    app.work = { provenIndex: 0, term: 1 };
    app.prove();
    app.work = { provenIndex: 0, term: 2 };
    app.now += 89_000;
    expect(app.ask('b')).toBe('waiting');
    app.now += 1_000;
    expect(app.ask('b')).toBe('granted');
  });

  it('is described, and does not begin again with the next instance', () => {
    app.prove();
    expect(describeApp()?.text).toBe('Restarting: 1 of 2 done, checking that the new values work');
    app.now += 30_000;
    app.askAll('bc');
    app.report('b', 'healthy');
    expect([app.askAll('def'), findFirstInstances(app.state)]).toEqual([['d'], ['a', 'b']]);
  });

  it('begins again with the next instance if the first is removed before the values have worked', () => {
    app.prove();
    app.connected = app.connected.filter(({ instance }) => instance !== 'a');
    app.now += 30_000;
    expect(app.askAll('bcd')).toEqual(['b']);
    app.report('b', 'healthy');
    expect(app.askAll('cd')).toEqual([]);
  });

  it('does not begin again if the first instance is only missing from an early survey', () => {
    const { connected } = app.prove();
    app.connected = connected.filter(({ instance }) => instance !== 'a');
    expect(app.ask('b')).toBe('waiting');
    app.connected = connected;
    app.now += 30_000;
    expect(app.askAll('bcd')).toHaveLength(2);
  });

  it('holds a further edit, which may still have the untested value, but not an undo', () => {
    app.prove();
    app.publish('env');
    expect([app.ask('b'), app.ask('a', { kind: 'undo' })]).toEqual(['waiting', 'granted']);
  });

  it('also follows a start that has picked up a change after its turn began', () => {
    app.prove();
    app.now += 30_000;
    app.ask('b');
    app.publish('env');
    app.report('b', 'healthy');
    expect(app.ask('c')).toBe('waiting');
    expect(findFirstInstances(app.state)).toContain('b');
    app.now += 30_000;
    expect(app.ask('c')).toBe('granted');
  });

  it('holds an instance that also lacks a proven value, which the first one has replaced with a candidate', () => {
    app.prove();
    app.work = { provenIndex: app.index };
    const candidates = app.startRollout();
    app.publish('other');
    const keys = ['env', 'other'];
    app.ask('a', { keys, candidates });
    app.report('a', 'healthy', { values: { index: app.index, candidates } });
    expect(app.ask('b', { keys })).toBe('waiting');
  });

  it('takes 30 s for a candidate, whatever is known about the published values', () => {
    const candidates = app.startRollout();
    app.work = { provenIndex: Infinity };
    app.ask('a', { candidates });
    app.report('a', 'healthy', { values: { index: app.index, candidates } });
    expect(app.askAll('bcd', { candidates })).toEqual([]);
    app.now += 30_000;
    expect(app.askAll('bcd', { candidates })).toHaveLength(2);
  });
});

it('pauses the restarts during a suspicion, and continues after it', () => {
  app.prove();
  app.now += 60_000;
  setTrouble('suspected', 'a');
  expect([app.ask('b'), describeApp()?.text]).toEqual([
    'waiting',
    'Restarting: 1 of 2 done, paused while requests fail',
  ]);
  app.work = { provenIndex: 0 };
  expect(app.askAll('bcd')).toHaveLength(2);
});

it('tries a change on one instance during a suspicion, because the others may only have cold starts', () => {
  setTrouble('suspected', 'abc');
  app.publish('env');
  app.prove();
  expect(app.askAll('bc')).toEqual([]);
  setTrouble('worse', 'abc');
  expect(app.askAll('bc')).toEqual(['b', 'c']);
});

it('gives a fix to the failing instance, although it was published before the first request failed', () => {
  app.prove().publish('env');
  setTrouble('worse', 'a');
  app.now += 20_000;
  expect([app.ask('b'), app.ask('a')]).toEqual(['waiting', 'granted']);
  app.report('a', 'healthy');
  expect(app.ask('b')).toBe('waiting');
});

it.each([
  ['stops if the first instance fails too', 'abc', 'stopped'],
  ['gives it to a failing instance if the first one works', 'bc', 'granted'],
])('awaits the trial of a change whose first restart overlaps the onset, and %s', (_name, failing, status) => {
  app.prove().publish('env');
  app.work = { provenIndex: 10 };
  app.ask('a');
  setTrouble('worse', 'abc');
  expect(app.ask('b')).toBe('waiting');
  app.now += 20_000;
  app.report('a', 'healthy');
  expect(app.ask('b')).toBe('waiting');
  app.now += 30_000;
  setTrouble('worse', failing);
  expect(app.ask('b')).toBe(status);
});

describe('an app that is worse after its first restart', () => {
  beforeEach(() => {
    app.prove();
    app.now += 30_000;
    setTrouble('worse', 'a');
    app.ask('b');
  });

  it('does not give the failing values to an instance that fails for another reason', () => {
    setTrouble('worse', 'ab');
    expect(app.ask('b')).toBe('stopped');
  });

  it('does not return the holders of a halted fix to the failing value', () => {
    expect(app.ask('c', { kind: 'known-good' })).toBe('stopped');
  });

  it('stops the restarts, and says why', () => {
    expect(app.ask('b')).toBe('stopped');
    expect(describeApp()).toMatchObject({
      state: 'stopped',
      changes: [10],
      stop: { kind: 'worse', instance: 'a' },
      text: 'Restarts stopped after 1 of 2: requests or jobs are failing on a. 1 instance has not restarted.',
    });
  });

  it('writes the stop only once', () => {
    const { state } = app;
    app.askAll('bcd');
    expect(app.state).toBe(state);
  });

  it.each([
    ['the same config', 'env', ['env']],
    ['another config', 'other', ['env', 'other']],
  ])('gives a harmless edit of %s only to the failing instance', (_name, key, keys) => {
    app.publish(key);
    expect([app.ask('b', { keys }), app.ask('a', { keys: [key] })]).toEqual(['waiting', 'granted']);
    app.report('a', 'healthy');
    expect([app.ask('b', { keys }), describeApp()?.state]).toEqual(['waiting', 'restarting']);
    app.now += 30_000;
    expect([app.ask('b', { keys }), describeApp()?.state]).toEqual(['stopped', 'stopped']);
  });

  it('only pauses a fix that works on its first instance while another one fails', () => {
    app.publish('env');
    app.prove();
    app.now += 30_000;
    setTrouble('worse', 'z');
    expect(app.ask('b')).toBe('waiting');
  });

  it('gives a fix to half of the failing instances, once one has started with it', () => {
    setTrouble('worse', 'abcdef');
    app.publish('env');
    expect(app.askAll('hgabcdef')).toEqual(['a']);
    app.report('a', 'healthy');
    expect(app.askAll('hgbcdef')).toEqual(['b', 'c', 'd', 'e']);
  });

  it('lets one instance try newer values if none is failing, and the others after its trial', () => {
    setTrouble('worse', '');
    expect(app.ask('b')).toBe('stopped');
    app.publish('env');
    expect(app.askAll('bcd')).toEqual(['b']);
    app.report('b', 'healthy');
    expect(app.askAll('cd')).toEqual([]);
    app.now += 30_000;
    expect(app.askAll('cd')).toEqual(['c', 'd']);
  });

  it('gives newer values only to the instances that a partial failure affects, each after a trial', () => {
    setTrouble('worse', '', 'ac');
    app.publish('env');
    expect(app.askAll('bac')).toEqual(['a']);
    app.report('a', 'healthy');
    expect(app.askAll('bc')).toEqual([]);
    app.now += 30_000;
    expect([app.ask('b'), app.ask('c')]).toEqual(['stopped', 'granted']);
  });

  it('lets any instance restart for a restore', () => {
    app.publish('env');
    expect(app.ask('b', { kind: 'known-good' })).toBe('granted');
  });

  it('gives an undo, which may return to the failing value, to the others once the failing instance works', () => {
    const undo = { kind: 'undo' } as const;
    app.publish('env');
    expect(app.askAll('ba', undo)).toEqual(['a']);
    app.report('a', 'healthy');
    expect(app.askAll('bcdef', undo)).toEqual([]);
    setTrouble('recovering', '');
    expect(app.askAll('bcdef', undo)).toHaveLength(4);
  });

  it('lets a rollout replace the failing value, but not take it along', () => {
    const keys = ['env', 'other'];
    const [candidate] = app.startRollout();
    expect(app.ask('b', { keys, candidates: [{ ...candidate!, key: 'other' }] })).toBe('stopped');
    expect(app.ask('c', { keys: ['env'], candidates: [candidate!] })).toBe('granted');
  });

  it('stays stopped when change health no longer watches, until the value is replaced', () => {
    app.work = {};
    expect(app.ask('b')).toBe('stopped');
    expect(describeApp()?.text).toMatch(/no recovery was seen\..* To continue, publish a new version of env\.$/);
    app.publish('env');
    expect(app.askAll('bcd')).toEqual(['b']);
  });

  it('stays stopped if the app recovers with a staged fix', () => {
    const candidates = app.startRollout();
    app.ask('a', { candidates });
    app.report('a', 'healthy', { values: { index: app.index, candidates } });
    app.now += 60_000;
    app.work = { provenIndex: 0, recoveredAt: app.now };
    expect([app.ask('b'), app.ask('c', { candidates })]).toEqual(['stopped', 'granted']);
  });

  it('stays stopped if a staged fix has reached the failing instance in its turn for another config', () => {
    const candidates = app.startRollout();
    app.publish('other');
    app.ask('a', { keys: ['other'], candidates });
    app.report('a', 'healthy', { values: { index: app.index, candidates } });
    app.now += 60_000;
    app.work = { provenIndex: 0, recoveredAt: app.now };
    expect(app.ask('b', { keys: ['env', 'other'] })).toBe('stopped');
  });

  it('stops only the value that a staged fix replaces, once the app has recovered with that fix', () => {
    const keys = ['env', 'other'];
    app.publish('other');
    app.ask('a', { keys: ['other'] });
    app.report('a', 'healthy');
    app.now += 30_000;
    expect(app.ask('b', { keys })).toBe('stopped');
    const candidates = app.startRollout();
    app.ask('a', { candidates });
    app.report('a', 'healthy', { values: { index: app.index, candidates } });
    app.now += 60_000;
    app.work = { provenIndex: 0, recoveredAt: app.now };
    expect(app.ask('b', { keys })).toBe('stopped');
    expect(app.state.round.outage?.changes).toMatchObject([{ key: 'env' }]);
    expect(app.ask('c', { keys, candidates })).toBe('granted');
  });

  it('stays stopped if a staged fix follows an edit that has not helped', () => {
    app.publish('env');
    app.prove();
    const candidates = app.startRollout();
    app.ask('a', { candidates });
    app.report('a', 'healthy', { values: { index: app.index, candidates } });
    expect(app.ask('b')).toBe('stopped');
    app.now += 60_000;
    app.work = { provenIndex: 0, recoveredAt: app.now };
    expect(app.ask('b')).toBe('stopped');
  });

  it('continues after a recovery if a candidate of that config is older than the failing value', () => {
    app = new App();
    const candidates = app.startRollout();
    app.ask('a', { candidates });
    app.report('a', 'healthy', { values: { index: app.index, candidates } });
    app.attempts.clear();
    app.now += 60_000;
    app.publish('env');
    app.work = { provenIndex: 0, trouble: { state: 'worse', since: ++app.now }, failingInstances: ['a'] };
    expect(app.ask('b')).toBe('stopped');
    app.now += 60_000;
    app.work = { provenIndex: 0, recoveredAt: app.now };
    expect(app.ask('b')).toBe('granted');
  });

  it('tries the values on one more instance after a recovery', () => {
    app.work = { provenIndex: 0, recoveredAt: ++app.now };
    expect(describeApp()?.state).toBe('restarting');
    expect(app.askAll('bcd')).toEqual(['b']);
    app.report('b', 'healthy');
    expect(app.askAll('cd')).toEqual([]);
  });
});
