import { type ScriptedProcess, WatchedProject } from '../../../../../../test/support/safety/watched-project';
import { findLastGoodIndexes } from './last-good.rules';
import { workingAppsOf } from './window.rules';

interface Instance {
  readonly agent: ScriptedProcess;
  service: ScriptedProcess;
}

let project: WatchedProject;
let instances: [Instance, Instance, ...Instance[]];

/** Eight agents give "checkout" to a service that only counts its requests. */
beforeEach(() => {
  project = new WatchedProject();
  project.endAll({ hasLeft: true });
  project.run(700);
  const loads = [{ index: 1, candidates: [], at: project.now }];
  instances = Array.from('abcdefgh', (name) => ({
    agent: project.start(name, { isAgent: true, takesTurns: true, isIdle: true, keys: ['checkout'], loads }),
    service: project.start(name),
  })) as typeof instances;
  project.publish('banner');
  project.run(700);
});

/** The old service says no goodbye. */
function restart(instance: Instance, index: number, errors = 0): void {
  const { agent, service } = instance;
  const stopped = (agent.loads ?? []).map((load) => ({ stoppedAt: project.now, ...load }));
  project.end(service, { hasLeft: false });
  agent.loads = [...stopped, { index, candidates: [], at: project.now + 1 }];
  project.run(2);
  instance.service = project.start(agent.instance, { shares: { errors } });
}

function publish(seconds: number, key = 'checkout'): number {
  const index = project.publish(key);
  project.run(seconds);
  return index;
}

const isGreen = (): boolean => workingAppsOf(project.ledger!.window, project.now).length > 0;
const gateOf = () => project.window.apps[0]?.gate;

describe('a change that agents apply', () => {
  it('gets no credit for the work of services that have not restarted', () => {
    const index = publish(120);
    expect(project.healthOf(index)?.healthyMs).toBe(0);
    expect(gateOf()?.provenIndex).toBeLessThan(index);
  });

  it('is proven by ten seconds of good work in the first instance', () => {
    const index = publish(10);
    restart(instances[0], index);
    project.run(5);
    expect(gateOf()?.provenIndex).toBeLessThan(index);
    project.run(15);
    expect(gateOf()).toEqual({ provenIndex: index });
  });

  it('is worse within 30 s if the first instance fails, although the others have worked for minutes', () => {
    const index = publish(200);
    restart(instances[0], index, 1);
    project.run(12);
    expect(isGreen()).toBe(false);
    expect(gateOf()).toMatchObject({ isSuspected: true, failingInstances: ['a'] });
    project.run(18);
    expect(project.transitions).toMatchObject([{ failure: { suspects: [index] } }]);
  });

  it('names the instance that it fails in part, and not one with fewer failures', () => {
    const index = publish(10);
    restart(instances[0], index, 0.4);
    instances[1].service.shares = { errors: 0.02 };
    project.run(60);
    expect(gateOf()).toMatchObject({ failingInstances: [], affectedInstances: ['a'] });
  });

  it('no longer names an instance that works again, once another one fails in part', () => {
    const index = publish(10);
    restart(instances[0], index, 0.5);
    project.run(60);
    instances[0].service.shares = { errors: 0 };
    restart(instances[1], index, 0.2);
    project.run(10);
    expect(gateOf()?.affectedInstances).toEqual(['b']);
  });

  it('names the first instance after the suspicion has lapsed, if its last requests failed', () => {
    const index = publish(10);
    restart(instances[0], index, 1);
    project.run(6);
    instances[0].service.isIdle = true;
    project.run(35);
    expect(gateOf()).toEqual({ provenIndex: expect.any(Number), failingInstances: ['a'] });
  });

  it('is a suspect although the holder of a rollout had a cold start just before its publication', () => {
    project.publish('banner');
    project.hasCandidate = true;
    project.rolloutStartedAt = project.now;
    project.errorShare = 1;
    project.run(15);
    project.errorShare = 0;
    const index = publish(45);
    restart(instances[0], index, 1);
    project.run(30);
    expect(project.healthOf(index)?.state).toBe('worse');
  });

  it('is worse although a rollout has picked the failing instance, which has yet to restart for it', () => {
    const index = publish(5);
    restart(instances[0], index);
    // The agent counts the requests of its service.
    const { agent, service } = instances[0];
    service.isIdle = true;
    project.run(60);
    Object.assign(project, { hasCandidate: true, rolloutStartedAt: project.now });
    Object.assign(agent, { isIdle: false, shares: { errors: 1 } });
    project.run(35);
    expect(project.healthOf(index)?.state).toBe('worse');
  });

  it('is worse although a rollout begins while it is suspected, long after a slow start', () => {
    const index = publish(5);
    restart(instances[0], index, 1);
    instances[0].service.isIdle = true;
    project.run(30);
    instances[0].service.isIdle = false;
    project.run(12);
    Object.assign(project, { hasCandidate: true, rolloutStartedAt: project.now });
    project.run(20);
    expect(project.healthOf(index)?.state).toBe('worse');
  });

  it('is worse without the wait of a partial failure, although only the other instances work while the failing one restarts', () => {
    const index = publish(5);
    restart(instances[0], index, 1);
    project.run(12);
    restart(instances[0], index, 1);
    instances[0].service.isIdle = true;
    project.run(5);
    instances[0].service.isIdle = false;
    project.run(20);
    expect(project.healthOf(index)?.state).toBe('worse');
  });

  it('is worse within 30 s although its undo has made the other instances the newest', () => {
    const bad = publish(5);
    restart(instances[0], bad, 1);
    project.run(8);
    const undo = project.publish();
    for (const { agent } of instances.slice(1)) agent.loads = agent.loads?.map((load) => ({ ...load, index: undo }));
    project.run(22);
    expect(project.transitions).toMatchObject([{ failure: { suspects: [bad] } }]);
  });

  it('is the only suspect after one that has worked, and the only one that Restore undoes', () => {
    const harmless = publish(5);
    restart(instances[0], harmless);
    project.run(75);
    const bad = publish(5);
    restart(instances[1], bad, 1);
    project.run(30);
    expect(project.healthOf(bad)).toMatchObject({ state: 'worse', suspects: [bad], lessLikely: [] });
    expect([...findLastGoodIndexes(project.window, 'web')]).toEqual([['checkout', bad - 1]]);
  });

  it('is no suspect if the instances without it fail too', () => {
    const index = publish(5);
    restart(instances[0], index, 1);
    project.errorShare = 1;
    project.run(30);
    expect(project.transitions).toMatchObject([{ failure: { suspects: [], lessLikely: [index] } }]);
  });

  it('is a suspect although an instance without it has a cold start', () => {
    const index = publish(5);
    restart(instances[1], index - 1, 1);
    for (const { service } of instances.slice(2)) service.isIdle = true;
    restart(instances[0], index, 1);
    project.run(30);
    expect(project.transitions).toMatchObject([{ failure: { suspects: [index] } }]);
  });

  it('is no suspect of a live change while it waits for its restart, and Restore keeps it', () => {
    publish(20);
    const bad = project.publish('limits');
    project.errorShare = 1;
    project.run(30);
    expect(project.healthOf(bad)?.suspects).toEqual([bad]);
    expect([...findLastGoodIndexes(project.window, 'web').keys()]).toEqual(['limits']);
  });

  it('has not recovered until the failing instance works again', () => {
    const bad = publish(5);
    restart(instances[0], bad, 1);
    project.run(30);
    const undo = project.publish();
    for (const { agent } of instances.slice(1)) agent.loads = agent.loads?.map((load) => ({ ...load, index: undo }));
    project.run(60);
    expect(project.healthOf(bad)?.state).toBe('worse');
    restart(instances[0], undo);
    project.run(25);
    expect([project.healthOf(bad)?.state, isGreen()]).toEqual(['recovered', true]);
  });

  it('is the suspect of a new failure if it arrived just before the recovery from the previous one', () => {
    restart(instances[0], publish(5), 1);
    project.run(30);
    const undo = project.publish();
    restart(instances[0], undo);
    project.run(5);
    const bad = project.publish();
    restart(instances[1], bad);
    instances[1].service.isIdle = true;
    project.run(30);
    Object.assign(instances[1].service, { isIdle: false, shares: { errors: 1 } });
    project.run(30);
    expect(project.transitions).toMatchObject([{}, { kind: 'recovered' }, { failure: { suspects: [bad] } }]);
  });

  it('does not join the last good values before its fix has worked', () => {
    const bad = publish(5);
    restart(instances[0], bad);
    project.run(15);
    instances[0].service.shares = { errors: 1 };
    project.run(30);
    restart(instances[0], project.publish());
    instances[0].service.isIdle = true;
    project.run(100);
    expect(project.healthOf(bad)?.state).toBe('recovered');
    expect([...findLastGoodIndexes(project.ledger!.window, 'web')]).toEqual([['checkout', bad - 1]]);
  });

  it('does not join the last good values before its undo does, if no instance has tried it', () => {
    const untried = publish(64);
    const undo = project.publish();
    for (const { agent } of instances) agent.loads = agent.loads?.map((load) => ({ ...load, index: undo }));
    const restoreIndexes = Array.from({ length: 80 }, () => {
      project.run(1);
      return findLastGoodIndexes(project.ledger!.window, 'web').get('checkout');
    });
    expect(restoreIndexes).toContain(untried - 1);
    expect(restoreIndexes).not.toContain(undo - 1);
    expect(restoreIndexes.at(-1)).toBeUndefined();
  });

  it('recovers without an instance that has crashed, and was then removed', () => {
    const bad = publish(5);
    const { agent, service } = instances[0];
    project.failedRestarts = [
      { app: 'web', instance: 'a', key: 'checkout', index: bad, kind: 'crash', at: project.now },
    ];
    project.run(10);
    project.failedRestarts = [];
    const undo = project.publish();
    for (const other of instances) other.agent.loads = other.agent.loads?.map((load) => ({ ...load, index: undo }));
    project.end(service, { hasLeft: true });
    project.end(agent, { hasLeft: true, loads: agent.loads?.map((load) => ({ ...load, stoppedAt: project.now })) });
    project.run(45);
    expect(project.healthOf(bad)?.state).toBe('recovered');
  });

  it('is not green while an agent is gone without a goodbye', () => {
    restart(instances[0], publish(5));
    project.run(30);
    project.end(instances[1].service, { hasLeft: false });
    project.end(instances[1].agent, { hasLeft: false });
    project.run(6);
    expect(isGreen()).toBe(false);
  });

  it('raises no alarm if every service fails for its first 15 s', () => {
    const index = publish(5);
    for (const instance of instances) {
      restart(instance, index, 1);
      project.run(15);
      instance.service.shares = undefined;
      project.run(20);
    }
    expect(project.transitions).toEqual([]);
  });

  it('earns nothing from an agent that does not report its values', () => {
    for (const { agent } of instances) agent.loads = undefined;
    const index = publish(620);
    expect([project.healthOf(index)?.state, project.transitions]).toEqual(['unknown', []]);
  });
});

it('suspects no change that a rollout has tested', () => {
  project.noted.note({ index: 1_000, at: project.now, keys: ['limits'], testedIn: ['web'] });
  project.run(10);
  project.errorShare = 1;
  project.run(30);
  expect(project.transitions).toMatchObject([{ failure: { suspects: [], lessLikely: [1_000] } }]);
});
