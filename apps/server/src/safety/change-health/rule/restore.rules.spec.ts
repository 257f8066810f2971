import { findRestoreIndexes } from './restore.rules';
import type { HealthWindow } from './window.rules';

it('returns each config to the oldest last good index among the worse apps, and ignores the others', () => {
  const failure = { signal: 'responses', onsetAt: 0, suspects: [30], after: { all: 20, bad: 20 } };
  const change = (index: number, ...keys: readonly string[]) => ({ index, at: 0, keys });
  const window: HealthWindow = {
    id: 10,
    startedAt: 0,
    openedAt: 0,
    watchesFrom: 10,
    observedUntil: 0,
    closedAt: null,
    lastChange: change(30, 'db', 'menu'),
    keys: [],
    gaps: [],
    apps: [
      { app: 'web', work: [], failures: [failure] },
      { app: 'jobs', work: [], failures: [failure] },
      { app: 'admin', work: [], failures: [] },
    ],
    lastGood: [
      { app: 'web', index: 29, untested: [change(30, 'db', 'menu')] },
      { app: 'jobs', index: 19, untested: [change(20, 'db'), change(30, 'db')] },
      { app: 'admin', index: 9, untested: [change(10, 'db', 'theme')] },
    ],
  };
  expect(Object.fromEntries(findRestoreIndexes(window))).toEqual({ db: 19, menu: 29 });
});
