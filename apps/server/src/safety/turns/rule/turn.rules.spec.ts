import { App, listed } from '../../../../../../test/support/safety/app-in-turns';
import { announceStops } from './announcement.rules';
import type { Result } from './result.rules';

const oldValues = { values: { index: 9, candidates: [] } };

describe('granting turns', () => {
  it.each([
    ['25%', 2],
    ['49%', 3],
    ['1%', 1],
    ['5', 5],
  ])('gives one turn until the values have worked, and then %s of eight: %i', (maxUnavailable, count) => {
    const app = new App();
    expect(app.askAll('abcdefgh', { maxUnavailable })).toEqual(['a']);
    app.report('a', 'healthy');
    expect(app.askAll('bcdefgh', { maxUnavailable })).toHaveLength(count);
  });

  it('gives half of the instances a turn for a recovery, once one has started with it', () => {
    const app = new App();
    expect(app.askAll('abcdefgh', { isRecovery: true })).toEqual(['a']);
    app.report('a', 'healthy');
    expect(app.askAll('bcdefgh', { isRecovery: true })).toHaveLength(4);
  });

  it('keeps the turns of instances that are down when the config changes again', () => {
    const app = new App().prove();
    app.askAll('bc');
    app.publish('env');
    expect(app.askAll('defgh')).toEqual([]);
  });

  it('lets only one of two draining holders try a newer change', () => {
    const app = new App().prove();
    app.askAll('bc');
    app.publish('env');
    expect(app.askAll('bc')).toEqual(['c']);
    expect(app.holders).toEqual(['c']);
  });

  it('gives no turn to an instance that has yet to learn of a change or a halt', () => {
    const app = new App();
    const candidates = app.startRollout();
    app.attempts.clear();
    expect(app.ask('a', { candidates })).toBe('waiting');
    app.publish('env');
    expect(app.ask('a', { index: app.index - 1, isRecovery: true })).toBe('waiting');
  });

  it('restarts one at a time for the configs of another project', () => {
    const options = { keys: ['env', 'foreign'] };
    expect(new App().prove(options).askAll('bcd', options)).toEqual(['b']);
  });

  it('does not take a candidate for proof of the published value', () => {
    const app = new App();
    const candidates = app.startRollout();
    app.ask('a');
    app.report('a', 'healthy', { values: { index: app.index, candidates } });
    app.now += 30_000;
    expect(app.askAll('bcd')).toEqual(['b']);
  });

  it('frees a turn that is skipped, without a proof', () => {
    const app = new App();
    app.ask('a');
    app.report('a', 'skipped');
    expect(app.askAll('bcd')).toEqual(['b']);
  });

  it('does not end a turn with the late report of an earlier start', () => {
    const app = new App();
    app.ask('a');
    app.report('a', 'healthy', { ...oldValues, startedAt: -1 });
    expect(app.holders).toEqual(['a']);
  });
});

describe('a failed restart', () => {
  let app: App;
  beforeEach(() => {
    app = new App();
    app.ask('a');
    app.report('a', 'failed');
  });

  it('stops the restarts through a crash loop, a replacement and unrelated changes', () => {
    for (const [instance, client] of ['a a2', 'new n1'].map((names) => names.split(' '))) {
      app.publish('other');
      app.report(instance!, 'failed', { client: client! });
    }
    expect(app.ask('b', { keys: ['other'], isRecovery: true })).toBe('stopped');
    expect(app.holders).toEqual(['a exit']);
  });

  it.each(['edit', 'undo', 'known-good'] as const)('is not released by a change of its config (%s)', (kind) => {
    app.publish('env');
    expect([app.askAll('bcd', { kind }), app.ask('a', { kind })]).toEqual([[], 'granted']);
    expect(app.holders).toEqual(['a exit']);
  });

  it('lets a new process of the holder try again, but no other agent that shares its name', () => {
    app.report('a', 'healthy', { ...oldValues, client: 'a2' });
    expect([app.ask('a', { client: 'other' }), app.ask('a', { client: 'a2' })]).toEqual(['stopped', 'granted']);
    expect(app.holders).toEqual(['a exit']);
  });

  it('waits for the holder to try a later edit, and keeps naming the first change if that fails too', () => {
    const connected = [listed('b', ['env'])];
    app.publish('env');
    expect(app.describe(connected)).toMatchObject({
      state: 'restarting',
      text: 'Restarting: 0 of 2 done, waiting for a (failed to start)',
    });
    app.report('a', 'failed');
    app.publish('env');
    app.report('a', 'failed');
    expect(app.describe(connected)).toMatchObject({ state: 'stopped', changes: [10], laterChanges: [12] });
  });

  it('names the first change if the replacement of the holder fails with a later edit', () => {
    app.publish('env');
    app.report('new', 'failed');
    app.now += 360_000;
    expect(app.describe([listed('b', ['env'])])).toMatchObject({ stop: { kind: 'exit' }, changes: [10] });
  });

  it('asks for a manual start if the holder has not tried a fix within six minutes', () => {
    app.publish('env');
    app.now += 360_000;
    expect(app.describe([listed('b', ['env'])])?.stop?.kind).toBe('gone');
  });

  it('ends when the holder is healthy with a fix, which that proves', () => {
    app.publish('env');
    app.report('a', 'healthy');
    expect(app.askAll('bcd')).toEqual(['b', 'c']);
  });

  it('outlasts a start from a stale cache after its values have been replaced', () => {
    app.publish('env');
    app.report('h', 'healthy', oldValues);
    expect(app.holders).toEqual(['a exit']);
  });

  it('outlasts a start of the holder in which a candidate hides the failed value', () => {
    const candidates = app.startRollout();
    app.report('a', 'healthy', { values: { index: app.index, candidates } });
    expect(app.ask('b')).toBe('stopped');
  });

  it('ends when the staged fix that its holder runs with is published, although another instance waits', () => {
    const candidates = app.startRollout();
    app.report('a', 'healthy', { values: { index: app.index, candidates } });
    const connected = [listed('a'), listed('b', ['env'])];
    app.watch(30, connected);
    expect(app.holders).toEqual(['a exit']);
    app.attempts.clear();
    app.publish('env');
    app.watch(30, connected);
    expect(app.holders).toEqual([]);
  });

  it('stays while its holder starts with a later edit, and has yet to report that it is not ready', () => {
    app.publish('env');
    app.watch(60, [listed('a'), listed('b', ['env'])]);
    expect(app.holders).toEqual(['a exit']);
  });

  it('stays while its holder, which has served with a published fix, drains for the next change', () => {
    const candidates = app.startRollout();
    app.report('a', 'healthy', { values: { index: app.index, candidates } });
    app.attempts.clear();
    app.publish('env');
    expect(app.describe([listed('a')])?.blockers).toBeUndefined();
    app.watch(7, [listed('a')]);
    app.publish('other');
    expect(app.ask('a', { keys: ['other'] })).toBe('granted');
    app.watch(8, [listed('a')]);
    expect(app.holders).toEqual(['a exit']);
    app.report('a', 'skipped');
    app.watch(8, [listed('a'), listed('b', ['env'])]);
    expect(app.holders).toEqual([]);
  });

  it('lets its holder leave a halted fix only while no other instance is down', () => {
    const candidates = app.startRollout();
    app.report('a', 'healthy', { values: { index: app.index, candidates } });
    app.attempts.clear();
    app.setUnready('b');
    expect(app.ask('a', { maxUnavailable: '1' })).toBe('waiting');
    app.setUnready('');
    expect(app.ask('a', { maxUnavailable: '1' })).toBe('granted');
  });

  it('lets two holders that serve with a staged fix restart one after the other', () => {
    const attempt = app.startRollout();
    app.ask('b', { candidates: attempt });
    app.attempts.clear();
    app.report('b', 'failed');
    const candidates = app.startRollout();
    for (const holder of 'ab') app.report(holder, 'healthy', { values: { index: app.index, candidates } });
    app.attempts.clear();
    app.publish('env');
    expect([app.holders, app.askAll('ba', { maxUnavailable: '1' })]).toEqual([['a exit', 'b exit'], ['a']]);
  });

  it('stays while a staged fix keeps the other instances from waiting', () => {
    const candidates = app.startRollout();
    app.ask('b', { candidates });
    app.report('b', 'healthy', { values: { index: app.index, candidates } });
    app.watch(30, [listed('b')]);
    expect(app.holders).toEqual(['a exit']);
  });

  it.each([
    ['ends if its values are replaced', true, [{ ...listed('a'), unready: true }, listed('b')], true, []],
    ['ends if its holder is gone', false, [listed('b')], true, []],
    ['ends if only an unready instance waits', true, [{ ...listed('b', ['env']), unready: true }], true, []],
    ['stays while its holder fails with the current values', false, [listed('a'), listed('b')], true, ['a exit']],
    ['stays while a ready instance waits', true, [listed('b', ['env'])], true, ['a exit']],
    ['stays while the survey is incomplete', true, [listed('b')], false, ['a exit']],
  ])('after 30 s, %s', (_name, isReplaced, connected, isSurveyComplete, holders) => {
    if (isReplaced) app.publish('env');
    app.isSurveyComplete = isSurveyComplete;
    app.watch(29, connected);
    expect(app.holders).toEqual(['a exit']);
    app.watch(1, connected);
    expect(app.holders).toEqual(holders);
  });

  it.each([
    ['the holder, late', 'a', {}, 2],
    ['an instance that is restarted by hand, while the holder stays down,', 'h', {}, 1],
    ['another program', 'h', { command: 'worker' }, 0],
    ['an instance with the old values', 'h', oldValues, 0],
    ['a successor with the old values', 'a', { ...oldValues, client: 'a2' }, 0],
    ['an instance that started before the failure', 'h', { startedAt: 2 }, 0],
  ])('frees this many turns when %s is healthy', (_name, instance, fields, count) => {
    app.report(instance, 'healthy', fields);
    expect(app.askAll('bcd')).toHaveLength(count);
  });

  it('lets a fix in stages reach its holders, but no other instance restart', () => {
    const candidates = app.startRollout();
    expect([app.ask('b'), app.ask('c', { candidates }), app.ask('d', { candidates })]).toEqual([
      'stopped',
      'granted',
      'waiting',
    ]);
  });

  it('is announced once, after a delay', () => {
    expect(announceStops(app.state, app.now).isNews).toBe(false);
    const announced = announceStops(app.state, app.now + 3_000);
    expect(announced.isNews).toBe(true);
    expect(announceStops(announced.app, app.now + 9_000).isNews).toBe(false);
  });

  it('is described with the instances that wait, even if the holder has left', () => {
    expect(app.describe([listed('b', ['env'])])?.text).toBe(
      'Restarts stopped after 1 of 2: a exited. 1 instance has not restarted.',
    );
  });
});

it('keeps the restarts stopped when another holder is healthy, even if it reports that twice', () => {
  const app = new App().prove();
  app.askAll('bc');
  app.report('b', 'failed');
  app.report('c', 'healthy');
  app.report('c', 'healthy');
  expect(app.holders).toEqual(['b exit']);
});

it('ends both stops when one of two failed holders starts healthy', () => {
  const app = new App().prove();
  app.askAll('bc');
  app.report('b', 'failed');
  app.report('c', 'failed');
  expect(app.holders).toEqual(['b exit', 'c exit']);
  app.report('c', 'healthy');
  expect(app.holders).toEqual([]);
});

it('blames the values that the holder has started with, although it asked for older ones', () => {
  const app = new App();
  app.ask('a');
  app.publish('env');
  app.report('a', 'failed');
  expect(app.ask('b')).toBe('stopped');
});

describe('the progress of a change that overlaps with earlier restarts', () => {
  const waiting = (names: string): ReturnType<typeof listed>[] => Array.from(names, (name) => listed(name, ['env']));

  it('leaves out the turns that ended before it', () => {
    const app = new App().prove();
    app.publish('env');
    expect(app.describe([listed('a'), ...waiting('bc')])?.doneCount).toBe(0);
  });

  it('includes the holders that have picked it up, before and after its first own turn', () => {
    const app = new App().prove();
    app.askAll('bc');
    app.publish('env');
    for (const holder of 'bc') app.report(holder, 'healthy');
    const connected = [listed('b'), listed('c'), ...waiting('ad')];
    expect(app.describe(connected)?.text).toBe('Restarting: 2 of 4 done');
    expect(app.ask('d')).toBe('granted');
    expect(app.describe(connected)?.text).toBe('Restarting: 2 of 4 done');
  });
});

describe('a failed start with a candidate', () => {
  let app: App;
  let failure: Partial<Result>;
  beforeEach(() => {
    app = new App();
    failure = { values: { index: app.index, candidates: app.startRollout() } };
  });

  it('stops nothing once its rollout has halted, but its holder is the first to try the published value', () => {
    app.ask('a', failure.values);
    app.report('a', 'failed', failure);
    expect(app.holders).toEqual(['a exit']);
    app.attempts.clear();
    expect([app.holders, app.ask('b')]).toEqual([['a'], 'waiting']);
    app.report('a', 'failed', failure);
    expect(app.holders).toEqual(['a']);
    app.report('a', 'failed');
    expect(app.describe([listed('b', ['env'])])).toMatchObject({ state: 'stopped', changes: [10] });
  });

  it('is no result of a turn for the published value that the candidate hides', () => {
    app.ask('a');
    app.report('a', 'failed', failure);
    app.attempts.clear();
    expect([app.holders, app.ask('b')]).toEqual([['a'], 'waiting']);
  });
});

it('also blames the change of another config that the holder has started with', () => {
  const app = new App();
  const connected = [listed('b', ['env', 'other'])];
  app.ask('a');
  app.publish('other');
  app.report('a', 'failed');
  app.watch(2, connected);
  app.publish('other');
  expect(app.describe(connected)).toMatchObject({ changes: [11, 10], laterChanges: [12] });
});

describe('a holder without a result', () => {
  it.each([
    ['is away for 29 s', 29, [], ['a']],
    ['is away for 30 s', 30, [], ['a gone']],
    ['is still starting', 600, [listed('a', ['env'])], ['a']],
    ['stays connected without starting', 900, [listed('a', ['env'])], ['a gone']],
    ['has never learned of its turn', 30, [listed('a')], []],
  ])('%s', (_name, seconds, connected, holders) => {
    const app = new App();
    app.ask('a');
    app.watch(seconds, connected);
    expect(app.holders).toEqual(holders);
  });

  it('still counts as failed after the undo has ended its stop', () => {
    const app = new App();
    app.ask('a');
    app.watch(30, [listed('b', ['env'])]);
    app.publish('env');
    app.watch(30, [listed('b')]);
    expect([app.holders, app.describe([listed('b')])?.text]).toEqual([[], 'Waiting for a (failed to start)']);
    expect(app.ask('b', { maxUnavailable: '1' })).toBe('waiting');
  });

  it('counts as failed from its latest start, if it has returned and failed before the withdrawal', () => {
    const app = new App();
    app.ask('a', { candidates: app.startRollout() });
    app.watch(30, []);
    app.now += 600_000;
    app.report('a', 'failed', { client: 'successor' });
    app.attempts.clear();
    expect(app.describe([listed('b')])?.text).toBe('Waiting for a (failed to start)');
  });

  it('loses its turn, but still counts as failed, when its candidate is withdrawn', () => {
    const app = new App();
    app.ask('a', { candidates: app.startRollout() });
    app.watch(30, []);
    app.attempts.clear();
    expect([app.holders, app.ask('b', { maxUnavailable: '1' }), app.ask('b')]).toEqual([[], 'waiting', 'granted']);
  });

  it('stops nothing if a new pod has become healthy in its place', () => {
    const app = new App();
    app.ask('a');
    app.report('new', 'healthy');
    expect(app.holders).toEqual(['a']);
    app.watch(30, []);
    expect(app.holders).toEqual([]);
  });
});

describe('a holder that exits in order to restart', () => {
  const exits = true;

  it('may be away for three minutes', () => {
    const app = new App();
    app.ask('a', { exits });
    app.watch(179, []);
    expect(app.holders).toEqual(['a']);
    app.watch(1, []);
    expect(app.holders).toEqual(['a gone']);
  });

  it('ends its turn if a candidate hides the value that it has restarted for', () => {
    const app = new App();
    app.ask('a', { exits });
    const candidates = app.startRollout();
    app.report('a', 'healthy', { client: 'a2', values: { index: app.index, candidates } });
    expect(app.holders).toEqual([]);
  });

  it.each([0, 180])('ends its turn if it is back after %i s, and its rollout no longer picks it', (seconds) => {
    const app = new App();
    app.ask('a', { exits, candidates: app.startRollout() });
    app.watch(seconds, []);
    app.report('a', 'healthy', { client: 'a2' });
    app.watch(30, [listed('a'), listed('b', ['env'])]);
    expect(app.holders).toEqual([]);
  });

  it('gets no second turn if its new process asks before it is ready', () => {
    const app = new App();
    app.ask('b', { exits });
    app.publish('other');
    expect(app.ask('b', { exits, client: 'b2', keys: ['other'], isUnready: true })).toBe('granted');
    app.report('b', 'healthy', { client: 'b3' });
    expect(app.holders).toEqual([]);
  });

  it('keeps its turn if a new instance is healthy that started before its goodbye', () => {
    const app = new App();
    app.ask('a', { exits });
    const startedAt = app.now + 1_000;
    app.now += 10_000;
    app.leave('a');
    app.report('new', 'healthy', { startedAt });
    app.report('stale', 'healthy', { startedAt, ...oldValues });
    expect([app.ask('stale'), app.holders]).toEqual(['waiting', ['a']]);
  });

  it('keeps its turn once it is back, although a new instance is healthy first', () => {
    const app = new App();
    app.ask('a', { exits });
    app.leave('a');
    app.watch(2, [listed('a')]);
    app.report('new', 'healthy');
    expect(app.holders).toEqual(['a']);
    app.report('a', 'healthy', { client: 'a2' });
    expect(app.holders).toEqual([]);
  });

  it('passes one turn to each process that starts with the values, preferably by name', () => {
    const app = new App().prove();
    app.askAll('bcd', { exits, maxUnavailable: '3' });
    app.report('early', 'healthy');
    for (const instance of 'bcd') app.leave(instance);
    app.report('c', 'healthy', { client: 'c2' });
    expect(app.holders).toEqual(['b', 'd']);
    app.report('new', 'healthy');
    app.report('new', 'healthy');
    expect(app.holders).toEqual(['b']);
    app.report('newer', 'failed');
    expect(app.holders).toEqual(['newer exit']);
  });

  it.each([
    ['its name', 'a', 'a'],
    ['new names', 'x', 'y'],
  ])('gets one retry if it comes back without the values, under %s', (_name, second, third) => {
    const app = new App();
    app.ask('a', { exits });
    app.leave('a');
    app.report(second, 'healthy', { ...oldValues, client: 'a2' });
    expect(app.ask(second, { exits, client: 'a2' })).toBe('granted');
    app.leave(second, 'a2');
    app.report(third, 'healthy', { ...oldValues, client: 'a3' });
    expect([app.ask(third, { exits, client: 'a3' }), app.ask('b', { exits })]).toEqual(['stopped', 'stopped']);
    expect(app.holders).toEqual([`${second} loop`]);
  });
});
