/** @jest-environment ./apps/console/test/browser.cjs */
import type { ApiSchemas } from '../../api/client';
import { healthOf } from './production-health';

type Status = ApiSchemas['ProjectStatusDto'];

const connected = { instanceCount: 2, appCount: 1, apps: ['web'] };
const working = { ...connected, workingApps: ['web'] };
const failing = { ...connected, failingApps: ['web'] };
const restarting = (reason: string) => ({
  ...working,
  restarts: [{ app: 'web', state: 'restarting', blockers: [{ instance: 'web-1', reason }] }],
});
const stopped = { ...working, restarts: [{ app: 'web', state: 'stopped' }] };
const unused = { instanceCount: 0, appCount: 0, apps: [] };

it.each([
  [{ staging: connected, production: working }, 'working', 'Working'],
  [{ 'production-eu': working, 'production-us': connected }, 'connected', '4 connected'],
  [{ production: { ...connected, uncountedApps: ['web'] } }, 'connected', '2 connected, requests not counted'],
  [{ staging: working, production: unused }, 'unused', 'None connected'],
  [{ staging: failing, production: working }, 'failing', 'staging: web failing'],
  [{ production: restarting('failed') }, 'failing', 'web: web-1 failed'],
  [{ production: restarting('unready') }, 'working', 'Working'],
  [{ staging: stopped, production: working }, 'failing', 'staging: web: restarts stopped'],
  [{ development: unused, staging: connected }, 'connected', 'staging: 2 connected'],
])('sums up %j', (environments, state, text) => {
  const statuses = Object.entries(environments).map(([environment, connections]) => ({ environment, connections }));
  const health = healthOf(statuses as unknown as Status[], ({ connections }) => connections.failingApps ?? []);
  expect(health).toEqual({ state, text });
});
