import type { HealthWindow } from '../rule/window.rules';
import { findUncountedApps } from './current-status.rules';

it('names the apps that count no requests or jobs, once their first reports are due', () => {
  const idle = { work: [], failures: [] };
  const window: HealthWindow = {
    id: 1,
    startedAt: 0,
    openedAt: 0,
    watchesFrom: 1,
    observedUntil: 10_000,
    closedAt: null,
    lastChange: { index: 1, at: 0, keys: ['db'] },
    keys: [],
    gaps: [],
    apps: [
      { app: 'silent', ...idle },
      { app: 'logs-only', ...idle, before: { errors: { all: 600, bad: 0 } } },
      { app: 'idle', ...idle, before: { responses: { all: 0, bad: 0 } } },
      { app: 'new', ...idle, work: [{ from: 0, to: 5_000, count: 5 }] },
    ],
  };
  expect(findUncountedApps(window)).toEqual(['silent', 'logs-only']);
  expect(findUncountedApps({ ...window, observedUntil: 5_000 })).toEqual([]);
});
