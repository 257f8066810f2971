import { withRestartChanges } from './app-context.rules';

const earlier = { index: 1, at: 1_000, keys: ['checkout'] };
const newest = { index: 2, at: 2_000, keys: ['checkout'] };
const restart = { app: 'web', change: newest, at: 5_000, lastAt: 5_000 };

it.each([
  ['omits an earlier change that a restart did not use', restart, false],
  ['keeps an earlier change after a turn, which names only the newest', { ...restart, isInTurns: true as const }, true],
])('%s', (_name, known, isKept) => {
  expect(withRestartChanges([earlier, newest], [known]).includes(earlier)).toBe(isKept);
});
