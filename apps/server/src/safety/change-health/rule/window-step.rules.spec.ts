import { type ScriptedProcess, WatchedProject } from '../../../../../../test/support/safety/watched-project';
import { maxNotedChanges } from './noted-changes';
import { closeWindow, failingAppsOf, openSuspectsOf, workingAppsOf } from './window.rules';

let project: WatchedProject;
beforeEach(() => {
  project = new WatchedProject();
});

const statesOf = (...indexes: number[]): unknown[] => indexes.map((index) => project.healthOf(index)?.state);

describe('lost processes', () => {
  it('blames a change that crashes every instance before the window opens, until one stays up', () => {
    const bad = project.publish();
    project.endAll({ hasLeft: false });
    project.run(40);
    expect(project.healthOf(bad)).toMatchObject({
      state: 'worse',
      suspects: [bad],
      message: expect.stringMatching(/^web: 2 of 2 instances crashed or went silent after the change. .*SIGTERM/),
    });
    project.run(3_600);
    expect(openSuspectsOf(project.window)).toEqual([bad]);
    project.start('c');
    project.run(45);
    expect(statesOf(bad)).toEqual(['recovered']);
    expect(project.window.closedAt).not.toBeNull();
  });

  it('finds a second crash loop after the recovery from the first, and spares the undo', () => {
    const crashLoop = (): number => {
      const index = project.publish();
      for (let round = 0; round < 8; round++) {
        project.endAll({ hasLeft: true, failures: [{ key: 'checkout', kind: 'crash', at: project.now }] });
        project.run(2);
        project.start('a');
        project.run(3);
      }
      return index;
    };
    const first = crashLoop();
    const undo = project.publishWithErrors(0, 60);
    const second = crashLoop();
    expect(statesOf(first, undo, second)).toEqual(['recovered', 'failing-before', 'worse']);
  });

  it('does not call a change harmless whose crashes an undo ends before the verdict', () => {
    const bad = project.publish();
    project.end(project.processes[0]!, { hasLeft: false });
    project.run(12);
    const undo = project.publishWithErrors(0, 2);
    project.start('a');
    project.run(620);
    expect(statesOf(bad, undo)).toEqual(['unknown', 'no-harm-seen']);
  });

  it('does not blame a change that the app had reported as unused', () => {
    const unread = project.publish('banner');
    project.run(20);
    project.endAll({ hasLeft: false });
    project.run(60);
    expect(statesOf(unread)).toEqual(['watching']);
    expect(failingAppsOf(project.window)).toEqual(['web']);
  });

  it('sees no evidence in a redeployment, a scale-in or a cron job', () => {
    const good = project.publishWithErrors(0, 20);
    project.endAll({ hasLeft: false });
    const [, surplus] = [project.start('c'), project.start('d')];
    project.run(60);
    project.end(surplus, { hasLeft: true });
    for (let round = 0; round < 10; round++) {
      const job = project.start('job', { app: 'cron' });
      project.run(5);
      project.end(job, { hasLeft: true });
      project.run(55);
    }
    expect(statesOf(good)).toEqual(['no-harm-seen']);
  });

  it.each(['limits', 'banner'])('keeps a change harmless if an instance is replaced just before one of %s', (key) => {
    const good = project.publishWithErrors(0, 90);
    project.end(project.processes[0]!, { hasLeft: false });
    project.start('c');
    project.run(10);
    project.publish(key);
    project.run(620);
    expect(statesOf(good)).toEqual(['no-harm-seen']);
  });

  it('does not blame frequent changes during a redeployment without goodbyes', () => {
    for (const name of 'cdef') project.start(name);
    project.run(700);
    for (const old of project.processes.slice()) {
      project.publishWithErrors(0, 2);
      project.end(old, { hasLeft: false });
      project.start(`new-${old.instance}`);
      project.run(15);
    }
    project.run(300);
    expect(project.transitions).toEqual([]);
  });

  it('blames a change after which every instance exits cleanly', () => {
    const index = project.publishWithErrors(0, 7);
    project.endAll({ hasLeft: true });
    project.run(190);
    expect(project.healthOf(index)?.apps).toMatchObject([{ state: 'worse', signal: 'exits' }]);
  });

  it('raises no alarm if the app is stopped right after a fix', () => {
    project.publishWithErrors(1, 40);
    project.publishWithErrors(0, 25);
    project.endAll({ hasLeft: true });
    project.run(300);
    expect(project.transitions).toMatchObject([{ kind: 'worsened' }, { kind: 'recovered' }]);
  });

  it('counts no healthy time while another app may have crashed on the change', () => {
    const worker = project.start('w', { app: 'worker' });
    const index = project.publish();
    project.end(worker, { hasLeft: false });
    project.run(20);
    expect(project.healthOf(index)).toMatchObject({ state: 'watching', healthyMs: 0 });
  });
});

describe('failed work', () => {
  it('announces each failure and recovery once, and never suspects the undo', () => {
    const first = project.publishWithErrors(1, 30);
    expect(project.healthOf(first)?.message).toMatch(/^web: (\d+) of \1 responses failed after the change, 0 of /);
    const undo = project.publishWithErrors(0, 18);
    const second = project.publishWithErrors(1, 30);
    expect(statesOf(first, undo, second)).toEqual(['recovered', 'failing-before', 'worse']);
    expect(project.transitions).toMatchObject([
      { kind: 'worsened', failure: { suspects: [first] } },
      { kind: 'recovered' },
      { kind: 'worsened', failure: { suspects: [second] } },
    ]);
  });

  it.each([
    [1, 3],
    [1, 12],
    [0.2, 30],
    [0.4, 45],
  ])('does not call a change harmless that had an error share of %d until its undo after %d s', (share, seconds) => {
    const bad = project.publishWithErrors(share, seconds);
    const undo = project.publishWithErrors(0, 30);
    project.ledger = undefined;
    project.run(590);
    expect(statesOf(bad, undo)).toEqual(['unknown', 'no-harm-seen']);
  });

  it('counts the good work that proves a recovery towards the last good values', () => {
    const harmless = project.publishWithErrors(1, 40);
    project.errorShare = 0;
    project.run(75);
    const bad = project.publishWithErrors(1, 30);
    expect(project.transitions).toMatchObject([
      { failure: { suspects: [harmless] } },
      {},
      { failure: { suspects: [bad] } },
    ]);
  });

  it('adds a suspect that ends a recovery before it is proven', () => {
    const first = project.publishWithErrors(1, 40);
    const fix = project.publishWithErrors(0, 12);
    const second = project.publishWithErrors(1, 15);
    expect(project.healthOf(second)).toMatchObject({ state: 'worse', suspects: [second, first] });
    expect(statesOf(fix)).toEqual(['failing-before']);
    expect(project.transitions).toMatchObject([{ kind: 'worsened' }, { kind: 'worsened' }]);
  });

  it('lists ten suspects, the last one before the onset first', () => {
    const earlier = Array.from({ length: 12 }, () => project.publishWithErrors(0, 5));
    const culprit = project.publishWithErrors(0.4, 15);
    const later = project.publishWithErrors(0.4, 600);
    expect(project.healthOf(culprit)?.suspects).toEqual([culprit, ...earlier.slice(-9).reverse()]);
    expect(statesOf(earlier[0]!, later)).toEqual(['unknown', 'failing-before']);
  });

  it.each([
    [70, 0, false],
    [40, 0, true],
    [70, 30, false],
  ])(
    'after %d s of good work, and %d s more with the next change, suspects the first: %s',
    (seconds, delay, isSuspect) => {
      const harmless = project.publishWithErrors(0, seconds);
      const bad = project.publishWithErrors(0, delay);
      project.errorShare = 1;
      project.run(60);
      expect(project.healthOf(bad)).toMatchObject({ suspects: isSuspect ? [bad, harmless] : [bad], lessLikely: [] });
    },
  );

  it.each<[string, Partial<ScriptedProcess>]>([
    ['a JVM', { handlesSigterm: true }],
    ['an agent that said goodbye', { hasLeft: true, failures: [{ key: 'limits', kind: 'crash', at: Infinity }] }],
  ])('gives no advice about SIGTERM for the crash of %s', (_name, fields) => {
    const index = project.publishWithErrors(0, 2);
    project.endAll(fields);
    project.run(60);
    expect(project.healthOf(index)?.message).toMatch(/crashed or went silent after the change\.$/);
  });

  it('tells the change that ended a failure from a wrong fix', () => {
    project.publishWithErrors(1, 30);
    const wrongFix = project.publishWithErrors(1, 30);
    const undo = project.publishWithErrors(0, 30);
    expect(project.healthOf(wrongFix)).toMatchObject({ state: 'failing-before', endedFailure: undefined });
    expect(project.healthOf(undo)).toMatchObject({ state: 'failing-before', endedFailure: true });
  });

  it('compares a failure with the good work after an earlier outage, as the verdict does', () => {
    project.errorShare = 1;
    project.run(600);
    project.publishWithErrors(0, 90);
    expect(project.healthOf(project.publishWithErrors(1, 30))?.message).toMatch(/after the change, 0 of \d+ before/);
  });

  it('counts no refusal as good work', () => {
    for (const process of project.processes) process.shares = { refusals: 1 };
    project.run(700);
    const index = project.publishWithErrors(0, 610);
    expect(project.healthOf(index)).toMatchObject({ state: 'unknown', reason: 'too-little-work', healthyMs: 0 });
  });

  it('lists an app as working only while its work goes well', () => {
    project.start('w', { app: 'worker', isIdle: true });
    project.publishWithErrors(0, 30);
    expect(workingAppsOf(project.ledger!.window, project.now)).toEqual(['web']);
    project.errorShare = 1;
    project.run(15);
    expect(workingAppsOf(project.ledger!.window, project.now)).toEqual([]);
  });

  it('does not date a failure by a blip before the change', () => {
    project.publishWithErrors(1, 10);
    project.errorShare = 0;
    project.run(30);
    const bad = project.publishWithErrors(1, 30);
    expect(project.healthOf(bad)?.suspects[0]).toBe(bad);
  });

  it('shows a failing app without blaming a change that it never read', () => {
    const unread = project.publish('banner');
    project.errorShare = 1;
    project.run(60);
    expect(failingAppsOf(project.window)).toEqual(['web']);
    project.run(600);
    expect(statesOf(unread)).toEqual(['unknown']);
    expect(project.transitions).toEqual([]);
  });

  it('does not blame changes during a fresh incident', () => {
    project.errorShare = 1;
    project.run(10);
    const changes = [project.publishWithErrors(1, 2), project.publishWithErrors(1, 200)];
    expect(statesOf(...changes)).toEqual(['failing-before', 'failing-before']);
  });

  it('counts the healthy time of a fix, and finds a bad change although the baseline is an outage', () => {
    project.errorShare = 1;
    project.run(600);
    const fix = project.publishWithErrors(0, 90);
    expect(project.healthOf(fix)?.healthyMs).toBeGreaterThan(60_000);
    expect(statesOf(fix, project.publishWithErrors(1, 30))).toEqual(['failing-before', 'worse']);
  });

  it('drops an outage from the baseline once the app works, even if no failure was called', () => {
    project.hasCandidate = true;
    project.errorShare = 1;
    project.run(600);
    project.hasCandidate = false;
    project.publishWithErrors(0, 100);
    expect(statesOf(project.publishWithErrors(1, 30))).toEqual(['worse']);
  });

  it('finds a bad change right after a long outage has ended its window', () => {
    project.publishWithErrors(1, 900);
    project.errorShare = 0;
    project.run(20);
    expect(project.window.closedAt).not.toBeNull();
    expect(statesOf(project.publishWithErrors(0.4, 100))).toEqual(['worse']);
  });

  it('finds a bad change right after a recovery and a roll-over', () => {
    project.publishWithErrors(1, 1_900);
    project.publishWithErrors(0, 90);
    expect(project.windows.size).toBe(2);
    expect(statesOf(project.publishWithErrors(0.4, 100))).toEqual(['worse']);
  });

  it('does not roll over while requests begin to fail, which would lose a report', () => {
    for (let count = 0; count < 4; count++) project.publishWithErrors(0, 448);
    project.errorShare = 0.4;
    project.run(10);
    expect([project.windows.size, project.ledger?.window.apps[0]?.failures]).toEqual([1, []]);
  });

  it('announces a failure that begins in the last minute, with the change as a less likely cause', () => {
    const index = project.publishWithErrors(0, 570);
    project.errorShare = 1;
    project.run(60);
    expect(project.healthOf(index)).toMatchObject({ state: 'watching', healthyMs: 0 });
    project.run(100);
    expect(project.healthOf(index)).toMatchObject({ state: 'unknown', suspects: [], lessLikely: [index] });
    expect(project.transitions).toMatchObject([{ kind: 'worsened' }]);
  });

  it.each([
    [0.5, 'worse'],
    [0, 'no-harm-seen'],
  ])('calls a pool of recycled workers with an error share of %d %s', (errorShare, state) => {
    const recycle = (rounds: number): void => {
      for (let round = 0; round < rounds; round++) {
        const worker = project.start('a', { pool: 'p' });
        project.run(3);
        project.end(worker, { hasLeft: true });
      }
    };
    project.endAll({ hasLeft: true });
    project.start('a', { isIdle: true });
    recycle(20);
    const index = project.publishWithErrors(errorShare, 0);
    recycle(205);
    expect(statesOf(index)).toEqual([state]);
  });
});

describe('rollouts', () => {
  it('blames no published change for the errors and crashes of holders', () => {
    project.publishWithErrors(0, 20);
    project.hasCandidate = true;
    project.rolloutStartedAt = project.now;
    project.errorShare = 1;
    project.run(40);
    project.endAll({ hasLeft: false });
    project.run(300);
    expect(project.transitions).toEqual([]);
  });

  it('stops suspecting a change that a holder crashed with, once it has worked without the candidate', () => {
    project.end(project.processes[1]!, { hasLeft: true });
    Object.assign(project, { hasCandidate: true, rolloutStartedAt: project.now });
    project.publishWithErrors(0, 5);
    project.endAll({ hasLeft: false });
    project.hasCandidate = false;
    project.start('a');
    project.run(8);
    expect(project.ledger?.window.apps[0]?.suspectedSince).toBeDefined();
    project.run(30);
    expect(project.ledger?.window.apps[0]?.suspectedSince).toBeUndefined();
  });

  it('gives a change no credit for work with a candidate of its config', () => {
    const [hidden, other] = [project.publish(), project.publish('limits')];
    Object.assign(project, { hasCandidate: true, rolloutStartedAt: project.now });
    project.run(100);
    expect(project.healthOf(hidden)?.healthyMs).toBe(0);
    expect(project.healthOf(other)?.healthyMs).toBeGreaterThan(60_000);
  });

  it('blames a change that is published while all instances hold a candidate', () => {
    project.hasCandidate = true;
    project.rolloutStartedAt = project.now;
    project.run(60);
    expect(statesOf(project.publishWithErrors(1, 30))).toEqual(['worse']);
  });

  it('blames a change whose failures began just before a rollout', () => {
    const bad = project.publishWithErrors(1, 10);
    project.hasCandidate = true;
    project.rolloutStartedAt = project.now;
    project.run(20);
    expect(statesOf(bad)).toEqual(['worse']);
  });

  it('blames a change although its failures have halted the rollout', () => {
    project.hasCandidate = true;
    project.rolloutStartedAt = project.now;
    project.run(60);
    const bad = project.publishWithErrors(1, 10);
    project.hasCandidate = false;
    project.run(20);
    expect(statesOf(bad)).toEqual(['worse']);
  });

  it('suspects a change again when the rollout of its fix is halted', () => {
    const bad = project.publishWithErrors(1, 40);
    Object.assign(project, { hasCandidate: true, rolloutStartedAt: project.now, errorShare: 0 });
    project.run(200);
    expect(statesOf(bad)).toEqual(['recovered']);
    Object.assign(project, { hasCandidate: false, errorShare: 1 });
    project.run(200);
    expect(project.transitions.at(-1)).toMatchObject({ kind: 'worsened', failure: { suspects: [bad] } });
  });

  it('finds damage that begins after a rollout has finished', () => {
    project.hasCandidate = true;
    project.run(60);
    project.hasCandidate = false;
    expect(statesOf(project.publishWithErrors(1, 60))).toEqual(['worse']);
  });
});

describe('the watch', () => {
  it('watches a good change from the write on, and closes after ten minutes', () => {
    const good = project.publish();
    expect(project.healthOf(good)).toMatchObject({ state: 'watching', healthyMs: 0 });
    project.run(61);
    expect(project.healthOf(good)).toMatchObject({ state: 'watching', healthyMs: 61_000 });
    project.run(545);
    expect(project.healthOf(good)).toMatchObject({ state: 'no-harm-seen', healthyMs: 600_000 });
    expect(project.window.closedAt).not.toBeNull();
  });

  it.each(['hang', 'fail'])('counts no more than one report as healthy if requests %s', (fault) => {
    project.publishWithErrors(0, 62);
    const bad = project.publishWithErrors(0.4, 0);
    for (const process of project.processes) process.isIdle = fault === 'hang';
    for (let second = 0; second < 30; second++) {
      project.run(1);
      expect(project.healthOf(bad)?.healthyMs).toBeLessThanOrEqual(5_000);
    }
  });

  it('does not count the time that a new leader has missed as healthy', () => {
    const index = project.publishWithErrors(0, 61);
    project.ledger = undefined;
    project.hasGap = true;
    project.run(30);
    project.hasGap = false;
    project.run(31);
    expect(project.healthOf(index)?.healthyMs).toBe(61_000 + 25_000);
  });

  it('names an app that uses the change but shows no work', () => {
    project.start('w', { app: 'worker', isIdle: true });
    expect(project.healthOf(project.publishWithErrors(0, 610))?.message).toMatch(
      /Too little work was measured for worker/,
    );
  });

  it('cannot tell about a change with more configs than clients are asked about', () => {
    const index = project.publish('checkout', ...Array.from({ length: 200 }, (_, n) => `key-${n}`));
    project.run(610);
    expect(project.healthOf(index)).toMatchObject({ state: 'unknown', healthyMs: 0 });
  });

  it.each([
    ['the whole project', 'worse', null],
    ['only other configs', 'watching', ['key-0']],
  ])('calls such a change, if a failing app follows %s, %s', (_, state, keys) => {
    for (const process of project.processes) process.keys = keys;
    const index = project.publish(...Array.from({ length: 250 }, (_key, n) => `key-${n}`), 'checkout');
    project.errorShare = 1;
    project.run(30);
    expect(statesOf(index)).toEqual([state]);
  });

  it.each([
    ['failing workers follow', 'worse', 1],
    ['the pool has shut down', 'unknown', 0],
  ])('watches a change while a pool has no worker, and if %s, calls it %s', (_, state, successorCount) => {
    project.endAll({ hasLeft: true });
    project.start('a', { pool: 'p' });
    project.run(10);
    project.endAll({ hasLeft: true });
    project.run(3);
    const index = project.publishWithErrors(0.4, 3);
    if (successorCount > 0) project.start('a', { pool: 'p' });
    project.run(610);
    expect(statesOf(index)).toEqual([state]);
  });

  it('opens no window for configs that no instance follows', () => {
    for (const process of project.processes) process.keys = ['limits'];
    expect(statesOf(project.publishWithErrors(1, 60))).toEqual([undefined]);
    expect(project.writeCount).toBe(0);
  });

  it('watches a change that is made between two starts of the app', () => {
    project.endAll({ hasLeft: true });
    project.run(60);
    const bad = project.publishWithErrors(1, 20);
    project.start('a');
    project.run(35);
    expect(statesOf(bad)).toEqual(['worse']);
  });

  it('cannot tell if a busy app stops getting work, although another one works', () => {
    project.start('c', { app: 'api' });
    project.run(60);
    const index = project.publishWithErrors(0, 20);
    for (const process of project.processes) process.isIdle = process.app === 'web';
    project.run(600);
    expect(statesOf(index)).toEqual(['unknown']);
  });

  it('stops waiting for a recovery after a day', () => {
    const bad = project.publish();
    project.endAll({ hasLeft: false });
    project.run(86_000);
    expect(openSuspectsOf(project.window)).toEqual([bad]);
    project.run(500);
    expect(openSuspectsOf(project.window)).toEqual([]);
    expect(statesOf(bad)).toEqual(['worse']);
  });

  it('resumes under new leaders, which announce nothing twice', () => {
    const good = project.publishWithErrors(0, 200);
    project.ledger = undefined;
    project.run(410);
    const bad = project.publishWithErrors(1, 10);
    for (const errorShare of [1, 1, 0]) {
      project.ledger = undefined;
      project.errorShare = errorShare;
      project.run(70);
    }
    expect(statesOf(good, bad)).toEqual(['no-harm-seen', 'recovered']);
    expect(project.transitions).toHaveLength(2);
  });

  it('leaves a new leader no suspicion that has ended', () => {
    project.publishWithErrors(0, 115);
    project.errorShare = 1;
    project.run(15);
    project.errorShare = 0;
    project.run(40);
    project.ledger = undefined;
    expect(statesOf(project.publishWithErrors(1, 40))).toEqual(['worse']);
  });

  it('cannot tell during a gap, or after a long one', () => {
    const index = project.publishWithErrors(0, 60);
    project.hasGap = true;
    project.run(240);
    expect(project.healthOf(index)).toMatchObject({ state: 'watching', healthyMs: 0 });
    project.hasGap = false;
    project.run(310);
    expect(statesOf(index)).toEqual(['unknown']);
  });

  it('cannot tell after a restore', () => {
    const index = project.publishWithErrors(0, 500);
    project.windows.set(project.window.id, closeWindow(project.window, project.now));
    project.run(200);
    expect(statesOf(index)).toEqual(['unknown']);
  });

  it('keeps memory and the log bounded with a change every second for an hour', () => {
    const changes = Array.from({ length: 3_600 }, (_, second) => {
      project.run(1);
      return project.publish(second % 2 === 0 ? 'checkout' : `key-${second}`);
    });
    expect(project.noted.list(project.now).length).toBeLessThanOrEqual(maxNotedChanges);
    expect(project.writeCount).toBeLessThan(35);
    for (const window of project.windows.values()) expect(JSON.stringify(window).length).toBeLessThan(20_000);
    expect(project.ledger?.apps.get('web')?.lastReports.size).toBe(2);
    // The ten minutes of these changes span the roll-over.
    expect(statesOf(changes[1_600]!, changes[1_601]!)).toEqual(['no-harm-seen', 'unknown']);
  });

  it('keeps the log bounded if such changes meet a short failure every minute', () => {
    for (let second = 0; second < 3_600; second++) project.publishWithErrors(second % 60 < 2 ? 1 : 0, 1);
    expect(project.window.keys[0]?.replacedDuringSigns).toBeDefined();
    expect(project.writeCount).toBeLessThan(40);
  });

  it('remembers the last change of a config through a burst of other changes', () => {
    const bad = project.publish();
    for (let count = 0; count < 3 * maxNotedChanges; count++) project.publish('banner');
    expect(project.noted.list(project.now).length).toBeLessThanOrEqual(maxNotedChanges);
    project.errorShare = 1;
    project.run(30);
    expect(statesOf(bad)).toEqual(['worse']);
  });
});
