import { type ScriptedProcess, WatchedProject } from '../../../../../../test/support/safety/watched-project';
import { findLastGoodIndexes } from './last-good.rules';

let project: WatchedProject;
let a: ScriptedProcess;
let b: ScriptedProcess;
beforeEach(() => {
  project = new WatchedProject();
  [a, b] = project.processes as [ScriptedProcess, ScriptedProcess];
});

const listKeysToRestore = (): readonly string[] => [...findLastGoodIndexes(project.ledger!.window, 'web').keys()];

it('accepts a former suspect that works in the controls of a rollout of its config', () => {
  project.publishWithErrors(1, 40);
  project.errorShare = 0;
  project.run(20);
  Object.assign(project, { hasCandidate: true, rolloutStartedAt: project.now });
  b.isControl = true;
  project.run(30);
  expect(listKeysToRestore()).toEqual(['checkout']);
  project.run(40);
  expect(listKeysToRestore()).toEqual([]);
});

describe('in an app that reads a config at startup', () => {
  beforeEach(() => {
    project.end(b, { hasLeft: true });
    a.startupContent = project.content;
  });

  function restartWith(content: string, seconds: number): number {
    const index = project.publishContent(content);
    project.run(10);
    a = project.restart(a);
    project.run(seconds);
    return index;
  }

  it('accepts a change that keeps working while a candidate waits for a restart', () => {
    restartWith('new', 20);
    Object.assign(project, { content: 'candidate', hasCandidate: true, rolloutStartedAt: project.now });
    project.run(60);
    expect(listKeysToRestore()).toEqual([]);
  });

  it('accepts a fix that keeps working, although a change that waits for a restart replaced it during the failure', () => {
    const bad = restartWith('bad', 0);
    project.errorShare = 1;
    project.run(40);
    expect(project.healthOf(bad)?.state).toBe('worse');
    restartWith('fix', 0);
    project.run(1);
    const pending = project.publishContent('pending');
    project.run(4);
    project.errorShare = 0;
    project.run(120);
    expect(project.ledger?.window.lastGood?.[0]?.untested).toMatchObject([{ index: pending }]);
  });
});
