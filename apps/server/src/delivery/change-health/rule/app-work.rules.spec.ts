import { toAppWork } from './app-work.rules';
import type { WatchedApp } from './window.rules';

it('dates failed work from the onset of the crashes that it is a part of, so that a fix gets turns', () => {
  const app = { failures: [{ signal: 'losses', onsetAt: 7 }], gate: { provenIndex: 0, isSuspected: true } };
  expect(toAppWork(app as unknown as WatchedApp).trouble).toMatchObject({ state: 'suspected', since: 7 });
});
