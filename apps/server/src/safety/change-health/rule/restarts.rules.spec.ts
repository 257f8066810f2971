import { type ScriptedProcess, WatchedProject } from '../../../../../../test/support/safety/watched-project';
import { openSuspectsOf } from './window.rules';

let project: WatchedProject;
let a: ScriptedProcess;
let b: ScriptedProcess;
beforeEach(() => {
  project = new WatchedProject();
  [a, b] = project.processes as [ScriptedProcess, ScriptedProcess];
  for (const process of project.processes) process.startupContent = project.content;
});

function publish(content: string, seconds: number): number {
  const index = project.publishContent(content);
  project.run(seconds);
  return index;
}

const statesOf = (...indexes: number[]): unknown[] => indexes.map((index) => project.healthOf(index)?.state);
const notRead = { state: 'unknown', reason: 'not-read', healthyMs: 0 };

describe('a pending change', () => {
  it('gets no healthy time, although another app works with it', () => {
    project.start('c', { app: 'api' });
    const index = publish('new', 120);
    expect(project.healthOf(index)).toMatchObject({ ...notRead, state: 'watching' });
    project.run(500);
    expect(project.healthOf(index)).toMatchObject(notRead);
  });

  it('does not keep the change of another config from being harmless', () => {
    const pending = publish('new', 30);
    const live = project.publish('limits');
    project.run(620);
    expect(statesOf(pending, live)).toEqual(['unknown', 'no-harm-seen']);
  });

  it.each([1, 60])('is not harmless if an undo follows after %d s, whereas the undo is', (seconds) => {
    const untried = publish('new', seconds);
    const undo = publish('initial', 620);
    expect(project.healthOf(untried)).toMatchObject({ state: 'unknown', reason: 'replaced' });
    expect(statesOf(undo)).toEqual(['no-harm-seen']);
  });

  it('is not tried by a cron job, which opens no window either', () => {
    const index = publish('new', 0);
    for (let round = 0; round < 20; round++) {
      const job = project.start('a', { startupContent: 'new' });
      project.run(45);
      project.end(job, { hasLeft: true });
      project.run(15);
    }
    expect(project.healthOf(index)).toMatchObject(notRead);
    expect([project.windows.size, project.window.restarts]).toEqual([1, undefined]);
  });

  it('is tried by a new worker, unless that inherits the old value', () => {
    a.isIdle = true;
    const index = publish('new', 700);
    project.start('a', { pool: 'p', startupContent: 'initial' });
    project.run(700);
    expect(project.healthOf(index)).toMatchObject(notRead);
    project.start('a', { pool: 'p', startupContent: 'new' });
    project.run(620);
    expect(statesOf(index)).toEqual(['no-harm-seen']);
  });

  it('is not blamed if the restart kills the old processes without a goodbye', () => {
    const index = publish('new', 6);
    project.endAll({ hasLeft: false });
    project.run(1);
    for (const name of 'ab') project.start(name, { startupContent: 'new' });
    project.run(620);
    expect([project.transitions, statesOf(index)]).toEqual([[], ['no-harm-seen']]);
  });
});

describe('a process that started with a halted candidate', () => {
  function startWithCandidate(fields: Partial<ScriptedProcess> = {}): ScriptedProcess {
    project.end(b, { hasLeft: true });
    project.end(a, { hasLeft: true });
    return project.start('a', { heldCandidateAt: project.now, haltedKeys: ['checkout'], ...fields });
  }

  beforeEach(() => {
    project.publish('limits');
    project.run(100);
  });

  it.each<[string, Partial<ScriptedProcess>, (process: ScriptedProcess) => void]>([
    ['crashes while it starts', {}, (process) => project.end(process, { hasLeft: false })],
    ['keeps failing with it', { startupContent: 'candidate' }, (process) => (process.shares = { errors: 1 })],
    [
      'is an agent whose service crashes',
      {},
      (process) => (process.failures = [{ key: 'limits', kind: 'crash', at: project.now }]),
    ],
  ])('counts against no published change if it %s', (_name, fields, fail) => {
    const process = startWithCandidate(fields);
    project.run(43);
    fail(process);
    project.run(400);
    expect(project.transitions).toEqual([]);
  });

  it('counts again once it has outlived its start, and is not pending', () => {
    const process = startWithCandidate();
    project.run(180);
    const index = project.publish('limits');
    process.shares = { errors: 1 };
    project.run(30);
    expect(statesOf(index)).toEqual(['worse']);
  });
});

describe('a restart', () => {
  it.each([60, 3_600])('after %d s names the change if one instance of ten then refuses everything', (seconds) => {
    for (let n = 0; n < 8; n++) project.start(`extra-${n}`, { startupContent: project.content });
    project.run(60);
    const index = publish('new', seconds);
    project.restart(a, { shares: { refusals: 1 } });
    project.run(240);
    expect(openSuspectsOf(project.window)).toEqual([index]);
    expect(project.healthOf(index)?.message).toMatch(/^web got worse after the restart that first used this change/);
    project.run(600);
    expect(project.transitions).toHaveLength(1);
  });

  it('judges refusals by the baseline of the processes that it has replaced', () => {
    const index = publish('new', 3_600);
    project.endAll({ hasLeft: true });
    project.run(120);
    project.start('c', { startupContent: 'new', shares: { refusals: 1 } });
    project.run(240);
    expect(project.healthOf(index)?.apps).toMatchObject([{ state: 'worse', signal: 'refusals' }]);
    expect(project.window.id).toBeGreaterThan(index);
  });

  it('takes no baseline from a process that failed, and ended before the change', () => {
    project.endAll({ hasLeft: true });
    const failing = project.start('c', { startupContent: 'halted candidate', shares: { errors: 1 } });
    project.run(100);
    project.end(failing, { hasLeft: true });
    project.run(10);
    const index = publish('new', 2);
    project.start('c', { startupContent: 'new', shares: { errors: 1 } });
    project.run(35);
    expect(statesOf(index)).toEqual(['worse']);
  });

  it('is not excused by cold starts in an open window, which are all the work before the change', () => {
    project.endAll({ hasLeft: true });
    project.run(700);
    const idle = project.start('idle', { isIdle: true });
    project.run(1);
    project.publish('limits');
    project.run(100);
    project.end(idle, { hasLeft: true });
    const cold = project.start('c', { startupContent: project.content, shares: { errors: 1 } });
    project.run(5);
    const index = publish('new', 1);
    cold.isIdle = true;
    project.run(30);
    project.restart(cold, { shares: { errors: 1 } });
    project.run(35);
    expect(project.window.apps[0]?.earlierShares?.['responses']).toBe(0.4);
    expect(statesOf(index)).toEqual(['worse']);
  });

  it('names every change that it first used, if the new processes crash', () => {
    const first = publish('bad', 700);
    const second = publish('bad and more', 700);
    project.end(a, { hasLeft: true });
    for (let round = 0; round < 3; round++) {
      project.run(2);
      const process = project.start('a', { startupContent: project.content });
      project.run(1);
      project.end(process, { hasLeft: false });
    }
    project.run(60);
    expect(project.healthOf(first)).toMatchObject({ state: 'worse', suspects: [second, first] });
  });

  it('is blamed on a change that the old processes lacked because they started from a stale cache', () => {
    const index = publish('new', 700);
    project.endAll({ hasLeft: true, unreadKeys: undefined });
    const stale = project.start('a', { startupContent: 'other' });
    project.run(700);
    project.restart(stale, { shares: { errors: 1 } });
    project.run(60);
    expect(openSuspectsOf(project.window)).toEqual([index]);
  });

  it('is not watched if only the supervisor of workers that read on every request was pending', () => {
    project.end(b, { hasLeft: true });
    a.isIdle = true;
    project.run(700);
    const worker = project.start('a', { pool: 'p' });
    const index = publish('new', 700);
    project.end(worker, { hasLeft: true });
    project.restart(a, { isIdle: true });
    project.start('a', { pool: 'q', shares: { errors: 1 } });
    project.run(60);
    expect([project.transitions, statesOf(index)]).toEqual([[], ['no-harm-seen']]);
  });

  it('blames nothing if only the old processes fail', () => {
    publish('new', 700);
    project.restart(a);
    project.run(60);
    b.shares = { errors: 1 };
    project.run(220);
    expect(project.window.apps[0]?.failures).toMatchObject([{ signal: 'responses', suspects: [] }]);
  });

  it.each(['crashes', 'fails'])('that %s and is given up has not recovered until the change is undone', (fault) => {
    const bad = publish('bad', 700);
    const broken = project.start('c', { startupContent: 'bad', shares: { errors: 1 } });
    project.run(fault === 'crashes' ? 1 : 60);
    project.end(broken, { hasLeft: fault === 'fails' });
    project.run(900);
    expect(statesOf(bad)).toEqual(['worse']);
    publish('initial', 60);
    expect(statesOf(bad)).toEqual(['recovered']);
  });

  it('of an idle instance leaves the change untested for the next one', () => {
    const bad = publish('bad', 700);
    project.restart(a, { isIdle: true });
    project.run(1_400);
    project.restart(b, { shares: { errors: 1 } });
    project.run(60);
    expect(statesOf(bad)).toEqual(['worse']);
  });

  it('is needed for an undo too', () => {
    const bad = publish('bad', 700);
    const broken = project.restart(a, { shares: { errors: 1 } });
    project.run(60);
    const undo = publish('initial', 120);
    expect(statesOf(bad)).toEqual(['worse']);
    expect(project.healthOf(undo)).toMatchObject({ state: 'failing-before', healthyMs: 0 });
    project.restart(broken);
    project.run(60);
    expect(statesOf(bad)).toEqual(['recovered']);
    expect(project.healthOf(undo)).toMatchObject({ state: 'failing-before', endedFailure: true });
  });

  it('is no suspect at later restarts once it has done good work', () => {
    const index = publish('new', 700);
    project.restart(a);
    project.run(130);
    expect(project.healthOf(index)).toMatchObject({ state: 'watching', apps: [{ restartedAt: expect.any(String) }] });
    expect(project.healthOf(index)?.healthyMs).toBeGreaterThan(120_000);
    project.run(600);
    const unrelated = project.publish('limits');
    project.run(700);
    project.ledger = undefined;
    project.restart(b, { shares: { errors: 1 } });
    project.run(300);
    expect(statesOf(index, unrelated)).toEqual(['no-harm-seen', 'no-harm-seen']);
    expect(project.transitions).toEqual([]);
  });

  it('does not call a change harmless that was replaced before it', () => {
    const replaced = publish('bad', 700);
    const current = publish('good', 700);
    project.restart(a);
    project.run(620);
    expect(statesOf(replaced, current)).toEqual(['unknown', 'no-harm-seen']);
  });

  it('raises no alarm for one later deployment without goodbyes, but for crashes that repeat', () => {
    const index = publish('new', 700);
    const killAndReplace = (): void => {
      project.endAll({ hasLeft: false });
      project.run(2);
      for (const name of 'ab') project.start(name, { startupContent: 'new' });
    };
    for (const process of [a, b]) project.restart(process);
    project.run(240);
    killAndReplace();
    project.run(240);
    expect(project.healthOf(index)).toMatchObject({ state: 'watching', healthyMs: 0 });
    killAndReplace();
    project.run(10);
    expect(project.transitions).toMatchObject([{ failure: { suspects: [], lessLikely: [index] } }]);
  });

  it('tests a change once the successor of a process that crashed early has lasted', () => {
    const index = publish('new', 700);
    project.end(a, { hasLeft: true });
    project.restart(b);
    project.run(5);
    project.end(project.processes.at(-1)!, { hasLeft: false });
    project.run(2);
    project.start('b', { startupContent: 'new' });
    project.run(170);
    expect(project.healthOf(index)).toMatchObject({ reason: 'inconclusive' });
    project.run(440);
    expect(statesOf(index)).toEqual(['no-harm-seen']);
  });

  describe('after a change and its undo', () => {
    beforeEach(() => {
      publish('base', 700);
      [a, b] = [project.restart(a), project.restart(b)];
      project.run(1_400);
    });

    it.each([70, 700])('%d s apart has neither as a suspect', (seconds) => {
      publish('mistake', seconds);
      publish('base', seconds);
      const bad = publish('bad', seconds);
      project.restart(a, { shares: { errors: 1 } });
      project.run(60);
      expect(project.healthOf(bad)).toMatchObject({ state: 'worse', suspects: [bad], lessLikely: [] });
    });

    it('has no suspect if the process that was pending in between has ended', () => {
      publish('mistake', 700);
      project.end(a, { hasLeft: true });
      publish('base', 30);
      project.start('a', { startupContent: 'base' });
      project.run(30);
      expect(project.window.restarts).toBeUndefined();
    });
  });

  it('keeps the log bounded while an idle app keeps starting processes', () => {
    publish('new', 700);
    for (let round = 0; round < 40; round++) {
      const process = project.start(`job-${round}`, { startupContent: 'new', isIdle: true });
      project.run(30);
      project.end(process, { hasLeft: true });
      project.run(90);
    }
    expect(project.writeCount).toBeLessThan(80);
  });
});
