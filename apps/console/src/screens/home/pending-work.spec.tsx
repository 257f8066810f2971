/** @jest-environment ./apps/console/test/browser.cjs */
import { createMemoryHistory, createRootRoute, createRouter, RouterProvider } from '@tanstack/react-router';
import { screen, within } from '@testing-library/react';
import { mockApi, problem, renderPage } from '../../../test/render-page';
import { PendingWork } from './pending-work';

const waiting = 'GET /v1/requests?waitingFor=me&limit=200';
const active = 'GET /v1/requests?only=active&limit=200';
const rollouts = 'GET /v1/rollouts?only=unfinished&limit=200';
const links = 'GET /v1/overview?limit=1&waitingLinks=true';

const inDays = (days: number): string => new Date(Date.now() + days * 86_400_000).toISOString();
const pageOf = (...items: readonly object[]) => ({ items, nextCursor: null });
const request = (title: string, fields: object) => ({
  id: title,
  title,
  projectIds: [title],
  state: 'open',
  actions: [],
  approvals: [],
  approvalsNeeded: 1,
  isSeen: true,
  emergency: null,
  problem: null,
  publishAt: null,
  until: null,
  createdAt: inDays(0),
  createdBy: 'bob',
  createdByName: 'Bob',
  ...fields,
});
const rollout = (title: string, endedAt: string | null) => ({
  requestId: title,
  title,
  projectId: 'shop',
  state: endedAt ? 'halted' : 'running',
  stage: 1,
  stages: [{ percent: 100 }],
  startedAt: inDays(-9),
  endedAt,
});

function show(responses: object) {
  mockApi({ [waiting]: pageOf(), [active]: pageOf(), [rollouts]: pageOf(), [links]: pageOf(), ...responses });
  const routeTree = createRootRoute({ component: PendingWork });
  return renderPage(<RouterProvider router={createRouter({ routeTree, history: createMemoryHistory() })} />);
}

const titlesIn = async (name: string) =>
  within(await screen.findByRole('region', { name }))
    .getAllByRole('link')
    .map(({ textContent }) => textContent);

describe('the pending work on the home page', () => {
  afterEach(() => jest.restoreAllMocks());

  it('orders schedules and expiries by time, and leaves out those that will not happen', async () => {
    show({
      [active]: pageOf(
        request('sale', { publishAt: inDays(2) }),
        request('rejected', { state: 'rejected', publishAt: inDays(1) }),
        request('not live', { until: inDays(1) }),
        request('pool', { state: 'published', isLive: true, publishAt: inDays(-5), until: inDays(1) }),
        request('failed', { state: 'failed', publishAt: inDays(-1) }),
        request('outage', { state: 'published', isSeen: false, emergency: 'Checkout is down.' }),
      ),
    });
    expect(await titlesIn('Scheduled and expiring')).toEqual(['failed', 'pool', 'sale']);
    expect(screen.getAllByText(/If approved, starts/)).toHaveLength(1);
    expect(await titlesIn('Unacknowledged emergencies')).toEqual(['outage']);
  });

  it('marks an outdated change request, and gives the reason', async () => {
    show({
      [waiting]: pageOf(request('sale', { actions: ['update'], isBehind: true, problem: 'A config has changed.' })),
    });
    expect((await screen.findByText('Outdated')).closest('li')?.textContent).toContain('A config has changed.');
  });

  it('asks for a review only while approvals are missing', async () => {
    const actions = ['approve'];
    show({
      [waiting]: pageOf(request('open', { actions }), request('approved', { actions, approvals: [{ id: 'eve' }] })),
    });
    expect(await titlesIn('Waiting for your review')).toEqual(['open']);
  });

  it('lists running rollouts before recent halts', async () => {
    show({ [rollouts]: pageOf(rollout('recent', inDays(-1)), rollout('running', null), rollout('old', inDays(-8))) });
    expect(await titlesIn('Rollouts')).toEqual(['running', 'recent']);
  });

  it('looks up the projects of all visible rows together', async () => {
    const { user } = show({
      [waiting]: pageOf(...Array.from({ length: 20 }, (_, n) => request(`r${n}`, { actions: ['approve'] }))),
    });
    await user.click(await screen.findByRole('button', { name: 'Show all' }));
    expect(await titlesIn('Waiting for your review')).toHaveLength(20);
    expect(
      jest.mocked(fetch).mock.calls.filter(([url]) => String(url).includes('/v1/projects')).length,
    ).toBeLessThanOrEqual(2);
  });

  it.each([
    [/Could not load your reviews/, { [waiting]: problem(500, 'internal-error') }],
    [/only the newest items/, { [active]: { items: [], nextCursor: 'more' } }],
  ])('says %s instead of reporting that nothing is waiting', async (message, responses) => {
    show(responses);
    await screen.findByText(message);
    expect(screen.queryByText('Nothing to review.')).toBeNull();
  });
});
