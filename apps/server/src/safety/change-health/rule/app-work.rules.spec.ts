import { WatchedProject } from '../../../../../../test/support/safety/watched-project';
import { toAppWork } from './app-work.rules';
import type { WatchedApp } from './window.rules';

it('dates failed work from the onset of the crashes that it is a part of, so that a fix gets turns', () => {
  const app = { failures: [{ signal: 'losses', onsetAt: 7 }], gate: { provenIndex: 0, isSuspected: true } };
  expect(toAppWork(app as unknown as WatchedApp).trouble).toMatchObject({ state: 'suspected', since: 7 });
});

it('shows a recovery in an open window, also if only the failure has kept that window open', () => {
  const project = new WatchedProject();
  for (const process of project.processes) process.takesTurns = true;
  const bad = project.publish();
  project.errorShare = 1;
  project.run(700);
  project.errorShare = 0;
  for (let second = 0; second < 60 && project.healthOf(bad)?.state === 'worse'; second++) project.run(1);
  expect(project.window.closedAt).toBeNull();
  expect(toAppWork(project.window.apps[0]).recoveredAt).toBeGreaterThan(0);
  project.run(30);
  expect(project.window.closedAt).not.toBeNull();
});

it('still shows a recovery after a roll-over, so that a rollout does not take the outage for normal', () => {
  const project = new WatchedProject();
  const first = project.publish();
  for (let minute = 0; minute < 29; minute++) project.publishWithErrors(0, 60);
  project.publishWithErrors(1, 60);
  project.publishWithErrors(0, 120);
  expect(project.window.id).toBeGreaterThan(first);
  expect(toAppWork(project.window.apps[0]).recoveredAt).toBeGreaterThan(project.now - 120_000);
});
