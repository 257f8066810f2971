import { WatchedProject } from '../../../../../../test/support/safety/watched-project';
import { findLastGoodIndexes } from './last-good.rules';
import { watchMs } from './window.rules';

let project: WatchedProject;
beforeEach(() => {
  project = new WatchedProject();
});

/** Publishes a change after which this share of the responses fails. */
function publishWithErrors(errorShare: number, seconds: number): number {
  const index = project.publish();
  project.errorShare = errorShare;
  project.run(seconds);
  return index;
}

/** Records that the instance "a" has failed to start with this change in its turn. */
function failRestart(index: number): void {
  project.failedRestarts = [{ app: 'web', instance: 'a', key: 'checkout', index, kind: 'crash', at: project.now }];
}

const statesOf = (...indexes: number[]): unknown[] => indexes.map((index) => project.healthOf(index)?.state);

describe('reported failures', () => {
  it('blames only the last change of the config, until it applies again', () => {
    const earlier = publishWithErrors(0, 10);
    const bad = project.publish();
    const other = project.publish('limits');
    project.processes[0]!.failures = [{ key: 'checkout', kind: 'listener', at: project.now }];
    project.run(10);
    expect(statesOf(earlier, bad, other)).toEqual(['watching', 'worse', 'watching']);
    expect(project.healthOf(bad)?.message).toBe(
      'web: a listener for checkout failed on 1 of 2 instances after the change.',
    );
    project.processes[0]!.failures = [];
    project.run(10);
    expect(statesOf(bad)).toEqual(['recovered']);
  });

  it('restores no value that could not be parsed, if its fix fails too', () => {
    const unparsed = project.publish();
    project.processes[0]!.failures = [{ key: 'checkout', kind: 'parse', at: project.now }];
    project.run(120);
    project.processes[0]!.failures = [];
    publishWithErrors(1, 40);
    expect([...findLastGoodIndexes(project.window, 'web')]).toEqual([['checkout', unparsed - 1]]);
  });

  it('restores no attempt at a fix that was replaced before the recovery', () => {
    for (const process of project.processes) process.isIdle = true;
    const unparsed = project.publish();
    project.processes[0]!.failures = [{ key: 'checkout', kind: 'parse', at: project.now }];
    project.run(20);
    project.publish();
    project.run(watchMs / 1_000);
    project.publish();
    project.processes[0]!.failures = [];
    project.run(20);
    expect(statesOf(unparsed)).toEqual(['recovered']);
    expect([...findLastGoodIndexes(project.window, 'web')]).toEqual([['checkout', unparsed - 1]]);
  });

  it('blames a change for services that turn unhealthy only if they are a fifth of the app', () => {
    for (let n = 0; n < 8; n++) project.start(`extra-${n}`);
    const change = publishWithErrors(0, 30);
    const states = project.processes.slice(0, 2).flatMap((process) => {
      process.failures = [{ key: 'checkout', kind: 'crash', at: project.now }];
      project.run(10);
      return statesOf(change);
    });
    expect(states).toEqual(['watching', 'worse']);
  });

  it('does not call a change harmless whose undo cures one unhealthy service of ten', () => {
    for (let n = 0; n < 8; n++) project.start(`extra-${n}`);
    const bad = publishWithErrors(0, 10);
    project.processes[0]!.failures = [{ key: 'checkout', kind: 'crash', at: project.now }];
    project.run(60);
    project.processes[0]!.failures = [];
    const undo = publishWithErrors(0, 620);
    expect(statesOf(bad, undo)).toEqual(['unknown', 'no-harm-seen']);
  });

  it('sees the recovery although one service of ten stays unhealthy', () => {
    for (let n = 0; n < 8; n++) project.start(`extra-${n}`);
    const [broken, ...others] = project.processes;
    broken!.failures = [{ key: 'limits', kind: 'crash', at: project.now }];
    const bad = publishWithErrors(0, 20);
    for (const process of others) process.failures = [{ key: 'checkout', kind: 'crash', at: project.now }];
    project.run(30);
    for (const process of others) process.failures = [];
    publishWithErrors(0, 60);
    expect(statesOf(bad)).toEqual(['recovered']);
    expect(project.transitions).toHaveLength(2);
  });

  it('announces one failure, with the newest suspect first, if an agent names several configs', () => {
    const earlier = publishWithErrors(0, 10);
    const later = project.publish('limits');
    project.processes[0]!.failures = ['checkout', 'limits'].map((key) => ({ key, kind: 'reload', at: project.now }));
    project.run(20);
    project.processes[0]!.failures = project.processes[0]!.failures.filter(({ key }) => key !== 'limits');
    project.run(20);
    expect(project.transitions).toMatchObject([{ failure: { key: 'limits', suspects: [later, earlier] } }]);
  });

  it('suspects every change that a failed service started with, and none if it also had a candidate', () => {
    const planned = publishWithErrors(0, 10);
    const unplanned = project.publish('limits');
    project.run(3);
    const [a, b] = project.processes;
    const fail = (instance: string): void => {
      project.failedRestarts = [
        { app: 'web', instance, key: 'checkout', index: planned, kind: 'crash', at: project.now },
      ];
      project.run(10);
    };
    project.end(a!, { hasLeft: true, heldCandidateAt: project.now });
    fail('a');
    expect(project.transitions).toEqual([]);
    project.end(b!, { hasLeft: true });
    fail('b');
    expect(project.transitions).toMatchObject([{ failure: { suspects: [unplanned, planned] } }]);
  });

  it('sees no recovery from a failed start until that instance works again', () => {
    const bad = publishWithErrors(0, 5);
    project.end(project.processes[0]!, { hasLeft: true });
    failRestart(bad);
    project.run(20);
    project.failedRestarts = [];
    publishWithErrors(0, 90);
    expect(statesOf(bad)).toEqual(['worse']);
    project.start('a');
    project.run(15);
    expect(statesOf(bad)).toEqual(['recovered']);
  });

  it('sees no recovery while a supervisor keeps a failed instance down, although a new one works', () => {
    const bad = publishWithErrors(0, 5);
    project.end(project.processes[0]!, { hasLeft: true });
    failRestart(bad);
    project.awaitedInstances = [{ app: 'web', instance: 'a', hasFailed: true }];
    project.run(20);
    project.failedRestarts = [];
    project.start('new');
    publishWithErrors(0, 200);
    expect(statesOf(bad)).toEqual(['worse']);
    project.awaitedInstances = [];
    project.run(15);
    expect(statesOf(bad)).toEqual(['recovered']);
  });

  it('sees the recovery if a failed instance was replaced long before its stop has ended', () => {
    const bad = publishWithErrors(0, 5);
    project.end(project.processes[0]!, { hasLeft: true });
    failRestart(bad);
    project.run(20);
    project.start('new');
    publishWithErrors(0, 60);
    expect(statesOf(bad)).toEqual(['worse']);
    project.failedRestarts = [];
    project.run(15);
    expect(statesOf(bad)).toEqual(['recovered']);
  });

  it('sees no recovery while a connected instance has failed to start without a turn', () => {
    const bad = publishWithErrors(0, 5);
    failRestart(bad);
    project.run(20);
    project.failedRestarts = [];
    project.awaitedInstances = [{ app: 'web', instance: 'idle', hasFailed: true }];
    project.start('idle', { isIdle: true });
    publishWithErrors(0, 90);
    expect(statesOf(bad)).toEqual(['worse']);
  });

  it('lets a new leader see no recovery from a failed start in its first minute', () => {
    const bad = publishWithErrors(0, 5);
    failRestart(bad);
    project.run(20);
    project.ledger = undefined;
    project.failedRestarts = [];
    publishWithErrors(0, 50);
    expect(statesOf(bad)).toEqual(['worse']);
    project.run(20);
    expect(statesOf(bad)).toEqual(['recovered']);
  });

  it('announces one failure and one recovery if a failed restart leads to a crash loop', () => {
    project.start('c');
    const bad = project.publish();
    project.run(5);
    failRestart(bad);
    let agent = project.processes[0]!;
    for (let crash = 0; crash < 10; crash++) {
      project.end(agent, { hasLeft: false });
      project.run(5);
      agent = project.start('a');
      project.run(3);
    }
    project.failedRestarts = [];
    publishWithErrors(0, 10);
    expect(statesOf(bad)).toEqual(['worse']);
    project.run(120);
    expect(project.transitions).toMatchObject([{ kind: 'worsened' }, { kind: 'recovered' }]);
  });

  it('sees no recovery, and blames no attempted fix, if an agent restarts while its service is unhealthy', () => {
    const bad = project.publish();
    for (const process of project.processes) process.failures = [{ key: 'checkout', kind: 'reload', at: project.now }];
    project.run(20);
    const fix = project.publish('limits');
    project.endAll({ hasLeft: true });
    const agent = project.start('a', { hasProblem: true });
    project.run(60);
    expect(statesOf(bad)).toEqual(['worse']);
    agent.failures = ['checkout', 'limits'].map((key) => ({ key, kind: 'reload', at: project.now }));
    project.run(10);
    expect(statesOf(bad, fix)).toEqual(['worse', 'failing-before']);
    Object.assign(agent, { failures: [], hasProblem: false });
    project.run(10);
    expect(project.transitions).toMatchObject([{ kind: 'worsened' }, { kind: 'recovered' }]);
  });

  it('calls no change harmless while the service is unhealthy after a change of another config', () => {
    project.publish('limits');
    for (const process of project.processes) process.failures = [{ key: 'limits', kind: 'crash', at: project.now }];
    project.run(20);
    expect(project.healthOf(publishWithErrors(0, 610))).toMatchObject({ state: 'failing-before', healthyMs: 0 });
  });

  it('does not let one hide an outage after another change', () => {
    const first = project.publish('limits');
    project.processes[0]!.failures = [{ key: 'limits', kind: 'parse', at: project.now }];
    project.run(60);
    expect(statesOf(first, publishWithErrors(1, 30))).toEqual(['worse', 'worse']);
  });
});
