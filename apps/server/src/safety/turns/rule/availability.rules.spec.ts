import { App, listed } from '../../../../../../test/support/safety/app-in-turns';
import { announceBlock } from './announcement.rules';

const minutes = (count: number): number => count * 60_000;
const waiting = listed('b', ['env']);

let app: App;
beforeEach(() => {
  app = new App();
});

describe('an instance that is not ready', () => {
  it('counts against the limit', () => {
    app.prove().setUnready('h');
    expect(app.askAll('bcd')).toEqual(['b']);
  });

  it('blocks the first turn too, until it is ready', () => {
    app.setUnready('gh');
    expect(app.ask('a')).toBe('waiting');
    app.setUnready('h');
    expect(app.ask('a')).toBe('granted');
  });

  it('gets a turn although the limit is reached, but tries unproven values alone', () => {
    app.setUnready('efgh');
    expect(app.askAll('efgh', { isUnready: true })).toEqual(['e']);
    app.report('e', 'healthy');
    expect([app.askAll('fgh', { isUnready: true }), app.askAll('abcd')]).toEqual([['f', 'g', 'h'], []]);
  });

  it('does not count if the survey is older than the end of its turn', () => {
    app.prove().setUnready('a');
    expect(app.askAll('bcd')).toEqual(['b', 'c']);
    app.report('b', 'skipped');
    app.now += 3_000;
    expect(app.ask('b')).toBe('waiting');
  });

  it('is named once it blocks a restart', () => {
    const connected = [{ ...listed('h'), unready: true }, waiting];
    app.setUnready('h');
    expect(app.describe(connected)?.blockers).toBeUndefined();
    app.ask('b', { maxUnavailable: '1' });
    expect(app.describe(connected)).toMatchObject({
      state: 'restarting',
      blockers: [{ instance: 'h', reason: 'unready' }],
      text: 'Restarting: 0 of 1 done, waiting for h (not ready)',
    });
  });

  it('is announced once, after it has blocked the restarts for two minutes', () => {
    app.setUnready('gh');
    app.ask('b');
    expect(announceBlock(app.state, true, app.now + minutes(2) - 1).isNews).toBe(false);
    const announced = announceBlock(app.state, true, app.now + minutes(2));
    expect(announced.isNews).toBe(true);
    expect(announceBlock(announced.app, true, app.now + minutes(9)).isNews).toBe(false);
    expect(announceBlock(announced.app, false, app.now + minutes(9)).app.round.block).toBeUndefined();
  });
});

describe('an instance whose start has failed without a turn', () => {
  const alone = { maxUnavailable: '1' };
  beforeEach(() => {
    app.report('h', 'failed');
  });

  it('counts against the limit for six minutes after its last failure', () => {
    app.now += minutes(5);
    app.report('h', 'failed');
    app.now += minutes(5);
    expect(app.ask('a', alone)).toBe('waiting');
    app.now += minutes(1);
    expect(app.ask('a', alone)).toBe('granted');
  });

  it('is reported until it is back, although no instance waits', () => {
    expect(app.describe([listed('a')])?.text).toBe('Waiting for h (failed to start)');
    app.report('h', 'healthy', { client: 'h2' });
    expect([app.describe([listed('a')]), app.ask('a', alone)]).toEqual([undefined, 'granted']);
  });

  it('does not write to the log at each failure of a crash loop', () => {
    const { state } = app;
    app.report('h', 'failed');
    expect(app.state).toBe(state);
  });
});

describe('a holder of proven values that shuts down', () => {
  beforeEach(() => {
    app.prove().ask('h');
    app.leave('h');
  });

  it('keeps the restarts waiting for six minutes, and stops nothing', () => {
    app.watch(359, [waiting]);
    expect(app.ask('b', { maxUnavailable: '1' })).toBe('waiting');
    expect(app.describe([waiting])).toMatchObject({
      state: 'restarting',
      blockers: [{ instance: 'h', reason: 'left' }],
    });
    app.watch(1, [waiting]);
    expect(app.holders).toEqual([]);
  });

  it('stops nothing either once a later version has been proven', () => {
    app.ask('b');
    app.publish('env');
    app.report('b', 'healthy');
    app.watch(60, [waiting]);
    expect(app.holders).toEqual(['h']);
  });

  it('passes its turn to the process that replaces it', () => {
    app.report('new', 'healthy');
    expect(app.holders).toEqual([]);
  });
});

it('stops the restarts if the holder of unproven values shuts down, and stays away', () => {
  app.ask('a');
  app.leave('a');
  app.watch(30, [waiting]);
  expect(app.holders).toEqual(['a gone']);
});

it('limits and drains agents that share their instance name', () => {
  const ask = (client: string): string => app.ask('a', { client, maxUnavailable: '3' });
  app.prove();
  app.now += 3_000;
  app.connected = [listed('a'), listed('a'), listed('a'), { ...listed('a'), unready: true }];
  expect([ask('1'), app.drains]).toEqual(['granted', true]);
  app.connected = [listed('a'), ...Array.from('123', () => ({ ...listed('a'), unready: true }))];
  expect(ask('2')).toBe('waiting');
});

describe('a holder that was not ready when it asked', () => {
  beforeEach(() => {
    app.setUnready('ab');
    app.ask('a', { isUnready: true });
  });

  it('keeps other unready instances from trying the values, but not a ready one', () => {
    expect([app.ask('b', { isUnready: true }), app.askAll('cd', { maxUnavailable: '5' })]).toEqual(['waiting', ['c']]);
  });

  it.each([
    ['unhealthy', true],
    ['exit', undefined],
  ] as const)('is described as sick after a failure of the kind %s: %s', (kind, wasUnready) => {
    app.report('a', 'failed', { failure: { kind } });
    expect(app.describe([waiting])?.stop?.wasUnready).toBe(wasUnready);
  });
});

describe('the spare turn', () => {
  const alone = { maxUnavailable: '1' };

  function publishFixOfOutage(): void {
    const trouble = { state: 'worse', since: ++app.now } as const;
    app.work = { provenIndex: 0, failingInstances: Array.from('abcdefg'), trouble };
    app.publish('env');
  }

  it.each([
    ['one instance is not ready', 'abh', 'h', ['a']],
    ['two are not ready', 'abgh', 'gh', []],
    ['it would take the last ready instance', 'ah', 'h', []],
  ])('goes to the fix of an outage only if it is safe: %s', (_name, names, unready, granted) => {
    app.connected = Array.from(names, (name) => listed(name));
    app.setUnready(unready);
    publishFixOfOutage();
    expect(app.askAll(names.replace(unready, ''), alone)).toEqual(granted);
  });

  it.each([
    ['reload', 'granted'],
    ['exit', 'waiting'],
  ] as const)('goes to the second of two instances only if the first still serves: %s', (kind, status) => {
    app.connected = [listed('a'), listed('b')];
    app.ask('a');
    app.report('a', 'failed', { failure: { kind } });
    expect(app.ask('b', { candidates: app.startRollout() })).toBe(status);
  });

  it('does not repeat a fix that has failed to start', () => {
    publishFixOfOutage();
    app.ask('a');
    app.report('a', 'failed');
    expect(app.ask('b')).toBe('stopped');
  });

  it('is not given again while the holder of a staged fix that failed is down too', () => {
    app.ask('a');
    app.report('a', 'failed');
    const candidates = app.startRollout();
    app.ask('b', { candidates });
    app.report('b', 'failed', { values: { index: app.index, candidates } });
    app.attempts.clear();
    expect(app.askAll('cd', { candidates: app.startRollout() })).toEqual([]);
  });

  it('does not go to a staged change that would take the failed value along', () => {
    app.ask('a');
    app.report('a', 'failed');
    const candidates = app.startRollout().map((candidate) => ({ ...candidate, key: 'other' }));
    expect(app.ask('b', { keys: ['env', 'other'], candidates })).toBe('stopped');
  });
});

it.each([
  ['another instance is connected', 'ab', true, true],
  ['it is the only instance', 'a', true, false],
  ['an unreachable node may have other instances', 'a', false, true],
])('decides whether a holder drains if %s', (_name, names, isSurveyComplete, drains) => {
  app.connected = Array.from(names, (name) => listed(name));
  app.isSurveyComplete = isSurveyComplete;
  expect([app.ask('a'), app.drains]).toEqual(['granted', drains]);
});
