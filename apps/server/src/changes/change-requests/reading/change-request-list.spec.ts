import type { EntityManager } from 'typeorm';
import { ChangeRequestMachine } from '../../../../../../test/support/changes/change-request-machine';
import { aContext, consensusOf } from '../../../../../../test/support/content/config-machine';
import { parseSettings } from '../../../common/settings/settings';
import type { ConsensusService } from '../../../storage/consensus/consensus.service';
import type { History } from '../../../storage/consensus/history';
import { SupersededRollouts } from '../../changesets/warnings/superseded-rollouts';
import { ListRequestsQuery } from '../input/change-request-input.dto';
import { ChangeRequestList } from './change-request-list';
import type { InvalidItems } from './invalid-items';
import type { OutdatedItems } from './outdated-items';

/**
 * Opens 30 change requests and approves the oldest. Returns a function that fetches a page and counts the change
 * requests examined and validated.
 */
function createPageFetcher({ isDatabaseUp = true } = {}) {
  const world = new ChangeRequestMachine({ approvals: 1 });
  const requests = Array.from({ length: 30 }, (_, n) =>
    world.buildRequest(`request-${n}`, [world.change('a', String(n + 2))]),
  );
  for (const request of requests) expect(world.open(request).status).toBe('applied');
  expect(world.approve(requests[0]!).status).toBe('applied');
  const queriedIndexes: (readonly number[])[] = [];
  const transaction = {
    query: (_sql: string, [first]: readonly unknown[]) => {
      if (Array.isArray(first) && first.every((index) => typeof index === 'number')) queriedIndexes.push(first);
      return Promise.resolve([]);
    },
    findBy: () => Promise.resolve([]),
  };
  const history = {
    at: (_index: number, _deadline: unknown, query: (manager: EntityManager) => Promise<unknown>) =>
      isDatabaseUp ? query(transaction as unknown as EntityManager) : Promise.reject(new Error('unavailable')),
  };
  const overrides = { now: { value: Date.now() } };
  const consensus = Object.create(consensusOf(world.machine), overrides) as ConsensusService;
  const hasInvalidItems = jest.fn(() => Promise.resolve(false));
  const list = new ChangeRequestList(
    consensus,
    history as unknown as History,
    {} as OutdatedItems,
    { hasAny: hasInvalidItems } as unknown as InvalidItems,
    new SupersededRollouts(consensus, history as unknown as History),
    parseSettings({}),
  );
  const fetchPage = async (input: Partial<ListRequestsQuery>, actor = 'other') => {
    hasInvalidItems.mockClear();
    queriedIndexes.splice(0);
    const query = Object.assign(new ListRequestsQuery(), input);
    const { items, nextCursor } = await list.list(query, aContext(actor));
    const [examined, validated] = [queriedIndexes.flat().length, hasInvalidItems.mock.calls.length];
    return { ids: items.map(({ id }) => id), nextCursor, examined, validated };
  };
  return fetchPage;
}

describe('ChangeRequestList', () => {
  it('examines only one change request more than the page size', async () => {
    const fetchPage = createPageFetcher();
    const first = await fetchPage({ limit: 2 });
    expect(first).toMatchObject({ ids: ['request-29', 'request-28'], examined: 3 });
    const next = await fetchPage({ limit: 2, cursor: first.nextCursor ?? '' });
    expect(next).toMatchObject({ ids: ['request-27', 'request-26'], examined: 3 });
    expect(await fetchPage({ limit: 30 })).toMatchObject({ examined: 30, nextCursor: null });
  });

  it('needs no database if no active change request can match', async () => {
    const fetchPage = createPageFetcher({ isDatabaseUp: false });
    expect(await fetchPage({ only: 'active', createdBy: 'nobody' })).toMatchObject({ ids: [], nextCursor: null });
  });

  it('needs no database to find that nothing waits for a user who has nothing to review', async () => {
    const fetchPage = createPageFetcher({ isDatabaseUp: false });
    expect(await fetchPage({ waitingFor: 'me' }, 'viewer')).toMatchObject({ ids: [], nextCursor: null });
  });

  it('does not examine what a reviewer has approved, or validate what an author must wait for', async () => {
    const fetchPage = createPageFetcher();
    expect(await fetchPage({ limit: 30, waitingFor: 'me' })).toMatchObject({ ids: { length: 29 }, examined: 29 });
    expect(await fetchPage({ limit: 30, waitingFor: 'me' }, 'editor')).toMatchObject({
      ids: ['request-0'],
      validated: 1,
    });
  });

  it('scans as far as a filter requires, and skips change requests whose stored state cannot match', async () => {
    const fetchPage = createPageFetcher();
    expect(await fetchPage({ limit: 2, state: 'approved' })).toEqual({
      ids: ['request-0'],
      nextCursor: null,
      examined: 30,
      validated: 1,
    });
    expect(await fetchPage({ limit: 2, state: 'failed' })).toMatchObject({ ids: [], nextCursor: null, examined: 0 });
    expect(await fetchPage({ limit: 2, waitingFor: 'me' })).toMatchObject({
      ids: ['request-29', 'request-28'],
      examined: 3,
    });
  });
});
