import type { Rollout } from '../../api/rollouts';
import { listRolloutApps } from './rollout-apps';

const outline = (rollout: object, failingApps: readonly string[] = []) =>
  listRolloutApps(
    { state: 'halted', apps: [], evidence: [], assessments: [], ...rollout } as unknown as Rollout,
    failingApps,
  ).map(({ name, status }) => [name, ...status]);

it('puts the app that rejected the change first, even if no app has an assessment', () => {
  const apps = [
    { app: 'cart', instances: [{ state: 'former' }] },
    { app: 'web', consumer: 'fraud/production', instances: [{ state: 'rejected' }] },
  ];
  expect(outline({ apps })).toEqual([
    ['web in fraud/production', 'Instances failed', 'red'],
    ['cart', 'No data', 'gray'],
  ]);
});

it('puts the app with the most important evidence first among equals', () => {
  const assessments = ['cart', 'web'].map((app) => ({ app, code: 'worse' }));
  expect(outline({ assessments, evidence: [{ app: 'web' }, { app: 'cart' }] })[0]?.[0]).toBe('web');
});

it('never shows an app as working while it is failing', () => {
  const assessments = ['cart', 'web'].map((app) => ({ app, code: 'good' }));
  expect(outline({ state: 'finished', assessments }, ['web'])).toEqual([
    ['web', 'Worked in the rollout', 'gray'],
    ['cart', 'Working well', 'green'],
  ]);
});
