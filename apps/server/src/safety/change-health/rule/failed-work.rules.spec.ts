import { WatchedProject } from '../../../../../../test/support/safety/watched-project';

let project: WatchedProject;
beforeEach(() => {
  project = new WatchedProject();
});

const statesOf = (...indexes: number[]): unknown[] => indexes.map((index) => project.healthOf(index)?.state);

describe('a cold start', () => {
  /** Replaces all instances with ones that fail everything for 15 s. */
  function deploy(): void {
    project.endAll({ hasLeft: true });
    for (const name of ['c', 'd']) project.start(name);
    project.errorShare = 1;
    project.run(15);
    project.errorShare = 0;
  }

  it('is neither a prior failure nor the baseline of the next change', () => {
    deploy();
    project.run(5);
    expect(statesOf(project.publishWithErrors(1, 30))).toEqual(['worse']);
  });

  it('makes no change a suspect by interrupting a recovery', () => {
    project.publishWithErrors(1, 40);
    project.publishWithErrors(0, 12);
    project.publishWithErrors(0, 1);
    deploy();
    project.run(60);
    expect(project.transitions).toMatchObject([{ kind: 'worsened' }, { kind: 'recovered' }]);
  });

  it('does not date the failure of a change that follows it without a pause', () => {
    project.publishWithErrors(0, 100);
    deploy();
    const bad = project.publishWithErrors(1, 30);
    expect(project.transitions).toMatchObject([{ failure: { suspects: [bad] } }]);
  });

  it.each([0, 1, 2, 3, 4])('does not date it either if its first report and the change share a step (%i)', (offset) => {
    project.publishWithErrors(0, 100 + offset);
    project.endAll({ hasLeft: true });
    project.start('c');
    project.errorShare = 1;
    project.run(2);
    const bad = project.publishWithErrors(1, 30);
    expect(project.transitions).toMatchObject([{ failure: { suspects: [bad] } }]);
  });
});

it('finds an outage after a change that was published while the instances moved from a failed node', () => {
  const project = new WatchedProject();
  project.processes.length = 0;
  project.hasGap = true;
  const bad = project.publishWithErrors(1, 5);
  project.start('a');
  project.run(20);
  project.hasGap = false;
  project.run(40);
  expect(project.healthOf(bad)?.state).toBe('worse');
});
