import { systemClock } from '../../../../libs/client/src/common/clock';
import { ConfigValue } from '../../../../libs/client/src/common/config-value';
import { LiveValues } from '../../../../libs/client/src/values/live-values';
import { ServiceFailures } from './service-failures';
import { RunningValues } from './turns/running-values';

describe('the failures of a service', () => {
  let now = 0;
  const clock = { ...systemClock, now: () => (now += 1) };
  let failures: ServiceFailures;
  let values: LiveValues;

  /** The service uses `a` and `b`. The agent has also looked at `unused`. */
  function connect(windowKeys: readonly string[] = []): LiveValues {
    const connected = new LiveValues(clock, new Map(), jest.fn());
    const configs = ['a', 'b', 'unused'].map((key) => ({ key, version: 1, text: '0' }));
    connected.initialize({ index: 1, configs, ageMs: 0, project: '' });
    failures.serviceFor({}).onConnected({ values: connected, windows: { usedKeys: windowKeys } });
    for (const { key } of configs) connected.read(key);
    for (const key of ['a', 'b']) failures.markReceived(key, true);
    return connected;
  }

  const publish = (key: string): void =>
    values.applyChange(values.index + 1, [{ key, version: values.index + 1, text: String(values.index) }]);

  function holdCandidate(key: string): void {
    const value = new ConfigValue('"candidate"', values.find(key)?.version ?? null);
    values.setCandidates(new Map([[key, { value, onRead: jest.fn(), onListenerFailed: jest.fn() }]]));
  }

  const reported = (project = values): readonly string[] =>
    project.failures.latest.map(({ key, kind }) => `${key} ${kind}`);

  beforeEach(() => {
    failures = new ServiceFailures(clock);
    values = connect();
  });

  it('name the used configs that changed in the ten minutes before a crash, only to their own project', () => {
    const otherProject = connect();
    publish('a');
    now += 500_000;
    publish('b');
    publish('unused');
    now += 200_000;
    failures.onCrash();
    expect([reported(), reported(otherProject)]).toEqual([['b crash'], []]);
  });

  it('name the configs of the window if the agent started after the change', () => {
    values = connect(['a']);
    failures.onCrash();
    expect(reported()).toEqual(['a crash']);
  });

  it('name only the change that a reload first failed on, until a reload succeeds', () => {
    publish('b');
    failures.markApplied(clock.now());
    publish('a');
    failures.onReloadFailed();
    publish('b');
    publish('a');
    failures.onReloadFailed();
    expect(reported()).toEqual(['a reload']);
    failures.onReloaded();
    expect(reported()).toEqual([]);
  });

  it('name the changes of all failed starts, however old, until a probe is good', () => {
    publish('a');
    failures.onFailedStart();
    now += 700_000;
    publish('b');
    failures.onFailedStart();
    expect(reported()).toEqual(['a crash', 'b crash']);
    failures.onProbe(true);
    expect(reported()).toEqual([]);
  });

  it('keep an invalid config until it is written, also as a candidate', () => {
    publish('a');
    publish('b');
    failures.onWrite(['a']);
    now += 700_000;
    failures.onWrite(['a']);
    holdCandidate('a');
    expect(reported()).toEqual(['a parse']);
    failures.onWrite([]);
    expect(reported()).toEqual([]);
  });

  it.each([
    ['reload', false],
    ['crash', true],
  ])('report an unhealthy service as %s, without changes after its first bad probe', (kind, wasApplied) => {
    publish('a');
    if (wasApplied) failures.markApplied(clock.now());
    failures.onProbe(false);
    publish('b');
    failures.onProbe(false);
    expect(reported()).toEqual([]);
    failures.onUnhealthy();
    expect(reported()).toEqual([`a ${kind}`]);
    failures.onProbe(true);
    expect(reported()).toEqual([]);
  });

  it('name no earlier change under a candidate or just after its withdrawal', () => {
    publish('a');
    holdCandidate('a');
    failures.onWrite(['a']);
    values.setCandidates(new Map());
    failures.onReloadFailed();
    expect(reported()).toEqual([]);
    publish('b');
    failures.onCrash();
    expect(reported()).toEqual(['b crash']);
  });

  describe('that takes turns', () => {
    let running: RunningValues;

    function write(texts: Readonly<Record<string, string>>): void {
      const configs = Object.entries(texts).map(([key, text]) => [key, { text, version: 1 }] as const);
      running.recordWrite(new Map(configs), new Set());
    }

    beforeEach(() => {
      failures = new ServiceFailures(clock);
      values = connect(['a']);
      running = new RunningValues(clock.now, () => false);
      failures.trackTurns(running);
      write({ a: 'old', b: 'old' });
      running.recordLoad();
    });

    it.each([
      ['waits for its turn', 'new'],
      ['was undone before its turn', 'old'],
    ])('name no change that %s', (_case, text) => {
      publish('a');
      write({ a: text, b: 'old' });
      failures.onCrash();
      expect(reported()).toEqual([]);
    });

    it('name a change for ten minutes after its turn, also while a candidate waits', () => {
      publish('b');
      write({ a: 'old', b: 'new' });
      now += 3_600_000;
      running.recordLoad();
      holdCandidate('a');
      write({ a: 'candidate', b: 'new' });
      failures.onCrash();
      expect(reported()).toEqual(['b crash']);
    });

    it('name an invalid file without waiting for a turn', () => {
      publish('b');
      write({ a: 'old', b: 'new' });
      failures.onWrite(['b']);
      expect(reported()).toEqual(['b parse']);
    });
  });
});
