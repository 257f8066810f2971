import { WatchedProject } from '../../../../../../test/support/safety/watched-project';

it('watches at most 100 apps, and then calls no change harmless', () => {
  const project = new WatchedProject();
  for (let n = 0; n < 101; n++) project.start('a', { app: `app-${n}` });
  const index = project.publish();
  project.run(660);
  expect(project.window.apps).toHaveLength(100);
  expect(project.healthOf(index)).toMatchObject({ state: 'unknown', message: expect.stringContaining('100 apps') });
});
