import type { WatchedProcess } from './evidence.rules';
import { toTurnRestarts } from './turns.rules';

const published = { index: 1, at: 1_000, keys: ['checkout'] };
const turns = { app: 'web', at: 9_000, changes: [{ key: 'checkout', index: 1 }] };

/** By default, it started after the change, and has held no candidate. */
const anAgent = (fields: Partial<WatchedProcess> = {}): WatchedProcess => ({
  app: 'web',
  instance: 'pod',
  client: 'a',
  group: '',
  takesTurns: true,
  startedAt: 2_000,
  lastSeenAt: 10_000,
  isConnected: true,
  hasLeft: false,
  keys: null,
  placedAt: null,
  report: null,
  failures: [],
  heldCandidateAt: null,
  ...fields,
});
const formerHolder = anAgent({ heldCandidateAt: 8_000 });

describe('a turn for a published change', () => {
  it('is not its first use if the app ran with it before a candidate', () => {
    expect(toTurnRestarts(turns, [published], [formerHolder, anAgent()])).toEqual([]);
  });

  it.each([
    ['an agent is older than the change', [formerHolder, anAgent({ startedAt: 0 })]],
    ['the agents may have started from a stale cache', [anAgent()]],
    ['the holder started with the candidate', [{ ...formerHolder, haltedKeys: ['checkout'] }]],
    ['only another app held a candidate', [anAgent(), { ...formerHolder, app: 'api' }]],
  ])('may be its first use if %s', (_name, processes) => {
    expect(toTurnRestarts(turns, [published], processes)).toMatchObject([{ change: published, at: turns.at }]);
  });
});
